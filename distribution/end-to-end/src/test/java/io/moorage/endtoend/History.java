package io.moorage.endtoend;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** Collects events from several threads, and provides their clock. */
final class History {
    private final long origin = System.nanoTime();
    private final Queue<HistoryEvent> events = new ConcurrentLinkedQueue<>();

    /** Returns the milliseconds since the test began. */
    long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - origin);
    }

    void add(HistoryEvent event) {
        events.add(event);
    }

    List<HistoryEvent> events() {
        return List.copyOf(events);
    }
}
