package io.moorage.cron.engine;

import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.HistoryEntry.Reason;
import io.moorage.cron.model.RunInput;
import io.moorage.cron.model.Trigger.Scheduled;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs past slots one at a time. A slot starts when the previous one and its dependent runs have finished.
 *
 * <p>Backfill runs and other runs never skip or replace each other. They wait for each other unless overlap is allowed.
 */
final class Backfills {
    static final int OF_JOB_MAX = 20;
    private static final int STARTS_PER_TURN_MAX = 100;

    private final CronState state;

    Backfills(CronState state) {
        this.state = state;
    }

    /** Adds the slots between two times, both inclusive. */
    Result<Backfill> request(Turn turn, Job job, Instant from, Instant to) {
        if (!(job.definition().trigger() instanceof Scheduled trigger)) {
            return rejected(job, "it has no schedule. Backfill its scheduled ancestor");
        }
        var until = to.isAfter(turn.now()) ? turn.now() : to;
        // Task IDs cannot hold a time before 1970.
        var start = from.isBefore(Instant.EPOCH) ? Instant.EPOCH : from;
        var first = trigger.schedule().next(start.minusMillis(1)).filter(slot -> !slot.isAfter(until));
        if (first.isEmpty()) {
            return rejected(job, "schedule '%s' has no past slot from %s to %s".formatted(trigger.text(), from, to));
        }
        var backfill = Backfill.of(trigger, first.get(), trigger.schedule().last(first.get(), until), turn.now());
        if (backfill.count() > Backfill.SLOTS_MAX) {
            return rejected(job, "the range has more than %d slots. Split it".formatted(Backfill.SLOTS_MAX));
        }
        if (job.progress().backfills().stream()
                .anyMatch(
                        other -> !other.next().isAfter(until) && !other.until().isBefore(from))) {
            return rejected(job, "the range overlaps a backfill in progress. Wait for it, or cancel it");
        }
        return add(job, backfill)
                ? new Result.Ok<>(backfill)
                : rejected(job, "%d backfills are in progress. Wait for one, or cancel them".formatted(OF_JOB_MAX));
    }

    private static Result<Backfill> rejected(Job job, String cause) {
        return Result.malformed("Cannot backfill job '%s': %s.", job.name(), cause);
    }

    /** Returns false if the job has too many backfills. */
    boolean add(Job job, Backfill backfill) {
        var all = new ArrayList<>(job.progress().backfills());
        if (all.size() >= OF_JOB_MAX) {
            return false;
        }
        all.add(backfill);
        state.update(job.name(), progress -> progress.backfills(all));
        state.backfills().wake(job.name());
        return true;
    }

    /** Appends the due slots to a backfill that ends just before them, and returns whether there is one. */
    boolean extend(Turn turn, Job job, Scheduled trigger) {
        var all = new ArrayList<>(job.progress().backfills());
        for (int i = 0; i < all.size(); i++) {
            var old = all.get(i);
            if (old.equals(Backfill.of(trigger, old.next(), job.progress().decidedUntil(), old.createdAt()))) {
                all.set(i, Backfill.of(trigger, old.next(), turn.now(), old.createdAt()));
                state.update(job.name(), progress -> progress.backfills(all));
                return true;
            }
        }
        return false;
    }

    /** Cancels the slots that have no run yet. */
    void cancel(Job job) {
        job.progress().backfills().forEach(backfill -> skip(job, backfill, Reason.CANCELLED));
        state.update(job.name(), progress -> progress.backfills(List.of()));
    }

    void settle(Turn turn) {
        for (int count = 0; count < STARTS_PER_TURN_MAX && state.backfills().anyWoken(); count++) {
            state.backfills()
                    .takeIfIdle()
                    .flatMap(state::job)
                    .filter(job -> !job.progress().backfills().isEmpty())
                    .ifPresent(job -> startNext(turn, job));
        }
    }

    private void startNext(Turn turn, Job job) {
        var rest = new ArrayList<>(job.progress().backfills());
        var current = rest.removeFirst();
        if (current.createdAt().isAfter(state.restoredAt())) {
            current.rest().ifPresent(rest::addFirst);
            state.put(Run.unscheduled(turn, job.name(), current.next(), RunInput.NONE, Origin.ofBackfill(job.name())));
        } else {
            skip(job, current, Reason.RESTORED);
            state.backfills().wake(job.name());
        }
        state.update(job.name(), progress -> progress.backfills(rest));
    }

    private void skip(Job job, Backfill backfill, Reason reason) {
        state.tell(job.name(), new Missed(backfill.next(), backfill.until(), backfill.count(), reason));
    }
}
