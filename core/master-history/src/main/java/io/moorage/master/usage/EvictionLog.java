package io.moorage.master.usage;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The recent evictions of revocable tasks, and their counts under this leader. Thread-safe. */
public final class EvictionLog {
    /** The recent evictions, and likewise the pairs of role and agent that have a counter. */
    static final int ENTRIES_MAX = 10_000;

    private static final int CAUSE_LENGTH_MAX = 300;

    private final ArrayDeque<Entry> recent = new ArrayDeque<>();
    private final LinkedHashMap<Source, Long> counts = new LinkedHashMap<>();
    private long total;

    /**
     * One eviction, at the time when this master learned of it. The cause is the message of the task's last status.
     *
     * @param lostCpuSeconds the task's requested CPUs times its run time, as far as this master has seen it
     */
    public record Entry(
            Instant at,
            TaskKey task,
            UsageKey account,
            AgentId agentId,
            String hostname,
            String cause,
            double lostCpuSeconds) {
        public Entry {
            cause = cause.substring(0, Math.min(cause.length(), CAUSE_LENGTH_MAX));
        }
    }

    /** The labels of a counter. */
    public record Source(Role role, AgentId agentId, String hostname) {}

    /** Adds an eviction. A standby does not count it, so that a sum over all masters stays correct. */
    public synchronized void add(Entry entry, boolean counted) {
        recent.add(entry);
        if (recent.size() > ENTRIES_MAX) {
            recent.remove();
        }
        if (counted) {
            total++;
            var source = new Source(new Role(entry.account().owner().role()), entry.agentId(), entry.hostname());
            counts.putLast(source, counts.getOrDefault(source, 0L) + 1);
            if (counts.size() > ENTRIES_MAX) {
                counts.pollFirstEntry();
            }
        }
    }

    /** Resets the counters when a leadership begins or ends. */
    public synchronized void resetCounts() {
        counts.clear();
        total = 0;
    }

    /** Returns the recent evictions, the oldest first. */
    public synchronized List<Entry> recent() {
        return List.copyOf(recent);
    }

    public synchronized Map<Source, Long> counts() {
        return Map.copyOf(counts);
    }

    public synchronized long total() {
        return total;
    }
}
