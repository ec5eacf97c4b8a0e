package io.moorage.grid.hazelcast;

import io.moorage.engine.registry.PauseBackoff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when a member has sent no heartbeat for too long. Unlike Hazelcast's own timeout, it ignores pauses of this
 * process, and grows after late heartbeats and after a member joins: that member has a cold JVM, or was dropped needlessly. Thread-safe.
 */
final class HeartbeatTimeout {
    static final long CHECK_MILLIS = 250;
    static final long INTERVAL_MILLIS = 1_000;
    static final long TIMEOUT_MILLIS = 7_000;

    private final LongSupplier nanoTime;
    private final PauseBackoff backoff;
    private final Map<String, Silence> members = new HashMap<>();
    private long checkedMillis;

    private record Silence(long lastHeartbeat, long millis) {}

    HeartbeatTimeout(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        backoff = new PauseBackoff(nanoTime);
        checkedMillis = nowMillis();
    }

    /**
     * Returns the members that have just timed out. Must be called every {@link #CHECK_MILLIS}.
     *
     * @param heartbeats for each other member, a value that changes with every heartbeat
     */
    synchronized List<String> expired(Map<String, Long> heartbeats) {
        long now = nowMillis();
        long elapsed = now - checkedMillis;
        checkedMillis = now;
        if (!members.isEmpty()) {
            backoff.observe(elapsed - CHECK_MILLIS);
        }
        members.keySet().retainAll(heartbeats.keySet());
        var expired = new ArrayList<String>();
        heartbeats.forEach((member, heartbeat) -> {
            long silence = silence(member, heartbeat, Math.min(elapsed, 2 * CHECK_MILLIS));
            if (silence >= TIMEOUT_MILLIS + extensionMillis()) {
                expired.add(member);
                silence = 0;
            }
            members.put(member, new Silence(heartbeat, silence));
        });
        return expired;
    }

    private long silence(String member, long heartbeat, long elapsedMillis) {
        var before = members.get(member);
        if (before != null && before.lastHeartbeat() == heartbeat) {
            return before.millis() + elapsedMillis;
        }
        backoff.observe(before == null ? PauseBackoff.MILLIS_MAX : before.millis() - INTERVAL_MILLIS);
        return 0;
    }

    synchronized long extensionMillis() {
        return backoff.extensionMillis();
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    }
}
