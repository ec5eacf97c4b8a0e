package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.forwarder.ConnectionCount;
import io.moorage.agent.runtime.forwarder.ForwarderProcess;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.scheduler.SchedulerEvent.ConnectionsCounted;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes on the forwarder's counts of connections. The forwarder repeats them, so a new leader needs nothing more. */
final class ConnectionReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionReporter.class);

    private final ForwarderProcess forwarder;
    private volatile Consumer<List<ServiceConnections>> receiver = counts -> {};
    private Optional<Thread> thread = Optional.empty();

    ConnectionReporter(ForwarderProcess forwarder) {
        this.forwarder = forwarder;
    }

    void reportTo(Consumer<List<ServiceConnections>> next) {
        receiver = next;
    }

    /** Starts to read the counts, unless that is in progress. Reading ends when the forwarder exits. */
    synchronized void start() {
        if (thread.filter(Thread::isAlive).isEmpty()) {
            thread = Optional.of(
                    Thread.ofPlatform().daemon().name("connection-counts").start(this::read));
        }
    }

    synchronized void stop() {
        thread.ifPresent(Thread::interrupt);
    }

    private void read() {
        try {
            while (true) {
                var counts = forwarder.awaitCounts().stream()
                        .map(ConnectionReporter::convert)
                        .toList();
                for (int from = 0; from < counts.size(); from += ConnectionsCounted.SERVICES_MAX) {
                    receiver.accept(
                            counts.subList(from, Math.min(counts.size(), from + ConnectionsCounted.SERVICES_MAX)));
                }
            }
        } catch (IOException e) {
            LOG.debug("The forwarder no longer reports connections: {}", e.toString());
        }
    }

    private static ServiceConnections convert(ConnectionCount count) {
        var inUse = count.inUse().stream().map(instance -> new Address(instance.host(), instance.port()));
        return new ServiceConnections(
                count.service(), count.open(), count.waiting(), count.peak(), count.opened(), inUse.toList());
    }
}
