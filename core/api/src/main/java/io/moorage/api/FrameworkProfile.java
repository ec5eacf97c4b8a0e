package io.moorage.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Descriptive framework information for users and Mesos tools. It does not affect offers.
 *
 * @param checkpoint whether the framework wants its tasks to survive the agent process; in Moorage they always do
 */
public record FrameworkProfile(boolean checkpoint, SortedMap<String, String> labels) {
    /** The default profile: checkpointing enabled and no labels. */
    public static final FrameworkProfile NONE = new FrameworkProfile(true, new TreeMap<>());

    public FrameworkProfile {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }
}
