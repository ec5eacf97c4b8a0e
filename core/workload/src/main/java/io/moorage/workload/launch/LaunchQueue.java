package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.workload.offer.Launchable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A queue of pending launches, with a count and an earliest launch time per key. The caller is responsible for limiting
 * the number of keys.
 *
 * @param <K> the key of a workload; its ordering must be consistent with {@code equals}
 */
@Experimental
public final class LaunchQueue<K> {
    private final Map<K, Entry<K>> entries = new HashMap<>();
    private final Alarms<K> later = new Alarms<>();
    private final TreeSet<Entry<K>> ready;
    private final Map<Role, Integer> readyInRole = new HashMap<>();
    private final Function<? super K, Role> roleOf;
    private Set<Role> grown = new HashSet<>();

    private record Entry<K>(K key, Role role, int count, boolean highPriority) {}

    /**
     * Creates an empty queue.
     *
     * @param order the order of ready keys with the same priority
     * @param roleOf returns the role in which a key is launched; called whenever the key is set
     */
    public LaunchQueue(Comparator<? super K> order, Function<? super K, Role> roleOf) {
        this.roleOf = roleOf;
        ready = new TreeSet<>((a, b) -> a.highPriority == b.highPriority
                ? order.compare(a.key, b.key)
                : Boolean.compare(b.highPriority, a.highPriority));
    }

    /**
     * Replaces the pending launches of a key.
     *
     * @param count the number of launches; 0 removes the key
     * @param notBefore the earliest time of the first launch
     * @param highPriority whether the key precedes keys of normal priority
     */
    public void set(K key, int count, Instant notBefore, boolean highPriority, Instant now) {
        if (count <= 0) {
            remove(key);
            return;
        }
        var entry = new Entry<>(key, roleOf.apply(key), count, highPriority);
        var before = entries.put(key, entry);
        boolean wasReady = before != null && unready(before);
        if (notBefore.isAfter(now)) {
            later.set(key, Optional.of(notBefore));
        } else {
            later.set(key, Optional.empty());
            ready(entry);
            if (!wasReady || before.count < count || !before.role.equals(entry.role)) {
                grown.add(entry.role);
            }
        }
    }

    public void remove(K key) {
        var entry = entries.remove(key);
        if (entry != null) {
            later.set(key, Optional.empty());
            unready(entry);
        }
    }

    private boolean ready(Entry<K> entry) {
        boolean added = ready.add(entry);
        if (added) {
            readyInRole.merge(entry.role, 1, Integer::sum);
        }
        return added;
    }

    private boolean unready(Entry<K> entry) {
        boolean removed = ready.remove(entry);
        if (removed) {
            readyInRole.merge(entry.role, -1, (all, less) -> all == 1 ? null : all + less);
        }
        return removed;
    }

    /** Marks keys whose launch time has arrived as ready. Call this before querying ready keys. */
    public void ripen(Instant now) {
        for (var key = later.due(now); key.isPresent(); key = later.due(now)) {
            later.set(key.get(), Optional.empty());
            var entry = entries.get(key.get());
            if (entry != null && ready(entry)) {
                grown.add(entry.role);
            }
        }
    }

    /** Returns a copy of the ready entries, in launch order. */
    public List<Launchable<K>> ready() {
        var launchable = new ArrayList<Launchable<K>>(ready.size());
        ready.forEach(entry -> launchable.add(new Launchable<>(entry.key, entry.count)));
        return launchable;
    }

    /** Returns the ready keys in launch order, without copying them. The queue must not change meanwhile. */
    public Stream<K> readyKeys() {
        return ready.stream().map(Entry::key);
    }

    public boolean nobodyReady() {
        return ready.isEmpty();
    }

    /** Returns an unordered copy of the pending count per key, including keys that are not ready. */
    public Map<K, Integer> counts() {
        var counts = new HashMap<K, Integer>();
        entries.forEach((key, entry) -> counts.put(key, entry.count));
        return counts;
    }

    public int count(K key) {
        var entry = entries.get(key);
        return entry == null ? 0 : entry.count;
    }

    /** Returns the roles that have ready entries. */
    public Set<Role> readyRoles() {
        return Collections.unmodifiableSet(readyInRole.keySet());
    }

    /** Returns the roles that have gained ready launches since the previous call. */
    public Set<Role> takeGrown() {
        if (grown.isEmpty()) {
            return Set.of();
        }
        var taken = grown;
        grown = new HashSet<>();
        return taken;
    }

    /** Returns the time at which the next delayed entry becomes ready. */
    public Optional<Instant> nextReady() {
        return later.first();
    }
}
