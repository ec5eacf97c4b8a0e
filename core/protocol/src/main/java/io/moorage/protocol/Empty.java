package io.moorage.protocol;

/** An object without fields. */
public record Empty() {}
