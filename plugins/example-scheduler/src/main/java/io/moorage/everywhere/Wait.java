package io.moorage.everywhere;

import io.moorage.api.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The reason a job is not running on an agent, and the earliest time of the next attempt. */
record Wait(String reason, Duration pause, Instant until) {
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    /** Returns a wait that ends as soon as a large enough offer arrives. */
    static Wait forRoom(String reason, Instant now) {
        return new Wait(reason, PAUSE_MIN, now);
    }

    /**
     * Returns the backoff after a task terminates. The delay doubles each time up to one minute, and resets if the task
     * ran for at least a minute.
     */
    static Wait afterEnd(TaskStatus status, Optional<Wait> before, Duration ran, Instant now) {
        var doubled = before.filter(wait -> ran.compareTo(PAUSE_MAX) < 0)
                .map(wait -> wait.pause.multipliedBy(2))
                .orElse(PAUSE_MIN);
        var pause = doubled.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : doubled;
        return new Wait(status.state() + " " + status.message(), pause, now.plus(pause));
    }
}
