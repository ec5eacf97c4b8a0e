package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.forwarder.ForwarderProcess;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the agent follow the services that tasks connect to. The forwarder remembers them, so a restarted agent learns them again. */
final class UsageFollower {
    private static final Logger LOG = LoggerFactory.getLogger(UsageFollower.class);

    private final ForwarderProcess forwarder;
    private final NameState state;
    private final AddressBook book;
    private Optional<Thread> thread = Optional.empty();

    private Set<String> used = Set.of();
    private boolean everything;

    UsageFollower(ForwarderProcess forwarder, NameState state, AddressBook book) {
        this.forwarder = forwarder;
        this.state = state;
        this.book = book;
    }

    /** Call it after each update of the forwarder, because a virtual address may have a new service. */
    synchronized void update(boolean running) {
        // For PreviousRelease: its forwarder outlives the upgrade and reports nothing, so all its routes count as used.
        everything = running && !forwarder.reportsUse();
        if (!running) {
            used = Set.of();
        } else if (!everything && thread.filter(Thread::isAlive).isEmpty()) {
            thread = Optional.of(
                    Thread.ofPlatform().daemon().name("used-services").start(this::read));
        }
        need();
    }

    synchronized void stop() {
        thread.ifPresent(Thread::interrupt);
    }

    private void read() {
        try {
            while (true) {
                received(forwarder.awaitUsed());
            }
        } catch (IOException e) {
            LOG.debug("The forwarder no longer reports the services in use: {}", e.toString());
        }
    }

    private synchronized void received(Set<String> addresses) {
        used = addresses;
        need();
    }

    private void need() {
        var services = state.servicesByAddress();
        book.need(
                this,
                (everything ? services.keySet() : used)
                        .stream()
                                .flatMap(address -> Stream.ofNullable(services.get(address)))
                                .collect(Collectors.toSet()));
    }
}
