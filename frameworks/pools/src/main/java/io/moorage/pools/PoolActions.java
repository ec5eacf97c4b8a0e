package io.moorage.pools;

import io.moorage.pools.fleet.Controller;
import io.moorage.pools.fleet.Fleet;
import io.moorage.pools.fleet.Pool;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Action.Result;
import io.moorage.workload.kind.Change;
import java.util.List;
import java.util.Optional;

/** The actions of pools. */
record PoolActions(Fleet fleet, Controller controller) {
    static final String PAUSED = "No machine is rented, and no idle one is returned, until 'moor resume'.";

    List<Action> all() {
        return List.of(
                Action.pause((change, arguments) -> pause(change, true))
                        .describedAs("Rent no machine, and return no idle one. The provider continues to bill them.")
                        .unavailableWhen((turn, id) -> pool(id).active()
                                ? when(fleet.isPaused(id), "it is already paused")
                                : Optional.of("it is being removed")),
                Action.resume((change, arguments) -> pause(change, false))
                        .unavailableWhen((turn, id) -> when(!fleet.isPaused(id), "it is not paused")),
                Action.of(
                                "terminate-unknown",
                                "Terminate the machines with the pool's tags whose agents have not connected to this cluster.",
                                (change, arguments) -> terminateUnknown(change))
                        .withConfirmation("Their volumes are lost, and another cluster may be using them.")
                        .unavailableWhen(
                                (turn, id) -> when(fleet.unknown(pool(id)).isEmpty(), "it has no such machine")));
    }

    private Result pause(Change change, boolean paused) {
        fleet.setPaused(change.id(), paused);
        controller.pollNow();
        return Result.done(
                paused ? "Paused %s. %s".formatted(change.id(), PAUSED) : "Resumed %s.".formatted(change.id()));
    }

    private Result terminateUnknown(Change change) {
        fleet.terminateUnknown(pool(change.id()), change.turn().now());
        controller.pollNow();
        return Result.done("Terminating the unknown machines of %s.".formatted(change.id()));
    }

    private Pool pool(String id) {
        return fleet.pool(id).orElseThrow();
    }

    private static Optional<String> when(boolean applies, String reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }
}
