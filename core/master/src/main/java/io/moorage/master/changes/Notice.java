package io.moorage.master.changes;

/** A change, described in a full sentence. */
public record Notice(Subject subject, boolean warning, String message) {}
