package io.moorage.cron.engine;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.cron.model.JobDefinition.Demand;
import io.moorage.framework.JobDrains;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** The end of every turn: slots are decided, what takes too long is ended, offers are wanted or not, one timer is set. */
final class Steering implements EventDispatcher.Planner {

    private final CronState state;
    private final Slots slots;
    private final Runs runs;
    private final Reconciliation<Instance> reconciliation;
    private final Deadlines deadlines;
    private final DeferredUpdates deferred;
    private final Backfills backfills;
    private final Notifications notifications;
    private final OfferDemand demand;
    private final RunDemand reports;
    private final BatchRuns batchRuns;
    private final WakeTimer timer = new WakeTimer();

    Steering(
            CronState state,
            Slots slots,
            Runs runs,
            Attempts attempts,
            Reconciliation<Instance> reconciliation,
            DeferredUpdates deferred,
            FrameworkInfo framework,
            HomeRegion home) {
        this.deferred = deferred;
        this.state = state;
        this.slots = slots;
        this.runs = runs;
        this.reconciliation = reconciliation;
        deadlines = new Deadlines(state, runs, attempts, reconciliation);
        backfills = new Backfills(state);
        batchRuns = new BatchRuns(state, attempts);
        notifications = new Notifications(state);
        reports = new RunDemand(state, home);
        demand = new OfferDemand(framework, state.roles(), state::regularWaits);
    }

    BatchRuns batchRuns() {
        return batchRuns;
    }

    void on(Turn turn, SchedulerEvent event) {
        reports.on(turn, event);
    }

    @Override
    public void subscribed() {
        demand.subscribed();
    }

    @Override
    public void asked(Turn turn, List<InverseOffer> offers) {
        var others = JobDrains.postpone(
                turn,
                offers,
                agent -> state.tracker().on(agent).stream()
                        .anyMatch(run -> run.stopping().isEmpty()
                                && state.job(run.run().job()).isPresent()
                                && JobDrains.waitsFor(run.location(), run.revocable())));
        if (!others.isEmpty()) {
            EventDispatcher.Planner.super.asked(turn, others);
        }
    }

    @Override
    public void awake(Turn turn) {
        timer.fired();
    }

    @Override
    public void offered(Turn turn, List<Offer> offers) {
        var queue = state.queue();
        queue.ripen(turn.now());
        var wanted = state.outdatedRuns().isEmpty() ? candidates(turn, offers) : List.<Launchable<Run>>of();
        boolean full = new RunPlacement(state, reports, turn, offers).run(wanted);
        if (full) {
            reports.roundWasFull(turn);
        }
        deferred.roundEnded(turn, full, queue.nobodyReady());
    }

    /**
     * Returns the first ready runs of each demand, as many as one round can launch, and opens their ledgers. It adds the
     * runs of jobs for which offers are held.
     */
    private List<Launchable<Run>> candidates(Turn turn, List<Offer> offers) {
        var room = new HashMap<>(state.waitingByDemand());
        room.replaceAll((kind, count) -> Math.min(count, OfferRound.LAUNCHES_MAX));
        var wanted = new ArrayList<Launchable<Run>>();
        var demands = new HashSet<Demand>();
        for (var ready = state.queue().readyKeys().iterator(); !room.isEmpty() && ready.hasNext(); ) {
            var run = ready.next();
            var kind = state.job(run.job()).orElseThrow().definition().demand(run.evictions());
            if (room.containsKey(kind)) {
                room.computeIfPresent(kind, (same, count) -> count == 1 ? null : count - 1);
                wanted.add(new Launchable<>(run, 1));
                demands.add(kind);
            }
        }
        var held = reports.heldRuns(offers, turn.now());
        if (!held.isEmpty()) {
            wanted.forEach(launch -> held.remove(launch.key()));
            held.forEach(run -> wanted.add(new Launchable<>(run, 1)));
        }
        state.ledgers().closeOthers(demands);
        demands.forEach(kind -> state.ledgers().open(kind, turn.now()));
        return wanted;
    }

    void settle(Turn turn) {
        deferred.settle(turn);
        reconciliation.settle(turn);
        runs.cancelOutdated();
        if (state.outdatedRuns().isEmpty()) {
            slots.decide(turn);
        }
        deadlines.settle(turn);
        backfills.settle(turn);
        batchRuns.settle(turn);
        notifications.settle(turn);
        var kills = runs.takeKills();
        state.queue().ripen(turn.now());
        if (reconciliation.subscribed()) {
            kills.forEach(turn::kill);
            demand.settle(turn, state.queue());
        }
        reports.settle(turn);
        state.outbox().send(turn, notifications::destination);
        setTimer(turn);
        state.flush(turn);
    }

    private void setTimer(Turn turn) {
        var reconcileAt = state.outdatedRuns().isEmpty() && !state.backfills().anyWoken()
                ? reconciliation.wakeAt(turn.now())
                : turn.now();
        timer.wakeAtEarliest(
                turn,
                List.of(
                        slots.first(),
                        state.queue().nextReady(),
                        deadlines.first(),
                        batchRuns.wakeAt(),
                        deferred.wakeAt(turn),
                        demand.nextRevival(),
                        reports.wakeAt(),
                        state.lateness().first(),
                        state.outbox().wakeAt(),
                        Optional.of(reconcileAt)));
    }
}
