package io.moorage.api;

/** Identifies an executor on one agent. */
public record ExecutorKey(FrameworkId frameworkId, ExecutorId executorId) {}
