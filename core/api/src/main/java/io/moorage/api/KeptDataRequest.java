package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.List;

/**
 * A task's request to continue with what its predecessor on the same agent wrote to an image's {@code VOLUME} or an uploaded
 * directory.
 *
 * @param workload the ID that users know
 * @param key equal for the tasks of one framework, role and workload that may get each other's data
 * @param version equal for tasks with the same configuration
 * @param surge whether the task starts beside its predecessor, instead of filling a gap
 * @param outdated the beginnings of the IDs of the agent's tasks that are to be replaced
 * @param stopping likewise, for the tasks that are being stopped
 * @since 0.6
 */
@Experimental(since = "0.6")
@Compatible("Only in a field that an older peer ignores.")
public record KeptDataRequest(
        String workload, String key, String version, boolean surge, List<String> outdated, List<String> stopping) {
    /** Further entries of each list are dropped. */
    public static final int PREDECESSORS_MAX = 100;

    public KeptDataRequest {
        outdated = outdated.stream().limit(PREDECESSORS_MAX).toList();
        stopping = stopping.stream().limit(PREDECESSORS_MAX).toList();
    }

    /** Returns whether the other task is outdated or stopping. */
    public boolean replaces(TaskId other) {
        return awaits(other) || outdated.stream().anyMatch(other.value()::startsWith);
    }

    /** Returns whether the other task is about to exit. */
    public boolean awaits(TaskId other) {
        return stopping.stream().anyMatch(other.value()::startsWith);
    }
}
