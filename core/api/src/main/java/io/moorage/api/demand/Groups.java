package io.moorage.api.demand;

import io.moorage.api.Internal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The number of a workload's tasks for each value of one attribute. */
@Internal
public final class Groups {
    private final Map<String, Integer> sizes = new HashMap<>();
    private final Set<String> offered;
    private final int wanted;

    public Groups(Set<String> offered, int wanted) {
        this.offered = offered;
        this.wanted = wanted;
    }

    public void add(String value) {
        sizes.merge(value, 1, Integer::sum);
    }

    public int size(String value) {
        return sizes.getOrDefault(value, 0);
    }

    /** Returns the values that have tasks, sorted. */
    public List<String> values() {
        return sizes.keySet().stream().sorted().toList();
    }

    public int tasks() {
        return sizes.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Returns whether GROUP_BY allows another task with this value. With a number of groups, each gets an equal share of
     * the wanted tasks. Without one, only a smallest group may grow.
     */
    public boolean mayGrow(String value, Optional<Integer> count) {
        int size = size(value);
        if (count.isEmpty()) {
            return offered.stream().allMatch(other -> size <= size(other))
                    && sizes.values().stream().allMatch(other -> size <= other);
        }
        int groups = count.get();
        if (size == 0) {
            return sizes.size() < groups;
        }
        int share = wanted / groups;
        long larger = sizes.values().stream().filter(other -> other > share).count();
        return size < share || (size == share && larger < wanted % groups);
    }
}
