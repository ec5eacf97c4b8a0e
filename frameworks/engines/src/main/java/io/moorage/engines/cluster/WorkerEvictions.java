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

    /**
     * The stored record.
     *
     * @param fallback whether the current task is revocable despite its evictions, for lack of regular resources
     */
    public record Count(int evictions, boolean fallback) {}

    WorkerEvictions(StateTable<Count> counts) {
        this.counts = counts;
    }

    public int of(Cluster cluster, String component, int index) {
        return of(cluster.key(component, index));
    }

    public int total(Cluster cluster) {
        return all(cluster).values().stream().mapToInt(Count::evictions).sum();
    }

    /** Returns whether the worker's current or next task is revocable. */
    public boolean revocable(Cluster cluster, Component component, int index) {
        var count = counts.get(cluster.key(component.name(), index)).orElse(new Count(0, false));
        return component.revocable() && (count.evictions() < Evictions.MAX || count.fallback());
    }

    /** Returns the evictions of the worker with this key. */
    int of(String key) {
        return counts.get(key).map(Count::evictions).orElse(0);
    }

    /** Records whether a worker now has a revocable task. */
    void running(String key, boolean revocable) {
        if (of(key) >= Evictions.MAX) {
            counts.put(key, new Count(of(key), revocable));
        }
    }

    /** Counts the preemption of a task, if it was revocable. */
    void preempted(Turn turn, Cluster cluster, Component component, Instance task) {
        var key = cluster.key(component.name(), task.launch().index());
        if (revocable(cluster, component, task.launch().index())) {
            if (Evictions.counts(task.since(), turn.now())) {
                counts.put(key, new Count(of(key) + 1, false));
            }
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
        var prefix = Cluster.keyPrefix(cluster.id());
        return counts.all().subMap(prefix, prefix + "~");
    }
}
