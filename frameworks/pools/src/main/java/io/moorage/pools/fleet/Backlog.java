package io.moorage.pools.fleet;

import io.moorage.api.machine.Shortage;
import io.moorage.pools.growth.DemandKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The size of a demand's shortage, and when its wait began or one of its tasks last started. */
record Backlog(long tasks, Instant since) {
    static Map<DemandKey, Backlog> of(List<Shortage> shortages) {
        return shortages.stream().collect(Collectors.toMap(DemandKey::of, Backlog::of, (one, other) -> one));
    }

    private static Backlog of(Shortage shortage) {
        return new Backlog(
                shortage.options().stream()
                        .flatMap(option -> option.tasks().stream())
                        .mapToLong(Shortage.Tasks::count)
                        .sum(),
                shortage.since());
    }

    /** Returns whether the demand has since started a task, found room for one, or ended. */
    boolean progressed(DemandKey demand, Map<DemandKey, Backlog> current) {
        var now = current.get(demand);
        return now == null || now.tasks < tasks || !now.since.equals(since);
    }
}
