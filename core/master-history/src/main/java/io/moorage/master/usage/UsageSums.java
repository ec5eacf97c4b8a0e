package io.moorage.master.usage;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The usage of one period by account and by agent ID. Mutable; add periods in chronological order. */
public final class UsageSums {
    private final Map<UsageKey, Usage> workloads = new HashMap<>();
    private final Map<String, AgentUsage> agents = new HashMap<>();

    public Map<UsageKey, Usage> workloads() {
        return Collections.unmodifiableMap(workloads);
    }

    public Map<String, AgentUsage> agents() {
        return Collections.unmodifiableMap(agents);
    }

    public void add(UsageKey key, Usage usage) {
        workloads.merge(key, usage, Usage::plus);
    }

    public void add(String agentId, AgentUsage usage) {
        agents.merge(agentId, usage, AgentUsage::plus);
    }

    /** Keeps the names of the largest workloads, owners and agents, up to the limit of each, and sums the rest. */
    public void limit(int namesMax) {
        ToDoubleFunction<Usage> weight = usage -> usage.allocated().weight();
        removeSmallest(workloads, key -> !key.kind().isEmpty(), namesMax, weight)
                .forEach((key, usage) -> add(UsageKey.others(key.owner()), usage));
        removeSmallest(workloads, key -> key.kind().isEmpty(), namesMax, weight)
                .values()
                .forEach(usage -> add(UsageKey.others(UsageOwner.OTHERS), usage));
        removeSmallest(agents, id -> true, namesMax, agent -> agent.capacity().weight())
                .values()
                .forEach(usage -> add(UsageKey.OTHERS, usage));
    }

    private static <K, V> Map<K, V> removeSmallest(
            Map<K, V> rows, Predicate<K> among, int kept, ToDoubleFunction<V> weight) {
        if (rows.size() <= kept) {
            return Map.of();
        }
        var removed = rows.entrySet().stream()
                .filter(row -> among.test(row.getKey()))
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparingDouble(weight).reversed()))
                .skip(kept)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        rows.keySet().removeAll(removed.keySet());
        return removed;
    }
}
