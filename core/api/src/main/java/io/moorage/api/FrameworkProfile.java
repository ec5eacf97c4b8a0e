package io.moorage.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Descriptive framework information for users and Mesos tools. It does not affect offers.
 *
 * @param checkpoint whether the framework wants its tasks to survive the agent process; in Moorage they always do
 */
@Experimental
public record FrameworkProfile(boolean checkpoint, SortedMap<String, String> labels) {
    /** The default profile: checkpointing enabled and no labels. */
    public static final FrameworkProfile NONE = new FrameworkProfile(true, new TreeMap<>());

    /**
     * If this label is {@code true}, the TASK_RUNNING of a command that has already exited may be sent only once, without a
     * UUID and directly before the terminal status. That saves an acknowledgement and a round trip, but a lost connection
     * can lose the TASK_RUNNING. It has no effect on frameworks that use Mesos' API.
     */
    public static final String SHORT_TASKS = "moorage.tasks.short";

    public FrameworkProfile {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }
}
