package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A time-ordered set of deadlines, at most one per key. The caller is responsible for limiting the number of keys. */
@Experimental(since = "0.1")
public final class Alarms<K> {
    private final Map<K, Moment<K>> moments = new HashMap<>();
    private final TreeMap<Instant, Moment<K>> inOrder = new TreeMap<>();

    /** One object for all keys of a time, for there may be a million. */
    private record Moment<K>(Instant at, Set<K> keys) {}

    /** Replaces the key's deadline, or removes it if {@code at} is empty. */
    public void set(K key, Optional<Instant> at) {
        var before = moments.remove(key);
        if (before != null) {
            before.keys.remove(key);
            if (before.keys.isEmpty()) {
                inOrder.remove(before.at);
            }
        }
        at.map(time -> inOrder.computeIfAbsent(time, absent -> new Moment<>(time, new LinkedHashSet<>())))
                .ifPresent(moment -> {
                    moment.keys.add(key);
                    moments.put(key, moment);
                });
    }

    /** Returns the key with the earliest expired deadline, if any. The key stays due until its deadline is replaced. */
    public Optional<K> due(Instant now) {
        return first().filter(time -> !time.isAfter(now))
                .map(time -> inOrder.firstEntry().getValue().keys.iterator().next());
    }

    public Optional<Instant> first() {
        return inOrder.isEmpty() ? Optional.empty() : Optional.of(inOrder.firstKey());
    }
}
