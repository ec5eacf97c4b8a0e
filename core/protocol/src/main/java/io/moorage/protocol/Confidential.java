package io.moorage.protocol;

/** Marks a request record that may contain a secret. The audit log omits its body. */
public interface Confidential {}
