package io.moorage.agent.runtime.files;

import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses that a task may use because its files have them, or had them a moment ago. Not thread-safe. */
final class RenderedAddresses {
    /** The time for a program to load a rewritten file and to finish its requests. */
    static final Duration RELOAD = Duration.ofSeconds(2);

    private final Set<String> services;
    private final Map<Address, Long> droppedAtNanos = new HashMap<>();
    private Set<Address> current = Set.of();

    /** The content of the files is unknown before the first update. */
    private OptionalLong firstAtNanos = OptionalLong.empty();

    RenderedAddresses(Set<String> services) {
        this.services = services;
    }

    Set<String> services() {
        return services;
    }

    /** Records that the files were rewritten with these services. */
    void update(Map<String, ServiceAddresses> all, long nowNanos) {
        var next = services.stream()
                .flatMap(name -> Stream.ofNullable(all.get(name)))
                .flatMap(service -> service.ports().stream())
                .flatMap(port -> port.addresses().stream())
                .collect(Collectors.toSet());
        droppedAtNanos.values().removeIf(at -> !isRecent(at, nowNanos));
        current.stream().filter(old -> !next.contains(old)).forEach(old -> droppedAtNanos.put(old, nowNanos));
        current = next;
        firstAtNanos = OptionalLong.of(firstAtNanos.orElse(nowNanos));
    }

    boolean contains(String service, Address address, long nowNanos) {
        var dropped = droppedAtNanos.get(address);
        return services.contains(service)
                && (isRecent(firstAtNanos.orElse(nowNanos), nowNanos)
                        || current.contains(address)
                        || (dropped != null && isRecent(dropped, nowNanos)));
    }

    private static boolean isRecent(long atNanos, long nowNanos) {
        return nowNanos - atNanos < RELOAD.toNanos();
    }
}
