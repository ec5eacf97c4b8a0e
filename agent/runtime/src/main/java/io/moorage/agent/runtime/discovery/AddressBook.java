package io.moorage.agent.runtime.discovery;

import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceHostName;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The services' addresses as last received from a leader. They stay while no leader is connected. Thread-safe. */
public final class AddressBook {

    private final List<Consumer<Set<String>>> listeners = new CopyOnWriteArrayList<>();
    private volatile Optional<Map<String, ServiceAddresses>> services = Optional.empty();
    private volatile boolean protectedPorts;
    private volatile boolean names;
    private volatile String region = "";

    /** Sets the region of this agent's fault domain. Call it before the first list of services. */
    public void locate(String own) {
        region = own;
    }

    /** Returns this agent's region, which is empty if it has no fault domain. */
    public String region() {
        return region;
    }

    /** Notes that this agent's tasks can reach services by name. */
    public void enableNames() {
        names = true;
    }

    /** Returns whether the agents' firewalls protect the ports of services. */
    public boolean protectedPorts() {
        return protectedPorts;
    }

    public synchronized void protect(boolean enabled) {
        boolean changed = enabled != protectedPorts;
        protectedPorts = enabled;
        if (changed && services.isPresent()) {
            listeners.forEach(listener -> listener.accept(Set.of()));
        }
    }

    /** Returns all services by name, or empty until a leader has sent the complete list. */
    public Optional<Map<String, ServiceAddresses>> services() {
        return services;
    }

    /** Returns the service that a name means to tasks of the role, if they may see it. */
    public Optional<ServiceAddresses> find(String name, Role reader) {
        return services.flatMap(all -> ServiceAddresses.resolve(name, reader, id -> Optional.ofNullable(all.get(id))));
    }

    /**
     * Returns a service as templates show it. Where names work, a port with a queue has the service's name as its only
     * address. Its connections are then counted, and a file does not change when the service scales, sleeps or wakes.
     */
    public Optional<ServiceAddresses> findForTemplate(String name, Role reader) {
        return find(name, reader)
                .map(service -> ServiceHostName.of(name)
                        .filter(host -> names)
                        .map(host -> service.withPorts(service.ports().stream()
                                .map(port -> byName(port, host))
                                .toList()))
                        .orElse(service));
    }

    private static ServiceAddresses.Port byName(ServiceAddresses.Port port, String host) {
        return port.queue().isEmpty() || port.stablePorts().isEmpty()
                ? port
                : port.withAddresses(List.of(
                        new ServiceAddresses.Address(host, port.stablePorts().getFirst())));
    }

    /**
     * Adds a listener for the names of added, changed and removed services, and for the original IDs of such copies. It is
     * also called for the first complete list, even an empty one, and must not block.
     */
    public void listen(Consumer<Set<String>> listener) {
        listeners.add(listener);
    }

    /** Replaces all services. */
    public synchronized void replace(Collection<ServiceAddresses> all) {
        update(all, services.orElse(Map.of()).keySet());
    }

    /** Applies a change. Ignored before the first complete list. */
    public synchronized void change(Collection<ServiceAddresses> changed, Collection<String> removed) {
        if (services.isPresent()) {
            update(changed, removed);
        }
    }

    private void update(Collection<ServiceAddresses> changed, Collection<String> removed) {
        boolean first = services.isEmpty();
        var before = services.orElse(Map.of());
        var next = new HashMap<>(before);
        var names = new HashSet<>(removed);
        removed.forEach(next::remove);
        for (var service : changed) {
            next.put(service.name(), service);
            names.add(service.name());
        }
        names.removeIf(name -> Objects.equals(before.get(name), next.get(name)));
        for (var name : List.copyOf(names)) {
            Stream.of(before, next)
                    .flatMap(all -> Stream.ofNullable(all.get(name)))
                    .forEach(service -> service.originalId().ifPresent(names::add));
        }
        services = Optional.of(Collections.unmodifiableMap(next));
        if (first || !names.isEmpty()) {
            listeners.forEach(listener -> listener.accept(Set.copyOf(names)));
        }
    }
}
