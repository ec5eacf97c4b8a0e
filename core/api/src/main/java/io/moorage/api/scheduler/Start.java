package io.moorage.api.scheduler;

import io.moorage.api.Blob;
import io.moorage.api.Stable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input from which a scheduler is created.
 *
 * @param state the scheduler's committed key-value state, sorted by key
 * @param entropy 64 random bits; schedulers must derive IDs from these instead of their own random source
 * @param config the master's {@code hostname}, its address as {@code leader} and {@code leader_url}, its
 *     {@code master_tasks_max} (the running tasks that its heap has room for), {@code master_region} if it has a fault domain, and the settings that an operator supplied.
 *     Declare and read settings with {@link io.moorage.api.settings.Configurable}
 */
@Stable
public record Start(
        Incarnation incarnation, SortedMap<String, Blob> state, Instant now, long entropy, Map<String, String> config) {
    private static final String CLOCK_STEP = "clock_step_millis";

    public Start {
        state = Collections.unmodifiableSortedMap(new TreeMap<>(state));
        config = Map.copyOf(config);
    }

    /**
     * Returns how far the master's clock was stepped while the previous scheduler ran: negative if it was set back, and usually
     * zero. A scheduler never sees a step, because the master creates a new one instead. Add the step to stored times that
     * delays count from.
     */
    public Duration clockStep() {
        return Duration.ofMillis(Long.parseLong(config.getOrDefault(CLOCK_STEP, "0")));
    }

    /** Returns whether the masters archive the logs and outputs of tasks, so that these outlive their agents. */
    public boolean archives() {
        return Boolean.parseBoolean(config.get("master_archives"));
    }

    /** Returns a copy with the given {@link #clockStep}, for hosts and tests. */
    public Start withClockStep(Duration step) {
        var changed = new HashMap<>(config);
        changed.compute(CLOCK_STEP, (key, old) -> step.isZero() ? null : Long.toString(step.toMillis()));
        return new Start(incarnation, state, now, entropy, changed);
    }
}
