package io.moorage.pools.fleet;

import io.moorage.api.Blob;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the service framework to move its instances off the machines of pools with {@code rebalance}. Requests are repeated, so none is tracked. */
final class VacateRequests {
    private static final String PATH = SchedulerDescription.WORKLOADS_PATH + "/service/@vacate";
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Fleet fleet;
    private Instant sentAt = Instant.EPOCH;
    private int round;

    VacateRequests(Fleet fleet) {
        this.fleet = fleet;
    }

    void sendIfDue(Turn turn) {
        if (Duration.between(sentAt, turn.now()).abs().compareTo(INTERVAL) < 0) {
            return;
        }
        var machines = fleet.pools().stream()
                .filter(pool -> pool.active() && pool.spec().rebalance())
                .flatMap(pool -> returnable(pool, turn.now()))
                .toList();
        if (!machines.isEmpty()) {
            sentAt = turn.now();
            round++;
            turn.io(new IoCall.CallKind(
                    "vacate", new Request("POST", PATH, Map.of("machine", machines), Map.of(), Blob.EMPTY)));
        }
    }

    /** A move is pointless if data or the pool's minimum keeps the machine anyway. */
    private Stream<String> returnable(Pool pool, Instant now) {
        var needed = fleet.machines(pool).stream()
                .filter(rental -> fleet.state(rental).usable())
                .filter(rental -> fleet.watch(rental)
                        .agent
                        .filter(agent ->
                                agent.idleSince().isEmpty() || !agent.keptBy().isEmpty())
                        .isPresent())
                .toList();
        var candidates = needed.stream()
                .filter(rental ->
                        fleet.watch(rental).agent.orElseThrow().keptBy().isEmpty())
                .filter(rental -> fleet.watch(rental)
                        .hasBeen(RentedAgent.State.ACTIVE, pool.spec().idle(), now))
                .map(Rental::id)
                .collect(Collectors.toCollection(ArrayList::new));
        // Machines take turns, because some may have instances that cannot move.
        Collections.rotate(candidates, round);
        return candidates.stream().limit(Math.max(0, needed.size() - pool.spec().min()));
    }
}
