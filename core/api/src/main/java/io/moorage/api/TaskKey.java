package io.moorage.api;

/** The cluster-wide identifier of a task. A task ID alone is unique only within its framework. */
@Experimental(since = "0.1")
public record TaskKey(FrameworkId frameworkId, TaskId taskId) {}
