package io.moorage.cron.engine;

import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.HistoryEntry.Reason;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Overlap;
import io.moorage.cron.model.Trigger.Scheduled;
import io.moorage.framework.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides what comes of each slot whose time has come, once, in the order of time: a run, or an entry of the history that says why
 * not. All that one turn decides is one batch, and so one entry of the registry; nothing is launched for a slot before that.
 */
final class Slots {
    /** What one turn may put, in bytes and roughly: its batch stays below what the master takes, and its callback short. */
    private static final int COST_MAX = 2_500_000;

    /** Besides the job's name, which is all that is put of it; more than that, for its time counts, too. */
    private static final int RUN_COST = 100;
    /** Of a record with its key. */
    private static final int RECORD_COST = 1_000;
    /** It is told in a history, and the job's progress is put. */
    private static final int MISSED_COST = 2 * RECORD_COST;
    /** Less lateness than this is nobody's delay. */
    static final Duration EPSILON_MIN = Duration.ofSeconds(1);

    private static final long MISSED_COUNTED_MAX = 1_000_000;

    private final CronState state;
    private final Runs runs;
    private final Backfills backfills;
    private final Notifications notifications;
    private final Alarms<JobName> next = new Alarms<>();

    Slots(CronState state, Runs runs, Backfills backfills) {
        this.state = state;
        this.runs = runs;
        this.backfills = backfills;
        notifications = new Notifications(state);
    }

    void decide(Turn turn) {
        int cost = 0;
        for (; !state.ahead().isEmpty() && cost < COST_MAX; cost += MISSED_COST) {
            state.job(state.ahead().remove()).ifPresent(job -> EarlySlots.resume(state, job, turn.now()));
        }
        schedule();
        for (var name = next.due(turn.now()); name.isPresent() && cost < COST_MAX; name = next.due(turn.now())) {
            cost += decide(turn, state.job(name.get()).orElseThrow());
        }
        schedule();
    }

    /** When the next slot is. */
    Optional<Instant> first() {
        return state.ahead().isEmpty() ? next.first() : Optional.of(Instant.EPOCH);
    }

    private void schedule() {
        state.takeTouchedJobs().forEach(name -> next.set(name, state.job(name).flatMap(Job::nextSlot)));
    }

    /** Decides the due slots of one job ahead of the others, before an edit. */
    void decideDue(Turn turn, JobName name) {
        state.job(name)
                .filter(job ->
                        job.nextSlot().filter(slot -> !slot.isAfter(turn.now())).isPresent())
                .ifPresent(job -> decide(turn, job));
    }

    /** Decides all due slots of a job, and returns the cost. */
    private int decide(Turn turn, Job due) {
        var job = due;
        int cost = job.name().value().length();
        var slot = job.nextSlot();
        while (slot.isPresent() && !slot.get().isAfter(turn.now())) {
            cost += decideFrom(turn, job, slot.get());
            job = state.job(job.name()).orElseThrow();
            slot = job.nextSlot();
        }
        if (slot.isEmpty()) {
            // Chronos too kept a job whose last slot had passed, disabled.
            var disabled = job.definition().asDisabled();
            state.put(job.with(disabled));
            cost += RECORD_COST + StateCodec.write(disabled).toString().length();
        }
        next.set(job.name(), slot);
        return cost;
    }

    /** Decides the given slot, and any later ones with the same result. */
    private int decideFrom(Turn turn, Job job, Instant slot) {
        if (!slot.isAfter(state.restoredAt())) {
            return skip(turn, job, slot, state.restoredAt(), Reason.RESTORED);
        }
        var late = turn.now().minus(max(trigger(job).epsilon(), EPSILON_MIN)).minusMillis(1);
        return switch (job.policy().missedRuns()) {
            case SKIP -> slot.isAfter(late) ? start(turn, job, slot) : skip(turn, job, slot, late, Reason.LATE);
            case LATEST ->
                lastDue(turn, job, slot).equals(slot)
                        ? start(turn, job, slot)
                        : skip(turn, job, slot, lastDue(turn, job, slot).minusMillis(1), Reason.SUPERSEDED);
            case ALL -> catchUp(turn, job, slot, !slot.isAfter(late));
        };
    }

    /** Turns overdue slots into a backfill. Unless runs may overlap, new slots join it so that the order is kept. */
    private int catchUp(Turn turn, Job job, Instant slot, boolean late) {
        boolean serial = !job.policy().concurrent();
        if (!serial || !backfills.extend(turn, job, trigger(job))) {
            if (!late && lastDue(turn, job, slot).equals(slot)) {
                return start(turn, job, slot);
            }
            if (!backfills.add(job, Backfill.of(trigger(job), slot, turn.now(), turn.now()))) {
                return skip(turn, job, slot, turn.now(), Reason.TOO_MANY);
            }
            notifications.late(turn, job.name(), slot, "It is catching up on missed runs.");
        }
        state.update(job.name(), progress -> progress.decidedUntil(turn.now()));
        return MISSED_COST + RECORD_COST * job.progress().backfills().size();
    }

    private int start(Turn turn, Job job, Instant slot) {
        int replaced = job.policy().overlap() == Overlap.REPLACE
                ? state.active(job.name()).size()
                : 0;
        var last = job.policy().overlap() == Overlap.REPLACE ? lastDue(turn, job, slot) : slot;
        if (last.isAfter(slot)) {
            return skip(turn, job, slot, last.minusMillis(1), Reason.SUPERSEDED);
        }
        var obstacle = runs.admit(job);
        if (obstacle.isPresent()) {
            boolean together = obstacle.get() == Reason.CONCURRENT
                    && state.runs(job.name()).stream()
                            .anyMatch(run -> run.slot()
                                    && run.attempt() == 0
                                    && run.notBefore().equals(turn.now()));
            return skip(turn, job, slot, lastDue(turn, job, slot), together ? Reason.TOGETHER : obstacle.get());
        }
        state.begin(turn, job.name(), slot);
        state.decided(job, slot);
        return RUN_COST + replaced * MISSED_COST;
    }

    private int skip(Turn turn, Job job, Instant first, Instant last, Reason reason) {
        long count = trigger(job).schedule().count(job.progress().decidedUntil(), last, MISSED_COUNTED_MAX);
        runs.skip(turn, job.name(), new Missed(first, last, count, reason));
        state.update(job.name(), progress -> progress.decidedUntil(last));
        if (reason == Reason.LATE || reason == Reason.RESTORED) {
            var resumes = state.job(job.name()).flatMap(Job::nextSlot).orElse(Instant.MAX);
            var cause = "The first was due at %s. %s".formatted(Timestamps.print(first), reason.sentence());
            state.notifier().missedRuns(turn, job.name().value(), first, resumes, cause);
        }
        return MISSED_COST;
    }

    private static Instant lastDue(Turn turn, Job job, Instant slot) {
        return trigger(job).schedule().last(slot, turn.now());
    }

    private static Scheduled trigger(Job job) {
        return (Scheduled) job.definition().trigger();
    }

    /** What passed while the job was disabled, told when it is enabled again. */
    void tellDisabled(Turn turn, Job job) {
        if (job.disabled() && job.definition().trigger() instanceof Scheduled scheduled) {
            var since = job.progress().decidedUntil();
            var until = turn.now().minusMillis(1);
            long count = scheduled.schedule().count(since, until, MISSED_COUNTED_MAX);
            scheduled
                    .schedule()
                    .next(since)
                    .filter(first -> count > 0)
                    .ifPresent(first -> state.tell(job.name(), new Missed(first, until, count, Reason.DISABLED)));
        }
    }

    private static Duration max(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
