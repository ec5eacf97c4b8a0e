package io.moorage.cron.engine;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import io.moorage.workload.task.StatusUpdates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The brain: events in, calls into the turn. Not thread-safe; its host calls it from one thread at a time. After each event,
 * and after each command, {@link #settle} ends the turn.
 */
public final class CronEngine {
    private final CronState state;
    private final Reconciliation<Instance> reconciliation;
    private final Steering steering;
    private final DeferredUpdates deferred;
    private final EventDispatcher<Instance> dispatcher;
    private final Commands commands;
    private KnownVolumes volumes = new KnownVolumes();

    /**
     * @param retryAfter how long a run that failed waits before it is tried again
     * @param framework as it subscribes
     * @param rerunPreempted whether a preempted run starts again without using a retry
     */
    public CronEngine(
            CronState state, Duration retryAfter, FrameworkInfo framework, HomeRegion home, boolean rerunPreempted) {
        this.state = state;
        var runs = new Runs(state);
        var attempts = new Attempts(state, runs, retryAfter, rerunPreempted);
        var backfills = new Backfills(state);
        var facts = new InstanceFacts(state, attempts);
        reconciliation = new Reconciliation<>(state.tracker(), facts);
        var slots = new Slots(state, runs, backfills);
        var updates = new StatusUpdates<>(state.tracker(), reconciliation, facts, state::unreadable);
        deferred = new DeferredUpdates(updates);
        steering = new Steering(state, slots, runs, attempts, reconciliation, deferred, framework, home);
        dispatcher = new EventDispatcher<>(reconciliation, updates, steering);
        commands = new Commands(state, runs, slots, backfills);
    }

    public void on(Turn turn, SchedulerEvent event) {
        volumes = turn.volumes();
        steering.on(turn, event);
        if (event instanceof SchedulerEvent.Update update) {
            deferred.add(turn, update.status());
        } else {
            dispatcher.on(turn, event);
        }
    }

    public void onIo(Turn turn, IoEvent event) {
        state.outbox().take(turn, event);
        steering.batchRuns().on(turn, event);
    }

    public void settle(Turn turn) {
        steering.settle(turn);
    }

    public CronState state() {
        return state;
    }

    public Commands commands() {
        return commands;
    }

    public Optional<FrameworkId> frameworkId() {
        return dispatcher.frameworkId();
    }

    /** Returns whether a run would start if an offer matched. */
    public boolean awaitsOffer(Job job, Instant now) {
        return state.runs(job.name()).stream()
                .anyMatch(
                        run -> state.queue().count(run) > 0 && !run.notBefore().isAfter(now));
    }

    /** Returns what the batch framework reports about a job's active runs. */
    public List<BatchRuns.Report> batchReports(Job job) {
        return state.batchRuns().of(job.name()).stream().map(this::batchReport).toList();
    }

    /** The report is empty for a run that is no batch job. */
    public BatchRuns.Report batchReport(Instance run) {
        return steering.batchRuns().report(run);
    }

    /** What of a job waits for offers. */
    public WaitingWork waitingWork(Job job, Instant now) {
        return new WaitingWork(
                job.name().value(),
                frameworkId(),
                state.runs(job.name()).size(),
                state.demand(job).claim(),
                job.definition().spec().sizes(),
                state.ledgers().of(state.demand(job)),
                explain(job, now),
                job.definition().spec().secretNames(),
                job.definition().spec().placementNeeds());
    }

    /** Why a job is as it is, in sentences. */
    public List<String> explain(Job job, Instant now) {
        return Stream.concat(
                        Explanation.of(job, state, reconciliation, steering.batchRuns(), now).stream(),
                        job.definition().spec().volumeObstacle(volumes).stream())
                .toList();
    }
}
