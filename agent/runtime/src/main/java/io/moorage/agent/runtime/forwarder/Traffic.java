package io.moorage.agent.runtime.forwarder;

import java.time.Duration;
import java.util.Optional;

/** What one connection has carried, from which the forwarder infers whether a request is in progress. Thread-safe. */
final class Traffic {
    /** A pooled connection is idle once its last response is this old. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private volatile Optional<ForwardingTable.Endpoint> instance = Optional.empty();
    private volatile long atNanos = System.nanoTime();
    private volatile boolean awaitsResponse;

    void connecting(ForwardingTable.Endpoint chosen) {
        atNanos = System.nanoTime();
        instance = Optional.of(chosen);
    }

    void received(boolean fromClient) {
        atNanos = System.nanoTime();
        awaitsResponse = fromClient;
    }

    boolean awaitsResponse() {
        return awaitsResponse;
    }

    Optional<ForwardingTable.Endpoint> busyInstance() {
        return instance.filter(any -> awaitsResponse || System.nanoTime() - atNanos < QUIET.toNanos());
    }
}
