package io.moorage.master.mesos.operator;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.function.Consumer;

/** Limits the memory of the first events that subscribers have yet to read. Each connection buffers its own copy. Not thread-safe. */
final class UnreadStates<S> {
    static final Duration TIME_TO_READ = Duration.ofSeconds(10);

    private final long bytesMax;
    private final Consumer<S> disconnect;
    private final LinkedHashMap<S, Unread> unread = new LinkedHashMap<>();
    private long bytes;

    private record Unread(long size, long sinceNanos) {}

    UnreadStates(long bytesMax, Consumer<S> disconnect) {
        this.bytesMax = bytesMax;
        this.disconnect = disconnect;
    }

    /** Returns whether there is room, after disconnecting subscribers that have had time to read. The event that crosses the limit fits. */
    boolean makeRoom(long nowNanos) {
        while (bytes > bytesMax) {
            var oldest = unread.firstEntry();
            if (nowNanos - oldest.getValue().sinceNanos() < TIME_TO_READ.toNanos()) {
                return false;
            }
            remove(oldest.getKey());
            disconnect.accept(oldest.getKey());
        }
        return true;
    }

    /** Counts the event if there is room for it, and returns whether there was. */
    boolean add(S subscriber, long size, long nowNanos) {
        if (!makeRoom(nowNanos)) {
            return false;
        }
        unread.put(subscriber, new Unread(size, nowNanos));
        bytes += size;
        return true;
    }

    void remove(S subscriber) {
        var removed = unread.remove(subscriber);
        if (removed != null) {
            bytes -= removed.size();
        }
    }
}
