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
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services' addresses as last received from a leader. They stay while no leader is connected. A large service is
 * {@linkplain #partial partial} unless something on this agent {@linkplain #need needs} it. Thread-safe.
 */
public final class AddressBook {

    private final List<Consumer<Set<String>>> listeners = new CopyOnWriteArrayList<>();
    private volatile Optional<Map<String, ServiceAddresses>> services = Optional.empty();
    private volatile Set<String> partial = Set.of();
    private volatile CountDownLatch nextChange = new CountDownLatch(1);

    /** Its lock guards {@link #onNeeds}, and is never taken under that of the book, which the link holds. */
    private final Map<Object, Set<String>> needs = new HashMap<>();

    private Consumer<Set<String>> onNeeds = all -> {};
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

    /** Returns the names of the services of which the book has only a few addresses. */
    public Set<String> partial() {
        return partial;
    }

    /** Sets the consumer of all needed names, which must not block. */
    public void sendNeedsTo(Consumer<Set<String>> consumer) {
        synchronized (needs) {
            onNeeds = consumer;
            reportNeeds();
        }
    }

    /** Sets the services of which a user of the book needs all addresses. Listeners must not call it. */
    public void need(Object user, Set<String> ids) {
        synchronized (needs) {
            var before = ids.isEmpty() ? needs.remove(user) : needs.put(user, Set.copyOf(ids));
            if (ids.equals(before == null ? Set.of() : before)) {
                return;
            }
            reportNeeds();
        }
        wake();
    }

    private void reportNeeds() {
        onNeeds.accept(needs.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
    }

    /** Returns an unchanging book with only these services, unless one of them is partial. */
    public synchronized Optional<AddressBook> excerpt(Set<String> ids) {
        return services.filter(all -> ids.stream().noneMatch(partial::contains)).map(all -> {
            var excerpt = new AddressBook();
            excerpt.names = names;
            excerpt.replace(
                    ids.stream().flatMap(id -> Stream.ofNullable(all.get(id))).toList());
            return excerpt;
        });
    }

    /** Needs these services, and waits for their {@link #excerpt}. The wait is interrupted when the user needs nothing. */
    public AddressBook awaitExcerpt(Object user, Set<String> ids) throws InterruptedException {
        need(user, ids);
        while (true) {
            var latch = nextChange;
            var excerpt = excerpt(ids);
            if (excerpt.isPresent()) {
                return excerpt.get();
            }
            synchronized (needs) {
                if (!ids.isEmpty() && !needs.containsKey(user)) {
                    throw new InterruptedException("The addresses are no longer needed.");
                }
            }
            latch.await();
        }
    }

    private synchronized void wake() {
        var waiting = nextChange;
        nextChange = new CountDownLatch(1);
        waiting.countDown();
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
        update(all, services.orElse(Map.of()).keySet(), Set.of());
    }

    /** Applies a change. Ignored before the first complete list. */
    public synchronized void change(Collection<ServiceAddresses> changed, Collection<String> removed) {
        if (services.isPresent()) {
            update(changed, removed, Set.of());
        }
    }

    /**
     * Applies the first complete list, or a later change.
     *
     * @param samples the names of the changed services that are partial
     */
    public synchronized void update(
            Collection<ServiceAddresses> changed, Collection<String> removed, Set<String> samples) {
        boolean first = services.isEmpty();
        var before = services.orElse(Map.of());
        var next = new HashMap<>(before);
        var names = new HashSet<>(removed);
        removed.forEach(next::remove);
        for (var service : changed) {
            next.put(service.name(), service);
            names.add(service.name());
        }
        var nextPartial = new HashSet<>(partial);
        nextPartial.removeAll(names);
        nextPartial.addAll(samples);
        names.removeIf(name -> Objects.equals(before.get(name), next.get(name))
                && partial.contains(name) == nextPartial.contains(name));
        for (var name : List.copyOf(names)) {
            Stream.of(before, next)
                    .flatMap(all -> Stream.ofNullable(all.get(name)))
                    .forEach(service -> service.originalId().ifPresent(names::add));
        }
        services = Optional.of(Collections.unmodifiableMap(next));
        partial = Collections.unmodifiableSet(nextPartial);
        wake();
        if (first || !names.isEmpty()) {
            listeners.forEach(listener -> listener.accept(Set.copyOf(names)));
        }
    }
}
