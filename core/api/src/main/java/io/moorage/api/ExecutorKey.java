package io.moorage.api;

/** Identifies an executor on one agent. */
@Experimental
public record ExecutorKey(FrameworkId frameworkId, ExecutorId executorId) {}
