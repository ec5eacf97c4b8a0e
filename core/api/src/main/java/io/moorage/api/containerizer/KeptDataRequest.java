package io.moorage.api.containerizer;

import io.moorage.api.Internal;
import io.moorage.api.TaskId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A task's request to continue with what its predecessor on the same agent wrote to an image's {@code VOLUME} or an uploaded
 * directory. It travels in the variable {@link #VARIABLE}. No text may contain a space or a comma.
 *
 * @param workload the ID that users know
 * @param key equal for the tasks of one framework, role and workload that may get each other's data
 * @param version equal for tasks with the same configuration
 * @param surge whether the task starts beside its predecessor, instead of filling a gap
 * @param outdated the beginnings of the IDs of the agent's tasks that are to be replaced
 * @param stopping likewise, for the tasks that are being stopped
 */
@Internal
public record KeptDataRequest(
        String workload, String key, String version, boolean surge, List<String> outdated, List<String> stopping) {
    public static final String VARIABLE = "MOORAGE_KEEP_DATA";

    /** Further entries of each list are dropped. */
    public static final int PREDECESSORS_MAX = 100;

    private static final int TEXT_LENGTH_MAX = 512;

    public KeptDataRequest {
        outdated = outdated.stream().limit(PREDECESSORS_MAX).toList();
        stopping = stopping.stream().limit(PREDECESSORS_MAX).toList();
    }

    /** Returns the request among a task's variables, unless it is missing or malformed. */
    public static Optional<KeptDataRequest> of(Map<String, String> variables) {
        var parts = variables.getOrDefault(VARIABLE, "").split(" ", -1);
        if (parts.length != 6 || (parts[0] + parts[1] + parts[2]).length() > TEXT_LENGTH_MAX) {
            return Optional.empty();
        }
        return Optional.of(new KeptDataRequest(
                parts[0], parts[1], parts[2], Boolean.parseBoolean(parts[3]), list(parts[4]), list(parts[5])));
    }

    private static List<String> list(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    /** Returns the value of the variable. */
    public String text() {
        return String.join(
                " ",
                workload,
                key,
                version,
                Boolean.toString(surge),
                String.join(",", outdated),
                String.join(",", stopping));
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
