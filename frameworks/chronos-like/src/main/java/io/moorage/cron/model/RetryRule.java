package io.moorage.cron.model;

import java.time.Duration;
import java.util.Optional;

/**
 * Which attempts are retried. A failed one always is, until the job's retries are used up.
 *
 * @param backoff the time before a retry; empty for the framework's setting
 * @param timedOut whether an attempt that exceeded its time limit is retried
 * @param killed whether an attempt is retried that was killed, but not by cancelling its run
 * @param countsDisruptions whether a task that was stopped for other work or for a drain, or that never ran, uses an attempt
 * @param startRetriesMin the retries of a task that cannot be started, even if the job has fewer
 * @param lostRetriesMin the same for a task on an unreachable agent, if the job retries those
 * @param lostAfter how long an attempt's agent can be unreachable, if the job sets no time; empty for no limit
 */
public record RetryRule(
        Optional<Duration> backoff,
        boolean timedOut,
        boolean killed,
        boolean countsDisruptions,
        int startRetriesMin,
        int lostRetriesMin,
        Optional<Duration> lostAfter) {

    static final RetryRule CHRONOS =
            new RetryRule(Optional.empty(), false, false, true, 0, 0, Optional.of(Duration.ofMinutes(10)));

    /** Returns the rule that a job also has without a schedule. */
    static RetryRule standard(Duration backoff, boolean timedOut) {
        return new RetryRule(Optional.of(backoff), timedOut, true, false, 2, 1, Optional.empty());
    }
}
