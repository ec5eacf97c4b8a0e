package io.moorage.engine.sharing;

import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Shortage;
import io.moorage.engine.sharing.status.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * The last stage of a pass that a node pool has requested. It serves what the plan has left as if all delays had passed. Only new
 * machines can serve the rest.
 */
final class ShortageForecast {
    private final ClusterSnapshot cluster;
    private final Plan plan;
    private final RoomPlanner room;

    ShortageForecast(ClusterSnapshot cluster, Plan plan, RoomPlanner room) {
        this.cluster = cluster;
        this.plan = plan;
        this.room = room;
    }

    /** Takes all waiting work in the order in which it is served. */
    List<Shortage> run(List<Work> queue, List<MachineTemplate> templates) {
        queue.stream().filter(work -> work.units > 0 && work.known()).forEach(this::serve);
        var unserved = queue.stream().filter(work -> work.units > 0).toList();
        if (unserved.isEmpty()) {
            return List.of();
        }
        var needs = new MachineNeeds(cluster, templates);
        var shortages = new ArrayList<Shortage>();
        for (var work : unserved) {
            if (shortages.size() < CapacitySurvey.SHORTAGES_MAX) {
                moveHeld(work, Vectors::plus);
                needs.options(work).ifPresent(options -> shortages.add(shortage(work.waiting, options)));
            }
        }
        return shortages;
    }

    private void serve(Work work) {
        int before = work.units;
        moveHeld(work, Vectors::plus);
        // A framework that declines an agent which fits would decline new machines too.
        work.retriesDeclined = true;
        cluster.assign(work, cluster.placeNow(work, work.units));
        if (work.units > 0 && room.enabled()) {
            work.retriesDeclined = false;
            room.assumeRoom(work);
            work.retriesDeclined = true;
        }
        if (work.units == before) {
            moveHeld(work, Vectors::minus);
        } else {
            work.held.clear();
        }
    }

    /** Adds what is held for the work to the free resources, or subtracts it again. */
    private static void moveHeld(Work work, BinaryOperator<long[]> operation) {
        work.held.forEach((space, amounts) -> space.free = operation.apply(space.free, amounts));
    }

    private Shortage shortage(Waiting waiting, List<Shortage.Option> options) {
        var demand = waiting.demand;
        return new Shortage(
                waiting.key.frameworkId(),
                demand.id(),
                demand.role(),
                Times.earlier(demand.since(), cluster.now),
                Optional.ofNullable(plan.remedies.get(waiting.key)).flatMap(Remedy::expectedStart),
                demand.together(),
                options);
    }
}
