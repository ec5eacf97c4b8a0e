package io.moorage.cron.engine;

import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.Trigger.Scheduled;
import io.moorage.cron.schedule.RepeatingInterval;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies a definition to a stored job without causing, repeating or dropping a run.
 *
 * <p>There is one exception, for Chronos' clients: an interval without a start runs at once if it has a single slot or
 * the stored schedule has ended.
 */
final class JobEdit {
    private JobEdit() {}

    /** Returns the job to store. The due slots of the stored job must have been decided. */
    static Job apply(Instant now, Optional<Job> stored, JobDefinition given, Counters counters) {
        if (stored.isEmpty()) {
            return new Job(given, Progress.from(now.minus(lookBack(given)).minusMillis(1), counters));
        }
        var old = stored.get();
        var job = given.trigger() instanceof Scheduled trigger ? reschedule(now, old, given, trigger) : old.with(given);
        var progress = EarlySlots.ahead(job, now) ? job.progress().rewound(now, List.of()) : job.progress();
        var digests = old.definition().hasSameWorkAs(given) ? progress.imageDigests() : Map.<String, String>of();
        return job.with(progress.with(counters).retainParents(job.parents()).imageDigests(digests));
    }

    /** Returns how long before its creation a job's first slot may be. */
    private static Duration lookBack(JobDefinition job) {
        return job.behavior().startsLate()
                        && job.trigger() instanceof Scheduled scheduled
                        && scheduled.schedule() instanceof RepeatingInterval
                ? scheduled.epsilon()
                : Duration.ZERO;
    }

    private static Job reschedule(Instant now, Job old, JobDefinition given, Scheduled trigger) {
        var first = trigger.schedule().next(Instant.EPOCH.minusMillis(1));
        boolean startsNow = first.equals(Optional.of(now));
        if (startsNow && (old.finished() || trigger.schedule().next(now).isEmpty())) {
            // Chronos' clients submit a one-off job again in order to run it again.
            return skipUntil(old.with(given), now.minusMillis(1));
        }
        if (old.definition().trigger() instanceof Scheduled was
                && was.zone().equals(trigger.zone())
                && (startsNow ? sameRepetition(was, trigger, now) : writtenBack(old, was, trigger, first))) {
            var kept = old.with(given.with(new Scheduled(was.text(), was.zone(), was.schedule(), trigger.epsilon())));
            return old.disabled() && !kept.disabled() ? skipUntil(kept, now.minusMillis(1)) : kept;
        }
        return skipUntil(old.with(given), now);
    }

    /** Returns whether an interval without a start describes one that is already under way. */
    private static boolean sameRepetition(Scheduled was, Scheduled given, Instant now) {
        return was.schedule() instanceof RepeatingInterval old
                && given.schedule() instanceof RepeatingInterval interval
                && old.repetitions() == interval.repetitions()
                && old.step().equals(interval.step())
                && old.count(Instant.EPOCH, now, 1) > 0;
    }

    /** Returns whether the schedule is the stored one as it was submitted, or as the API has shown it at any time. */
    private static boolean writtenBack(Job old, Scheduled was, Scheduled given, Optional<Instant> first) {
        var decided = old.progress().decidedUntil();
        var shownAt =
                first.map(slot -> slot.minusMillis(1)).filter(decided::isAfter).orElse(decided);
        return given.text().equals(was.text())
                || given.text().equals(was.schedule().text(shownAt));
    }

    private static Job skipUntil(Job job, Instant until) {
        return until.isAfter(job.progress().decidedUntil())
                ? job.with(job.progress().decidedUntil(until))
                : job;
    }
}
