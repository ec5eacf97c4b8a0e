package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A time-ordered set of deadlines, at most one per key. The caller is responsible for limiting the number of keys. */
@Experimental
public final class Alarms<K> {
    private final Map<K, Link<K>> links = new HashMap<>();
    private final TreeMap<Instant, Moment<K>> inOrder = new TreeMap<>();

    /** A member of the ring of keys that have the same time. A linked set would need twice the heap, for up to a million keys. */
    private static class Link<K> {
        final @Nullable K key;
        Link<K> previous = this;
        Link<K> next = this;

        Link(@Nullable K key) {
            this.key = key;
        }
    }

    /** The start of a ring, which has no key. The keys follow it in the order in which they were set. */
    private static final class Moment<K> extends Link<K> {
        final Instant at;

        Moment(Instant at) {
            super(null);
            this.at = at;
        }
    }

    /** Replaces the key's deadline, or removes it if {@code at} is empty. */
    public void set(K key, Optional<Instant> at) {
        var before = links.remove(key);
        if (before != null) {
            before.previous.next = before.next;
            before.next.previous = before.previous;
            if (before.next.equals(before.previous) && before.next instanceof Moment<K> emptied) {
                inOrder.remove(emptied.at);
            }
        }
        if (at.isPresent()) {
            var moment = inOrder.computeIfAbsent(at.get(), Moment::new);
            var link = new Link<>(key);
            link.previous = moment.previous;
            link.next = moment;
            moment.previous.next = link;
            moment.previous = link;
            links.put(key, link);
        }
    }

    /** Returns the key with the earliest expired deadline, if any. The key stays due until its deadline is replaced. */
    public Optional<K> due(Instant now) {
        return first().filter(time -> !time.isAfter(now))
                .map(time -> inOrder.firstEntry().getValue().next.key);
    }

    public Optional<Instant> first() {
        return inOrder.isEmpty() ? Optional.empty() : Optional.of(inOrder.firstKey());
    }
}
