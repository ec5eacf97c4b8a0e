package io.moorage.api;

/** The cluster-wide identifier of a task. A task ID alone is unique only within its framework. */
@Experimental
public record TaskKey(FrameworkId frameworkId, TaskId taskId) {}
