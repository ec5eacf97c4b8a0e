package io.moorage.engines.cluster;

import io.moorage.engines.model.Component;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.state.StateTable;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** The stored evictions of revocable workers, by {@link Cluster#key}. A replacement continues its predecessor's count. */
public final class WorkerEvictions {
    private final StateTable<Count> counts;
    private final Evictions metric = new Evictions();

    /** The stored record. */
    public record Count(int evictions) {}

    WorkerEvictions(StateTable<Count> counts) {
        this.counts = counts;
    }

    public int of(Cluster cluster, String component, int index) {
        return counts.get(cluster.key(component, index)).map(Count::evictions).orElse(0);
    }

    public int total(Cluster cluster) {
        return all(cluster).values().stream().mapToInt(Count::evictions).sum();
    }

    /** Returns whether the worker's current or next task is revocable. */
    public boolean revocable(Cluster cluster, Component component, int index) {
        return component.revocable() && of(cluster, component.name(), index) < Evictions.MAX;
    }

    /** Counts the preemption of a task, if it was revocable. */
    void preempted(Turn turn, Cluster cluster, Component component, int index) {
        if (revocable(cluster, component, index)) {
            counts.put(cluster.key(component.name(), index), new Count(of(cluster, component.name(), index) + 1));
            metric.count(turn);
        }
    }

    void reset(String key) {
        counts.remove(key);
    }

    void resetExcept(Cluster cluster, Set<String> keys) {
        List.copyOf(all(cluster).keySet()).stream()
                .filter(key -> !keys.contains(key))
                .forEach(counts::remove);
    }

    private SortedMap<String, Count> all(Cluster cluster) {
        return counts.all().subMap(cluster.id() + "/", cluster.id() + "/~");
    }
}
