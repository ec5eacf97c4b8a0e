package io.moorage.batch.engine;

import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.framework.JobDrains;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.IntStream;

/** The end of every turn: late tasks are killed, jobs that are over end, offers are wanted or not, one timer is set. */
final class Steering implements EventDispatcher.Planner {
    /** The master accepts 10,000 calls in one batch, so what is due for very many jobs at once is spread over turns. */
    private static final int EXPIRIES_PER_TURN_MAX = 250;

    private static final int RECORDS_PER_TURN_MAX = 1_500;

    /** How long a stopped job stays at least, so that its user can get its outputs. */
    private static final Duration STOPPED_KEPT = Duration.ofDays(1);

    private final BatchState state;
    private final Reconciliation<LiveTask> reconciliation;
    private final JobQueue queue;
    private final KeptOutputs outputs;
    private final Leases leases;
    private final Slots slots;
    private final WakeTimer timer = new WakeTimer();
    /** When jobs that are over are forgotten by themselves. */
    private final Alarms<String> forgetting = new Alarms<>();
    /** The jobs whose end or deletion did not fit into an earlier turn. */
    private final SequencedSet<String> postponed = new LinkedHashSet<>();

    private int recordsLeft;

    Steering(
            BatchState state,
            Reconciliation<LiveTask> reconciliation,
            JobQueue queue,
            KeptOutputs outputs,
            Slots slots) {
        this.slots = slots;
        this.state = state;
        this.reconciliation = reconciliation;
        this.queue = queue;
        this.outputs = outputs;
        leases = new Leases(state);
    }

    Leases leases() {
        return leases;
    }

    @Override
    public void subscribed() {
        queue.subscribed();
        outputs.subscribed();
    }

    @Override
    public void awake(Turn turn) {
        timer.fired();
    }

    @Override
    public void offered(Turn turn, List<Offer> offers) {
        queue.offered(turn, offers);
    }

    @Override
    public void asked(Turn turn, List<InverseOffer> offers) {
        var others = JobDrains.postpone(
                turn, offers, agent -> state.tracker().on(agent).stream().anyMatch(this::shouldFinish));
        offers.stream().filter(offer -> !others.contains(offer)).forEach(offer -> slots.leave(offer.agentId()));
        if (!others.isEmpty()) {
            EventDispatcher.Planner.super.asked(turn, others);
        }
    }

    private boolean shouldFinish(LiveTask task) {
        boolean revocable =
                task.slot().isPresent() ? task.fallback() : state.jobOf(task).revocable(task.ordinal());
        return !slots.stopping(task) && JobDrains.waitsFor(task.location(), revocable);
    }

    void settle(Turn turn) {
        reconciliation.settle(turn);
        recordsLeft = RECORDS_PER_TURN_MAX;
        while (recordsLeft > 0 && !postponed.isEmpty()) {
            state.job(postponed.removeFirst()).ifPresent(job -> conclude(turn, job));
        }
        forget(turn);
        if (reconciliation.subscribed()) {
            state.takeExpired(turn.now(), EXPIRIES_PER_TURN_MAX).forEach(task -> slots.expired(turn, task));
            leases.expire(turn, EXPIRIES_PER_TURN_MAX);
        }
        state.takeKilled().forEach(job -> reconciliation.kill(turn, job.live()));
        // The end of one job may let others begin.
        for (var touched = state.takeTouched(); !touched.isEmpty(); touched = state.takeTouched()) {
            touched.forEach(job -> conclude(turn, job));
        }
        if (reconciliation.subscribed()) {

            outputs.settle(turn);
            var wakeAt = earlier(
                    postponed.isEmpty() ? reconciliation.wakeAt(turn.now()) : turn.now(),
                    Optional.of(queue.settle(turn)));
            timer.wakeAtEarliest(
                    turn,
                    List.of(
                            Optional.of(wakeAt),
                            state.nextDeadline(),
                            forgetting.first(),
                            leases.nextDeadline(),
                            slots.settle(turn)));
        }
        state.flush(turn);
    }

    private void forget(Turn turn) {
        for (var id = forgetting.due(turn.now()); id.isPresent() && recordsLeft > 0; id = forgetting.due(turn.now())) {
            var job = state.job(id.get()).filter(Job::over);
            forgetting.set(id.get(), Optional.empty());
            state.workflow(id.get())
                    .filter(Workflow::over)
                    .ifPresent(workflow -> workflow.steps().forEach(this::erase));
            if (job.isPresent()
                    && (job.get().succeeded() || state.waitingFor(id.get()).isEmpty())) {
                erase(job.get());
            } else {
                // Somebody waits for its success, so it stays to be retried.
                job.ifPresent(kept -> forgetting.set(kept.id(), forgetAt(kept, turn.now())));
            }
        }
    }

    private void erase(Job job) {
        outputs.update(job);
        state.erase(job);
        recordsLeft -= 3 + job.chunkCount(); // Its definition, its course and its versions.
    }

    private static Optional<Instant> forgetAt(Job job, Instant ended) {
        var wanted = job.definition().forgetAfterSeconds().map(ended::plusSeconds);
        var earliest = ended.plus(STOPPED_KEPT);
        boolean expires =
                wanted.isPresent() || job.definition().options().leaseSeconds().isPresent();
        return job.stopped() && expires
                ? Optional.of(wanted.filter(earliest::isBefore).orElse(earliest))
                : wanted;
    }

    private void conclude(Turn turn, Job job) {
        if (job.stopped() && job.waiting() > 0) {
            job.waitingOrdinals()
                    .forEach(ordinal -> state.set(job, ordinal, Outcome.of(Outcome.Kind.KILLED), job.tries(ordinal)));
        }
        if (job.definition().gang() && job.live().isEmpty() && job.waiting() > 0) {
            alignGang(job);
        }
        queue.update(turn, job);
        leases.track(turn, job);
        outputs.update(job);
        var workflow = state.workflowOf(job);
        boolean erases = job.removing() && job.live().isEmpty();
        boolean ends = job.over() != job.endedAt().isPresent();
        if ((erases || ends) && recordsLeft <= 0) {
            postponed.add(job.id());
        } else if (erases) {
            erase(job);
        } else if (ends) {
            recordsLeft -= 2; // Its course, and perhaps a notification.
            state.end(job, job.over() ? Optional.of(turn.now()) : Optional.empty());
            workflow.ifPresent(state::evaluate);
            new JobResult(state.members(job.submissionId())).report(turn, state.notifier());
        }
        var endedAt = workflow.isPresent() ? workflow.get().endedAt() : job.endedAt();
        forgetting.set(job.submissionId(), endedAt.flatMap(ended -> forgetAt(job, ended)));
    }

    /** Gives the members of a stopped gang one outcome: all wait for the same attempt, or none does. */
    private void alignGang(Job job) {
        int tries = IntStream.range(0, job.tasks()).map(job::tries).max().orElseThrow();
        boolean failed = job.failed() > 0;
        for (int ordinal = 0; ordinal < job.tasks(); ordinal++) {
            boolean waiting = job.kind(ordinal) == Outcome.Kind.NONE;
            if (failed && waiting) {
                state.set(job, ordinal, Outcome.of(Outcome.Kind.KILLED), tries);
            } else if (!failed && (!waiting || job.tries(ordinal) != tries)) {
                state.set(job, ordinal, Outcome.NONE, tries);
            }
        }
    }

    static Instant earlier(Instant one, Optional<Instant> other) {
        return other.isPresent() && other.get().isBefore(one) ? other.get() : one;
    }
}
