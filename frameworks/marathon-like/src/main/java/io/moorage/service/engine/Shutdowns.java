package io.moorage.service.engine;

import io.moorage.service.engine.stored.Instance;
import io.moorage.workload.Turn;
import io.moorage.workload.task.Reconciliation;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Stops instances in two phases: an instance leaves discovery, and is killed once its clients have had time to finish. */
final class Shutdowns {
    /** The instances that one turn stops, because the size of a batch is limited. The next turn follows at once. */
    static final int STOPS_MAX = 500;
    /** How long requests in flight may postpone a kill, unless the instance was scaled down. */
    static final Duration HOLD_MAX = Duration.ofMinutes(5);

    private static final Duration RECHECK = Duration.ofSeconds(1);

    private final ServiceState state;
    private final Reconciliation<Instance> reconciliation;
    private BiPredicate<Instance, Instant> inUse = (instance, now) -> false;
    private int stops;

    Shutdowns(ServiceState state, Reconciliation<Instance> reconciliation) {
        this.state = state;
        this.reconciliation = reconciliation;
    }

    void holdKills(BiPredicate<Instance, Instant> test) {
        inUse = test;
    }

    void beginTurn() {
        stops = 0;
    }

    boolean exhausted() {
        return stops >= STOPS_MAX;
    }

    void stop(Turn turn, Instance instance) {
        stop(turn, instance, false);
    }

    /** @param surplus whether the instance is stopped only because the service needs fewer */
    void stop(Turn turn, Instance instance, boolean surplus) {
        stops += instance.taskIds().size();
        if (instance.stopping() || !instance.running() || instance.details().failed()) {
            kill(turn, instance);
            return;
        }
        var serving = instance.serving();
        int delay = serving.workingSince().isPresent() ? serving.shutdownDelaySeconds() : 0;
        var stopped = serving.stopped(Optional.of(turn.now().plusSeconds(delay)));
        var withdrawn = instance.withServing(
                surplus && instance.works() && new ScaledDownInstances(state).mayStay(instance)
                        ? stopped.withScaledDown(true)
                        : stopped);
        state.put(withdrawn);
        if (delay == 0 && !inUse.test(withdrawn, turn.now())) {
            kill(turn, withdrawn);
        }
    }

    /** Returns when to send a pending kill, or to ask again; {@link Instant#MAX} if none is pending. */
    Instant killAt(Instance instance, Instant now) {
        var at = instance.serving().killAt().orElse(Instant.MAX);
        return !at.isAfter(now)
                        && (now.isBefore(at.plus(HOLD_MAX)) || new ScaledDownInstances(state).includes(instance))
                        && inUse.test(instance, now)
                ? now.plus(RECHECK)
                : at;
    }

    private void kill(Turn turn, Instance instance) {
        state.put(instance.withServing(instance.serving().stopped(Optional.empty())));
        if (reconciliation.subscribed()) {
            turn.kill(instance);
        }
    }
}
