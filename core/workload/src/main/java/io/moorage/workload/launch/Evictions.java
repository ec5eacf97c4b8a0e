package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Metric;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The policy for a revocable task that is evicted repeatedly, and the counter of a framework's evictions. Spark's cluster manager
 * runs on Java 17, and repeats the policy in its class {@code Replacement}.
 *
 * <p>To run revocable work, register a {@code RoleClaim.withRevocable(true)} with {@code RoleUse.add}. When a status is
 * {@code preempted()}, launch the task again, and store the number of evictions for which {@code counts} is true.
 * Switch to a regular claim at {@code MAX}, and accept revocable offers again after {@code regularWait}.
 */
@Experimental
public final class Evictions {
    /** The number of evictions after which a task prefers regular resources, so that it can finish. */
    public static final int MAX = 3;

    private static final Duration RUN_MIN = Duration.ofSeconds(5);
    private static final BackoffPolicy REGULAR_WAIT =
            BackoffPolicy.doubling(Duration.ofSeconds(10), Duration.ofSeconds(320));
    private static final String SENTENCE_END = " s, idle resources are used too.";

    private long total;

    /** Returns whether an eviction counts against its task. One that had barely started has lost no work. */
    public static boolean counts(Instant launchedAt, Instant now) {
        return !now.isBefore(launchedAt.plus(RUN_MIN));
    }

    /**
     * Returns how long a task with at least {@link #MAX} evictions takes only regular resources. The time doubles with
     * each eviction, so that a task which never finishes on idle resources gets a growing chance of regular ones.
     */
    public static Duration regularWait(int evictions) {
        return REGULAR_WAIT.delay(evictions - MAX + 1);
    }

    /** Returns the explanation for a waiting task with at least {@link #MAX} evictions. */
    public static String sentence(int evictions) {
        return "After %d evictions, regular resources are preferred. If there are none within %d%s"
                .formatted(evictions, regularWait(evictions).toSeconds(), SENTENCE_END);
    }

    /** Returns whether the text is a {@link #sentence}. */
    public static boolean isSentence(String text) {
        return text.endsWith(SENTENCE_END);
    }

    /** Counts one eviction and publishes the counter, which replaces any other metrics of the plugin. */
    public void count(Turn turn) {
        total++;
        turn.io(new IoCall.PublishMetrics(
                List.of(Metric.counter("evictions_total", "Revocable tasks that were evicted.", (double) total))));
    }
}
