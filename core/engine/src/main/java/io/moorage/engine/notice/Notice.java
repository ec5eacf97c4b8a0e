package io.moorage.engine.notice;

/** A change, described in a full sentence. */
public record Notice(Subject subject, boolean warning, String message) {}
