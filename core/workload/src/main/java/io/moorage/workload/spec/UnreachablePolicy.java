package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.workload.json.Cursor;
import java.time.Duration;
import java.util.Optional;

/**
 * A job's settings for an attempt whose agent is unreachable.
 *
 * @param timeout the time from {@code TASK_UNREACHABLE} until the attempt is lost; empty for the framework's default
 * @param retry whether such an attempt is retried, although it may still be running
 */
@Internal
public record UnreachablePolicy(Optional<Duration> timeout, boolean retry) {
    public static final UnreachablePolicy DEFAULT = new UnreachablePolicy(Optional.empty(), false);
    public static final int TIMEOUT_SECONDS_MAX = 365 * 24 * 3600;

    private static final String TIMEOUT = "unreachableTimeoutSeconds";
    private static final String RETRY = "retryUnreachable";

    /** Reads the fields {@code unreachableTimeoutSeconds} and {@code retryUnreachable} of a job. */
    public static UnreachablePolicy read(Cursor job) {
        return new UnreachablePolicy(
                job.integer(TIMEOUT, 0, TIMEOUT_SECONDS_MAX).map(Duration::ofSeconds), job.bool(RETRY, false));
    }

    /** Writes the fields that differ from the default. */
    public void write(ObjectNode job) {
        timeout.ifPresent(value -> job.put(TIMEOUT, (int) value.toSeconds()));
        if (retry) {
            job.put(RETRY, true);
        }
    }
}
