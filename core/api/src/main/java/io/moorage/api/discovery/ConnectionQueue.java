package io.moorage.api.discovery;

import io.moorage.api.Experimental;

/**
 * The limits for connections that wait for an instance of a service. A connection beyond them is reset.
 *
 * @param waitSeconds how long one connection may wait
 * @param lengthMax how many connections to the service may wait on one agent
 */
@Experimental
public record ConnectionQueue(int waitSeconds, int lengthMax) {
    public ConnectionQueue {
        if (waitSeconds < 0 || lengthMax < 0) {
            throw new IllegalArgumentException(
                    "The limits of a connection queue must not be negative; got %d s and %d connections."
                            .formatted(waitSeconds, lengthMax));
        }
    }
}
