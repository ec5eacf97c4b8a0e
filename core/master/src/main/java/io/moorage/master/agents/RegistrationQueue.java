package io.moorage.master.agents;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Lets a few agents register at a time. A registration lists all tasks of an agent and goes before other work in the loop, so after
 * a failover thousands of them would fill the heap and keep every request waiting. Thread-safe.
 */
final class RegistrationQueue {
    private final int placesMax;
    private final Set<Long> registering = new HashSet<>();
    private final SequencedMap<Long, Runnable> waiting = new LinkedHashMap<>();

    RegistrationQueue(int placesMax) {
        this.placesMax = placesMax;
    }

    /** Runs {@code begin}, which must not block, once it is the session's turn. */
    synchronized void enter(long session, Runnable begin) {
        waiting.put(session, begin);
        fill();
    }

    /** Gives up a session's place, if it has one or waits for one. */
    synchronized void leave(long session) {
        waiting.remove(session);
        registering.remove(session);
        fill();
    }

    private void fill() {
        while (registering.size() < placesMax && !waiting.isEmpty()) {
            var next = waiting.pollFirstEntry();
            registering.add(next.getKey());
            next.getValue().run();
        }
    }
}
