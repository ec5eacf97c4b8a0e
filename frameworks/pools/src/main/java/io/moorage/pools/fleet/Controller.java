package io.moorage.pools.fleet;

import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.pools.model.PoolType;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The control loop. It polls the master and the providers, and rents or terminates machines only in response to a complete survey. */
public final class Controller {
    private static final Duration SURVEY_SOON = Duration.ofSeconds(2);
    private static final Duration SURVEY_STEADY = Duration.ofSeconds(5);

    private final Fleet fleet;
    private final ProviderCalls calls;
    private final Scaler scaler;
    private final VacateRequests vacating;
    private final WakeTimer timer = new WakeTimer();
    private Instant polledAt = Instant.MIN;
    private boolean eventful;
    private boolean paused;

    public Controller(Fleet fleet) {
        this.fleet = fleet;
        calls = new ProviderCalls(fleet);
        scaler = new Scaler(fleet, calls);
        vacating = new VacateRequests(fleet);
    }

    /** Returns whether the last survey was incomplete, as it is after a failover and until a restore is confirmed. */
    public boolean paused() {
        return paused;
    }

    /** Returns the failed calls of a pool since this leader started. */
    public Map<ProviderException.Kind, Long> errors(Pool pool) {
        return calls.errors(pool);
    }

    /** Polls at the end of this turn. */
    public void pollNow() {
        polledAt = Instant.MIN;
    }

    public void timerFired() {
        timer.fired();
    }

    public void surveyed(Turn turn, CapacitySurvey survey) {
        paused = !survey.complete();
        eventful = paused || !survey.shortages().isEmpty();
        var agents = survey.agents().stream().collect(Collectors.groupingBy(RentedAgent::pool));
        if (paused) {
            for (var pool : fleet.pools()) {
                new Reconciler(fleet, calls, turn, pool).drainInterrupted(agents.getOrDefault(pool.id(), List.of()));
            }
            return;
        }
        fleet.charge(turn.now());
        fleet.pools().stream()
                .filter(pool -> pool.active()
                        && pool.removeAt()
                                .filter(at -> !turn.now().isBefore(at))
                                .isPresent())
                .forEach(pool -> {
                    if (pool.reached() || !fleet.rentals(pool).isEmpty()) {
                        fleet.remove(pool, Pool.Phase.REMOVED);
                    } else {
                        fleet.forget(pool);
                    }
                });
        fleet.overhead(survey.overhead());
        for (var pool : fleet.pools()) {
            new Reconciler(fleet, calls, turn, pool).reconcile(agents.getOrDefault(pool.id(), List.of()));
        }
        eventful |= scaler.scale(turn, survey.shortages());
        vacating.sendIfDue(turn);
    }

    public void onIo(Turn turn, IoEvent event) {
        if (event instanceof IoEvent.ProviderResponded response && calls.responded(response, turn.now())) {
            pollNow();
        } else if (event instanceof IoEvent.ProviderFailed failure) {
            calls.failed(failure, turn.now());
        }
    }

    /** Polls if that is due, and sets the timer. */
    public void settle(Turn turn) {
        var pools = fleet.pools();
        if (pools.isEmpty()) {
            scaler.report(turn, List.of());
            return;
        }
        var interval = eventful || pools.stream().anyMatch(this::changing) ? SURVEY_SOON : SURVEY_STEADY;
        if (!turn.now().isBefore(polledAt.plus(interval))) {
            polledAt = turn.now();
            pools.forEach(pool -> calls.poll(turn, pool, changing(pool) || interruptible(pool)));
            turn.call(new SchedulerCall.SurveyCapacity(fleet.scaling().stream()
                    .map(Pool::spec)
                    .flatMap(spec -> spec.types().stream().map(spec::template))
                    .toList()));
        }
        timer.wakeAt(turn, polledAt.plus(interval));
    }

    private boolean changing(Pool pool) {
        return pool.phase() == Pool.Phase.REMOVED
                || pool.phase() == Pool.Phase.PURGED
                || fleet.machines(pool).stream()
                        .map(fleet::state)
                        .anyMatch(state -> !state.usable() && state != MachineState.DEACTIVATED);
    }

    /** Returns whether the next list may bring an interruption notice. */
    private boolean interruptible(Pool pool) {
        return fleet.machines(pool).stream()
                .anyMatch(rental -> rental.type()
                        .flatMap(pool.spec()::type)
                        .map(PoolType::interruptible)
                        .orElse(true));
    }
}
