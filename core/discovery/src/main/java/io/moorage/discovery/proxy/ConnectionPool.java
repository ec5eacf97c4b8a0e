package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The idle HTTP connections to instances, the most recently used last. Confined to the event loop. */
final class ConnectionPool {
    /** Below the idle timeout of common servers, so that they do not close a connection as a request is sent. */
    private static final long IDLE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Connector connector;
    private final Map<Service.Backend, Deque<Idle>> idle = new HashMap<>();

    private record Idle(InstanceSide connection, long sinceNanos) {}

    ConnectionPool(EventLoop loop, Connector connector) {
        this.connector = connector;
        var unused = loop.scheduleWithFixedDelay(
                this::expire, Listener.TICK_MILLIS, Listener.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    Optional<InstanceSide> take(Service.Backend backend) {
        var waiting = idle.get(backend);
        while (waiting != null && !waiting.isEmpty()) {
            var connection = waiting.removeLast().connection();
            if (connection.isActive()) {
                return Optional.of(connection);
            }
            connection.close();
        }
        return Optional.empty();
    }

    /** Opens a connection. It replaces an idle one, so that requests which reuse none do not fill the pool. */
    void open(Service.Backend backend, Consumer<InstanceSide> connected, Consumer<String> failed) {
        take(backend).ifPresent(InstanceSide::close);
        Consumer<InstanceSide> returned = free -> put(backend, free);
        connector.connect(
                backend,
                channel -> connected.accept(
                        backend.http2()
                                ? new Http2InstanceConnection(channel, returned).install()
                                : new InstanceConnection(channel, returned).install()),
                failed);
    }

    private void put(Service.Backend backend, InstanceSide connection) {
        idle.computeIfAbsent(backend, key -> new ArrayDeque<>()).addLast(new Idle(connection, System.nanoTime()));
    }

    private void expire() {
        long now = System.nanoTime();
        idle.values().removeIf(waiting -> {
            while (!waiting.isEmpty() && now - waiting.getFirst().sinceNanos() > IDLE_NANOS) {
                waiting.removeFirst().connection().close();
            }
            return waiting.isEmpty();
        });
    }
}
