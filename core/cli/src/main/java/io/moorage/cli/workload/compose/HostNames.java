package io.moorage.cli.workload.compose;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The short names by which the services of a project reach each other. */
final class HostNames {
    private HostNames() {}

    /** Returns the names that a service has on all its networks, with the aliases that it has on the given ones. */
    static Set<String> of(Service service, List<Service> all, Predicate<String> networks) {
        var names = new TreeSet<>(Set.of(service.name()));
        Stream.of("container_name", "hostname")
                .forEach(key -> service.get(key).optional().ifPresent(names::add));
        service.get("networks").entries().forEach((network, settings) -> {
            var aliases = settings.get("aliases").texts();
            if (networks.test(network)) {
                names.addAll(aliases);
            }
        });
        all.stream()
                .flatMap(other -> other.get("links").texts().stream())
                .filter(link -> link.startsWith(service.name() + ":"))
                .forEach(link -> names.add(link.split(":", 2)[1]));
        names.stream()
                .filter(name -> !name.matches("\\w[\\w.-]{0,252}"))
                .findFirst()
                .ifPresent(name -> {
                    throw service.setting()
                            .invalid(
                                    "has the name or alias '%s', which is not a host name; use letters, digits, '.', '_' and '-'"
                                            .formatted(name));
                });
        return names;
    }

    static Set<String> networks(Service service) {
        var joined = service.get("networks").entries().keySet();
        return joined.isEmpty() ? Set.of("default") : joined;
    }

    static void add(Map<String, String> aliases, String name, Service service) {
        var other = aliases.putIfAbsent(name, service.id());
        if (other != null && !other.equals(service.id())) {
            service.setting()
                    .warn("does not get the name '%s', which leads to '%s'; give each service its own"
                            .formatted(name, other));
        }
    }

    /** A name leads only to healthy instances. A single container therefore gets its own as its host name, which works at once. */
    static void give(Service service, Map<String, String> aliases, boolean ownHostName) {
        var hostname = service.get("hostname").optional();
        if (ownHostName && hostname.isEmpty() && service.instances() == 1 && aliases.containsKey(service.name())) {
            service.parameter("hostname", service.name());
            aliases.remove(service.name());
        }
        hostname.filter(any -> ownHostName).ifPresent(aliases::remove);
        aliases.forEach(
                (name, id) -> service.docker().withObjectProperty("aliases").put(name, id));
    }
}
