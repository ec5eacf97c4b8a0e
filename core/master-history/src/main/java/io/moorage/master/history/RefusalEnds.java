package io.moorage.master.history;

import io.moorage.api.Role;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * When what a framework refused may be offered to it again, by role: how many refusals end at each time. As in Mesos one of an agent
 * that has gone counts until it ends. The loop writes, anyone reads.
 */
final class RefusalEnds {
    /** Times of one role; who refuses for a year, again and again, has the latest ones counted together. */
    static final int TIMES_MAX = 1_000;

    private final Map<Role, NavigableMap<Instant, Integer>> byRole = new HashMap<>();

    synchronized void add(Role role, Instant until, Instant now) {
        var ends = byRole.computeIfAbsent(role, unknown -> new TreeMap<>());
        ends.headMap(now, true).clear();
        if (ends.size() >= TIMES_MAX && !ends.containsKey(until)) {
            var later = ends.ceilingKey(until);
            ends.merge(later == null ? ends.lastKey() : later, 1, Integer::sum);
        } else {
            ends.merge(until, 1, Integer::sum);
        }
    }

    /** The framework wants to be asked again. */
    synchronized void clear() {
        byRole.clear();
    }

    synchronized void clear(Set<Role> roles) {
        byRole.keySet().removeAll(roles);
    }

    /** It is in no other role any more. */
    synchronized void retain(Set<Role> roles) {
        byRole.keySet().retainAll(roles);
    }

    synchronized int after(Role role, Instant now) {
        var ends = byRole.get(role);
        return ends == null
                ? 0
                : ends.tailMap(now, false).values().stream()
                        .mapToInt(Integer::intValue)
                        .sum();
    }
}
