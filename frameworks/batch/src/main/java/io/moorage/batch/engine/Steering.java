package io.moorage.batch.engine;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Offer;
import io.moorage.batch.model.JobLimits;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.launch.LaunchQueue;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The end of every turn: late tasks are killed, jobs that are over end, offers are wanted or not, one timer is set. */
final class Steering implements EventDispatcher.Planner {
    private final BatchState state;
    private final Reconciliation<LiveTask> reconciliation;
    private final LaunchQueue<Job> queue = new LaunchQueue<>(
            Comparator.comparing(Job::id), job -> job.definition().role());
    private final OfferLedgers<String> ledgers = new OfferLedgers<>();
    private final OfferDemand demand;
    private final WakeTimer timer = new WakeTimer();
    /** When jobs that are over are forgotten by themselves. */
    private final Alarms<String> forgetting = new Alarms<>();

    Steering(BatchState state, Reconciliation<LiveTask> reconciliation, FrameworkInfo framework) {
        this.state = state;
        this.reconciliation = reconciliation;
        demand = new OfferDemand(framework, state.roles());
    }

    @Override
    public void subscribed() {
        demand.subscribed();
    }

    @Override
    public void awake(Turn turn) {
        timer.fired();
    }

    @Override
    public void offered(Turn turn, List<Offer> offers) {
        queue.ripen(turn.now());
        new TaskPlacement(state, ledgers, turn, offers).run(queue.ready());
    }

    Optional<OfferLedger> ledger(Job job) {
        return ledgers.of(job.id());
    }

    List<String> refusals(Job job) {
        return ledger(job).map(OfferLedger::sentences).orElse(List.of());
    }

    void settle(Turn turn) {
        reconciliation.settle(turn);
        forget(turn);
        // The end of one job may let others begin.
        for (var touched = state.takeTouched(); !touched.isEmpty(); touched = state.takeTouched()) {
            touched.forEach(job -> conclude(turn, job));
        }
        if (reconciliation.subscribed()) {
            state.takeExpired(turn.now()).forEach(turn::kill);
            queue.ripen(turn.now());
            boolean room = state.liveCount() < JobLimits.LIVE_MAX;
            demand.settle(turn, room ? queue.readyRoles() : Set.of(), queue.takeGrown());
            setTimer(turn);
        }
        state.flush(turn);
    }

    private void forget(Turn turn) {
        for (var id = forgetting.due(turn.now()); id.isPresent(); id = forgetting.due(turn.now())) {
            var job = state.job(id.get()).filter(Job::over);
            forgetting.set(id.get(), Optional.empty());
            if (job.isPresent()
                    && (job.get().succeeded() || state.waitingFor(id.get()).isEmpty())) {
                state.erase(job.get());
            } else {
                // Somebody waits for its success, so it stays to be retried.
                job.ifPresent(kept -> forgetting.set(kept.id(), forgetAt(kept, turn.now())));
            }
        }
    }

    private static Optional<Instant> forgetAt(Job job, Instant ended) {
        return job.definition().forgetAfterSeconds().map(ended::plusSeconds);
    }

    private void conclude(Turn turn, Job job) {
        wait(turn, job);
        if (job.removing() && job.live().isEmpty()) {
            state.erase(job);
        } else if (job.over() != job.endedAt().isPresent()) {
            state.end(job, job.over() ? Optional.of(turn.now()) : Optional.empty());
        }
        forgetting.set(job.id(), job.endedAt().flatMap(ended -> forgetAt(job, ended)));
    }

    private void wait(Turn turn, Job job) {
        queue.set(job, launchable(job), job.pause().map(Backoff::notBefore).orElse(turn.now()), false, turn.now());
        if (job.waiting() > 0 && !job.removing()) {
            ledgers.open(job.id(), turn.now());
        } else {
            ledgers.close(job.id());
        }
    }

    /** How many of a job's tasks may be launched, offers allowing. */
    private int launchable(Job job) {
        return job.removing() || !state.awaited(job).isEmpty()
                ? 0
                : Math.min(
                        job.waiting(),
                        job.definition().concurrency() - job.live().size());
    }

    private void setTimer(Turn turn) {
        var wakeAt = reconciliation.wakeAt(turn.now());
        wakeAt = earlier(wakeAt, state.nextDeadline());
        wakeAt = earlier(wakeAt, demand.nextRevival());
        wakeAt = earlier(wakeAt, forgetting.first());
        timer.wakeAt(turn, earlier(wakeAt, queue.nextReady()));
    }

    private static Instant earlier(Instant one, Optional<Instant> other) {
        return other.isPresent() && other.get().isBefore(one) ? other.get() : one;
    }
}
