package io.moorage.cron.engine;

import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.HistoryEntry.Reason;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Trigger.Scheduled;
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
    private final Alarms<JobName> next = new Alarms<>();

    Slots(CronState state, Runs runs) {
        this.state = state;
        this.runs = runs;
    }

    void decide(Turn turn) {
        schedule();
        int cost = 0;
        for (var name = next.due(turn.now()); name.isPresent() && cost < COST_MAX; name = next.due(turn.now())) {
            cost += decide(turn, state.job(name.get()).orElseThrow());
        }
        schedule();
    }

    /** When the next slot is. */
    Optional<Instant> first() {
        return next.first();
    }

    private void schedule() {
        state.takeTouchedJobs().forEach(name -> next.set(name, state.job(name).flatMap(Job::nextSlot)));
    }

    /** All slots of a job that have passed. */
    private int decide(Turn turn, Job job) {
        var scheduled = (Scheduled) job.definition().trigger();
        int cost = job.name().value().length();
        var until = job.progress().decidedUntil();
        var late = turn.now().minus(max(scheduled.epsilon(), EPSILON_MIN)).minusMillis(1);
        var slot = scheduled.schedule().next(until);
        var restoredAt = state.restoredAt();
        if (slot.isPresent() && !slot.get().isAfter(restoredAt)) {
            miss(
                    job,
                    slot.get(),
                    restoredAt,
                    scheduled.schedule().count(until, restoredAt, MISSED_COUNTED_MAX),
                    Reason.RESTORED);
            until = restoredAt;
            cost += MISSED_COST;
            slot = scheduled.schedule().next(until);
        }
        if (slot.isPresent() && !slot.get().isAfter(late)) {
            miss(job, slot.get(), late, scheduled.schedule().count(until, late, MISSED_COUNTED_MAX), Reason.LATE);
            until = late;
            cost += MISSED_COST;
            slot = scheduled.schedule().next(until);
        }
        boolean begun = false;
        while (slot.isPresent() && !slot.get().isAfter(turn.now())) {
            boolean together = begun;
            var obstacle = runs.obstacle(job)
                    .map(reason -> together && reason == Reason.CONCURRENT ? Reason.TOGETHER : reason);
            if (obstacle.isPresent()) {
                // It stands in the way of all that have passed.
                long count = scheduled.schedule().count(until, turn.now(), MISSED_COUNTED_MAX);
                until = count == 1 ? slot.get() : turn.now();
                miss(job, slot.get(), until, count, obstacle.get());
                cost += MISSED_COST;
            } else {
                until = slot.get();
                state.begin(turn, job.name(), until);
                state.decided(job, until);
                begun = true;
                cost += RUN_COST;
            }
            slot = scheduled.schedule().next(until);
        }
        if (slot.isEmpty()) {
            // Chronos too kept a job whose last slot had passed, disabled.
            var done = state.job(job.name()).orElseThrow();
            var disabled = done.definition().asDisabled();
            state.put(done.with(disabled));
            cost += RECORD_COST + StateCodec.write(disabled).toString().length();
        }
        next.set(job.name(), slot);
        return cost;
    }

    private void miss(Job job, Instant first, Instant last, long count, Reason reason) {
        runs.missed(job.name(), new Missed(first, last, count, reason));
        state.put(job.with(job.progress().decidedUntil(last)));
    }

    /** What passed while the job was disabled, told when it is enabled again. */
    void tellDisabled(Turn turn, Job job) {
        if (job.disabled() && job.definition().trigger() instanceof Scheduled scheduled) {
            var since = job.progress().decidedUntil();
            var until = Commands.before(turn);
            long count = scheduled.schedule().count(since, until, MISSED_COUNTED_MAX);
            scheduled
                    .schedule()
                    .next(since)
                    .filter(first -> count > 0)
                    .ifPresent(first -> runs.missed(job.name(), new Missed(first, until, count, Reason.DISABLED)));
        }
    }

    private static Duration max(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
