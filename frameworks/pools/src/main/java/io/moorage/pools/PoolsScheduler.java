package io.moorage.pools;

import io.moorage.api.Filters;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.pools.fleet.Controller;
import io.moorage.pools.fleet.Fleet;
import io.moorage.pools.fleet.MachineState;
import io.moorage.pools.fleet.Pool;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.kind.KindRoutes;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.notify.Notifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Connects the master's events and requests to the pools. */
final class PoolsScheduler extends TurnScheduler {
    private final Fleet fleet;
    private final Controller controller;
    private final PoolKind kind;
    private List<Metric> metrics = List.of();

    /** Whether the framework has the label {@link MachineLabels#RENTS}; empty until it has subscribed. */
    private Optional<Boolean> labeled = Optional.empty();

    PoolsScheduler(Start start) {
        fleet = new Fleet(
                correctedState(start, Fleet.TIMES), start.incarnation().epoch().clusterId());
        controller = new Controller(fleet);
        var history = new WorkloadHistory(start, (turn, id) -> fleet.pool(id).isPresent());
        addParticipant(history);
        kind = new PoolKind(
                fleet,
                controller,
                history,
                new Notifier(),
                !start.config().getOrDefault("master_region", "").isEmpty());
        addParticipant(
                kind.notifier().start(start, (turn, id) -> kind.report(id).map(PoolReport::observation)));
    }

    @Override
    protected void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            turn.call(new SchedulerCall.Suppress(Set.of()));
            labeled = Optional.of(false);
        } else if (event instanceof SchedulerEvent.Offers offers) {
            offers.offers()
                    .forEach(offer -> turn.call(new SchedulerCall.Decline(List.of(offer.id()), Filters.DEFAULT)));
        } else if (event instanceof SchedulerEvent.TimerFired) {
            controller.timerFired();
        } else if (event instanceof SchedulerEvent.CapacitySurveyed surveyed) {
            controller.surveyed(turn, surveyed.survey());
            publishMetrics(turn);
        }
    }

    @Override
    protected void onIoEvent(Turn turn, IoEvent event) {
        controller.onIo(turn, event);
    }

    @Override
    protected Response answer(Turn turn, Request request) {
        if (turn.caller().confined()) {
            return Answer.message(403, "Cannot use pools with a token that is confined to roles. Ask an operator.");
        }
        return KindRoutes.kindOf(request).isPresent()
                ? KindRoutes.answer(kind, turn, request)
                : new PoolRoutes(fleet).answer(request);
    }

    @Override
    protected Response failure() {
        return Answer.message(500, "Internal error in the pools framework. See the log for details.");
    }

    @Override
    protected void settle(Turn turn) {
        controller.settle(turn);
        if (fleet.pools().isEmpty()) {
            publishMetrics(turn);
        }
        updateLabel(turn);
        fleet.flush(turn);
    }

    private void updateLabel(Turn turn) {
        boolean renting = fleet.pools().stream().anyMatch(Pool::active);
        if (labeled.equals(Optional.of(!renting))) {
            labeled = Optional.of(renting);
            var description =
                    PoolsSchedulerFactory.DESCRIPTION.withLabel(MachineLabels.RENTS, Boolean.toString(renting));
            turn.call(new SchedulerCall.UpdateFramework(description.framework()));
            turn.call(new SchedulerCall.Suppress(Set.of()));
        }
    }

    private void publishMetrics(Turn turn) {
        var current = new ArrayList<Metric>();
        for (var pool : fleet.pools()) {
            var states = fleet.machines(pool).stream().map(fleet::state).toList();
            for (var state : MachineState.values()) {
                current.add(Metric.gauge("machines", "Rented machines.", Collections.frequency(states, state))
                        .withLabel("pool", pool.id())
                        .withLabel("state", state.name().toLowerCase(Locale.ROOT)));
            }
            current.add(Metric.gauge(
                            "cost_per_hour", "The sum of the prices of the rented machines.", fleet.costPerHour(pool))
                    .withLabel("pool", pool.id()));
            for (var error : ProviderException.Kind.values()) {
                current.add(Metric.counter(
                                "provider_errors_total",
                                "Failed calls to the provider.",
                                controller.errors(pool).getOrDefault(error, 0L).doubleValue())
                        .withLabel("pool", pool.id())
                        .withLabel("kind", error.name().toLowerCase(Locale.ROOT)));
            }
        }
        if (!current.equals(metrics)) {
            metrics = current;
            turn.io(new IoCall.PublishMetrics(current));
        }
    }
}
