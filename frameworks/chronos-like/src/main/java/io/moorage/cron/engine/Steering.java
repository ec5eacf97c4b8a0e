package io.moorage.cron.engine;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Offer;
import io.moorage.cron.model.JobDefinition.Demand;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The end of every turn: slots are decided, what takes too long is ended, offers are wanted or not, one timer is set. */
final class Steering implements EventDispatcher.Planner {

    private final CronState state;
    private final Slots slots;
    private final Runs runs;
    private final Reconciliation<Instance> reconciliation;
    private final Deadlines deadlines;
    private final Backfills backfills;
    private final Notifications notifications;
    private final OfferDemand demand;
    private final WakeTimer timer = new WakeTimer();

    Steering(
            CronState state,
            Slots slots,
            Runs runs,
            Attempts attempts,
            Reconciliation<Instance> reconciliation,
            FrameworkInfo framework) {
        this.state = state;
        this.slots = slots;
        this.runs = runs;
        this.reconciliation = reconciliation;
        deadlines = new Deadlines(state, runs, attempts, reconciliation);
        backfills = new Backfills(state);
        notifications = new Notifications(state);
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
        var queue = state.queue();
        queue.ripen(turn.now());
        var wanted = new ArrayList<Launchable<Run>>();
        var demands = new HashSet<Demand>();
        Optional<Demand> last = Optional.empty();
        for (var ready : queue.ready()) {
            var demand =
                    state.job(ready.key().job()).map(job -> job.definition().demand());
            // Runs whose job cannot be read are left alone.
            if (demand.isPresent() && state.outdatedRuns().isEmpty()) {
                wanted.add(ready);
                if (!demand.equals(last)) { // most are alike, and there may be many
                    demands.add(demand.get());
                    last = demand;
                }
            }
        }
        state.ledgers().closeOthers(demands);
        demands.forEach(demand -> state.ledgers().open(demand, turn.now()));
        new RunPlacement(state, turn, offers).run(wanted);
    }

    void settle(Turn turn) {
        reconciliation.settle(turn);
        runs.cancelOutdated();
        if (state.outdatedRuns().isEmpty()) {
            slots.decide(turn);
        }
        deadlines.settle(turn);
        backfills.settle(turn);
        notifications.settle(turn);
        var kills = runs.takeKills();
        state.queue().ripen(turn.now());
        if (reconciliation.subscribed()) {
            kills.forEach(turn::kill);
            demand.settle(turn, state.queue());
        }
        state.outbox().send(turn, notifications::webhook);
        setTimer(turn);
        state.flush(turn);
    }

    private void setTimer(Turn turn) {
        var wakeAt = Stream.of(
                        slots.first(),
                        state.queue().nextReady(),
                        deadlines.first(),
                        demand.nextRevival(),
                        state.lateness().first(),
                        state.outbox().wakeAt())
                .flatMap(Optional::stream)
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
        var reconcileAt = state.outdatedRuns().isEmpty() && !state.backfills().anyWoken()
                ? reconciliation.wakeAt(turn.now())
                : turn.now();
        timer.wakeAt(turn, wakeAt.isBefore(reconcileAt) ? wakeAt : reconcileAt);
    }
}
