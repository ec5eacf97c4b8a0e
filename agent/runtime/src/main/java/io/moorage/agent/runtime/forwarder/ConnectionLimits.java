package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Caller;
import java.util.HashMap;
import java.util.Map;

/** Counts open connections, so that they fit the heap and one caller cannot take them all. Thread-safe. */
final class ConnectionLimits {
    private final int totalMax;
    private final int perCallerMax;
    private final Map<Caller, Integer> open = new HashMap<>();
    private int total;

    ConnectionLimits(int totalMax, int perCallerMax) {
        this.totalMax = totalMax;
        this.perCallerMax = perCallerMax;
    }

    synchronized boolean acquire(Caller caller) {
        if (total >= totalMax || open.getOrDefault(caller, 0) >= perCallerMax) {
            return false;
        }
        total++;
        open.merge(caller, 1, Integer::sum);
        return true;
    }

    synchronized void release(Caller caller) {
        total--;
        open.computeIfPresent(caller, (key, count) -> count == 1 ? null : count - 1);
    }
}
