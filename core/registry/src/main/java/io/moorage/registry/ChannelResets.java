package io.moorage.registry;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a failed call replaces the channel to a peer. A reset fails the channel's other calls, and the next channel needs
 * a TLS handshake. If every failure caused one, a busy host would never finish a handshake. Thread-safe.
 */
final class ChannelResets {
    private final Map<String, Long> resetNanos = new HashMap<>();

    /**
     * Records a failure, and returns whether to reset the channel.
     *
     * @param graceMillis how old the channel must have been when the call began
     */
    synchronized boolean failed(String peer, long beganNanos, long nowNanos, long graceMillis) {
        var last = resetNanos.get(peer);
        if (last != null && beganNanos - last < TimeUnit.MILLISECONDS.toNanos(graceMillis)) {
            return false;
        }
        resetNanos.put(peer, nowNanos);
        return true;
    }
}
