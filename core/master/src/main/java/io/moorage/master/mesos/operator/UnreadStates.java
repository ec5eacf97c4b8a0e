package io.moorage.master.mesos.operator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Limits the memory of the first events that subscribers have yet to read. Each connection buffers its own copy. Thread-safe. */
final class UnreadStates<S> {
    private final long bytesMax;
    private final LinkedHashMap<S, Long> sizes = new LinkedHashMap<>();
    private long bytes;

    UnreadStates(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Adds an event, and returns the subscribers to disconnect for it: those that have waited longest. Its own size does not count. */
    synchronized List<S> add(S subscriber, long size) {
        var slowest = new ArrayList<S>();
        while (bytes > bytesMax) {
            var oldest = sizes.firstEntry().getKey();
            remove(oldest);
            slowest.add(oldest);
        }
        sizes.put(subscriber, size);
        bytes += size;
        return slowest;
    }

    synchronized void remove(S subscriber) {
        bytes -= sizes.getOrDefault(subscriber, 0L);
        sizes.remove(subscriber);
    }
}
