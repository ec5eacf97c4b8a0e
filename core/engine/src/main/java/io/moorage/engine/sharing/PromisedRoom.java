package io.moorage.engine.sharing;

import io.moorage.engine.sharing.status.DemandKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Hides the room that the last pass made for each demand until that demand is served, so that an earlier one cannot take it. */
final class PromisedRoom {
    private final Map<DemandKey, List<Runnable>> releases = new HashMap<>();

    PromisedRoom(ClusterSnapshot cluster, Withholding withholding, List<Waiting> promised) {
        if (promised.size() < 2) {
            return;
        }
        promised.forEach(waiting -> releases.put(waiting.key, new ArrayList<>()));
        var spaces = cluster.spaces.stream().collect(Collectors.toMap(space -> space.agent.id(), space -> space));
        withholding.planned().forEach(hold -> {
            var own = releases.get(new DemandKey(hold.frameworkId(), hold.workload()));
            var space = spaces.get(hold.agentId());
            if (own != null && space != null) {
                var amounts = cluster.axes.plain(hold.resources());
                var soon = Vectors.min(space.soon, amounts);
                var free = space.assign(amounts);
                own.add(() -> {
                    space.soon = Vectors.plus(space.soon, soon);
                    space.free = Vectors.plus(space.free, free);
                });
            }
        });
    }

    void release(Waiting waiting) {
        releases.getOrDefault(waiting.key, List.of()).forEach(Runnable::run);
    }
}
