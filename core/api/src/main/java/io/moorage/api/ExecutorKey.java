package io.moorage.api;

/** Identifies an executor on one agent. */
@Experimental(since = "0.2")
public record ExecutorKey(FrameworkId frameworkId, ExecutorId executorId) {}
