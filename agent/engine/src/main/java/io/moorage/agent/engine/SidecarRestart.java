package io.moorage.agent.engine;

import io.moorage.api.ExitStatus;
import java.time.Duration;
import java.time.Instant;

/**
 * The latest restart of a sidecar that restarts alone.
 *
 * @param count the number of exits so far
 * @param delay between the exit and the next launch
 * @param at the time of the exit, or of the next launch once there is one
 * @param launched whether the task has its next container; until then it keeps the terminated one, for its output
 */
public record SidecarRestart(int count, ExitStatus exit, String cause, Duration delay, Instant at, boolean launched) {
    SidecarRestart launchedAt(Instant now) {
        return new SidecarRestart(count, exit, cause, delay, now, true);
    }
}
