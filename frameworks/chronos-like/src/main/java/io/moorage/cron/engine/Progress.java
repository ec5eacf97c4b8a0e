package io.moorage.cron.engine;

import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Webhook;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of a job's state that its runs change.
 *
 * @param decidedUntil every slot up to this time has a run, a backfill or a history entry
 * @param succeeded the successes of parents that have not started a run yet, oldest first
 * @param lastOrigin the origin of the run that finished last, which a manual run repeats
 * @param alerts the webhook conditions that have begun and not ended
 * @param ranEarly the slots after {@code decidedUntil} that ran while the clock was ahead, in order
 * @param imageDigests the images that its runs use, by step; see {@link ScheduleImages}
 */
public record Progress(
        Counters counters,
        Instant decidedUntil,
        List<ParentSuccess> succeeded,
        Origin lastOrigin,
        List<Backfill> backfills,
        Set<Webhook.Event> alerts,
        List<Instant> ranEarly,
        Map<String, String> imageDigests) {
    /** A successful run of a parent, with its {@link Origin#forks}. */
    public record ParentSuccess(JobName parent, Map<JobName, String> forks) {}

    public Progress {
        succeeded = List.copyOf(succeeded);
        backfills = List.copyOf(backfills);
        alerts = Set.copyOf(alerts);
        imageDigests = Map.copyOf(imageDigests);
        ranEarly = ranEarly.isEmpty()
                ? List.of()
                : ranEarly.stream()
                        .filter(decidedUntil::isBefore)
                        .distinct()
                        .sorted()
                        .toList();
    }

    static Progress from(Instant decidedUntil, Counters counters) {
        return new Progress(counters, decidedUntil, List.of(), Origin.NONE, List.of(), Set.of(), List.of(), Map.of());
    }

    Progress with(Counters changed) {
        return new Progress(changed, decidedUntil, succeeded, lastOrigin, backfills, alerts, ranEarly, imageDigests);
    }

    Progress decidedUntil(Instant changed) {
        return new Progress(counters, changed, succeeded, lastOrigin, backfills, alerts, ranEarly, imageDigests);
    }

    Progress succeeded(List<ParentSuccess> changed) {
        return new Progress(counters, decidedUntil, changed, lastOrigin, backfills, alerts, ranEarly, imageDigests);
    }

    Progress lastOrigin(Origin changed) {
        return new Progress(counters, decidedUntil, succeeded, changed, backfills, alerts, ranEarly, imageDigests);
    }

    Progress backfills(List<Backfill> changed) {
        return new Progress(counters, decidedUntil, succeeded, lastOrigin, changed, alerts, ranEarly, imageDigests);
    }

    Progress alerts(Set<Webhook.Event> changed) {
        return new Progress(counters, decidedUntil, succeeded, lastOrigin, backfills, changed, ranEarly, imageDigests);
    }

    Progress imageDigests(Map<String, String> changed) {
        return new Progress(counters, decidedUntil, succeeded, lastOrigin, backfills, alerts, ranEarly, changed);
    }

    /** Makes the slots after {@code now} undecided again, except those that ran. */
    Progress rewound(Instant now, List<Instant> ran) {
        var past = backfills.stream()
                .filter(backfill -> !backfill.next().isAfter(now))
                .map(backfill -> backfill.until().isAfter(now)
                        ? new Backfill(backfill.scheduleText(), backfill.zone(), backfill.next(), now, now)
                        : backfill)
                .toList();
        return new Progress(
                counters,
                now,
                succeeded,
                lastOrigin,
                past,
                alerts,
                Stream.concat(ranEarly.stream(), ran.stream()).toList(),
                imageDigests);
    }

    /** Drops the successes of jobs that are no longer parents. */
    Progress retainParents(Set<JobName> parents) {
        return succeeded(succeeded.stream()
                        .filter(success -> parents.contains(success.parent()))
                        .toList())
                .lastOrigin(parents.isEmpty() ? Origin.NONE : lastOrigin);
    }
}
