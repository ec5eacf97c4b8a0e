package io.moorage.cli.workload.compose;

import io.moorage.api.discovery.ServiceHostName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects the services of a project: their networks, ports and short names. */
final class Networking {
    private Networking() {}

    static void translate(Setting networks, List<Service> services) {
        networks.entries().values().forEach(network -> network.get("name").skip());
        if (services.stream()
                        .map(service -> service.get("networks").entries().keySet())
                        .map(joined -> joined.isEmpty() ? Set.of("default") : joined)
                        .distinct()
                        .count()
                > 1) {
            networks.warn(
                    "do not separate services, because all tasks of a role can reach each other; use roles for that");
        }
        var names = new LinkedHashMap<String, Set<String>>();
        services.forEach(service -> names.put(service.name(), names(service, services)));
        var reachable = services.stream().filter(Networking::joinsBridge).toList();
        var aliases = new TreeMap<String, String>();
        for (var service : reachable) {
            var own = names.getOrDefault(service.name(), Set.of());
            Ports.translate(service);
            Ports.infer(service, own, services);
            if (!Ports.mappings(service).isEmpty()) {
                own.forEach(name -> addAlias(aliases, name, service));
            } else if (service.composeDefaults()) {
                service.json().withObjectProperty("container").putArray("portMappings");
            }
            if (Ports.mappings(service).isEmpty() && services.size() > 1) {
                service.setting()
                        .warn(
                                "has no known port, so other services cannot reach it; if it listens, list its ports in 'expose'");
            }
        }
        services.stream().filter(service -> !service.job()).forEach(Networking::replaceMarathonVariables);
        services.forEach(service -> giveNames(service, new TreeMap<>(aliases)));
    }

    private static Set<String> names(Service service, List<Service> all) {
        var names = new TreeSet<>(Set.of(service.name()));
        Stream.of("container_name", "hostname")
                .forEach(key -> service.get(key).optional().ifPresent(names::add));
        service.get("networks")
                .entries()
                .values()
                .forEach(network -> names.addAll(network.get("aliases").texts()));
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

    /** Sets the network, and returns whether the service can have mapped ports. */
    private static boolean joinsBridge(Service service) {
        var mode = service.get("network_mode");
        boolean host = mode.matching(
                        "host|bridge|default", "'bridge' or 'host' (containers share a network only in a pod)")
                .orElse("")
                .equals("host");
        service.json().putArray("networks").addObject().put("mode", host ? "host" : "container/bridge");
        var ports = Stream.of("ports", "expose")
                .map(service::get)
                .filter(Setting::present)
                .toList();
        if (service.job()) {
            ports.forEach(ContainerSettings::ignoreInJob);
        } else if (host) {
            ports.forEach(Setting::skip);
            service.json().putArray("portDefinitions");
            mode.warn(
                    "gives the service no name and reserves no port, and 'ports' and 'expose' are ignored; remove it to get them");
        }
        return !host && !service.job();
    }

    private static void addAlias(Map<String, String> aliases, String name, Service service) {
        var other = aliases.putIfAbsent(name, service.id());
        if (other != null) {
            service.setting()
                    .warn("does not get the name '%s', which leads to '%s'; give each service its own"
                            .formatted(name, other));
        }
    }

    /** Marathon's HOST and PORT describe the agent, but many images take them as the address to listen on. */
    private static void replaceMarathonVariables(Service service) {
        if (service.composeDefaults() || Ports.mappings(service).isEmpty()) {
            service.correct("/labels/MOORAGE_ADDRESS_VARIABLES", "false");
            return;
        }
        var env = service.json().withObjectProperty("env");
        env.putIfAbsent("HOST", env.textNode("0.0.0.0"));
        env.putIfAbsent(
                "PORT",
                env.textNode(
                        Ports.mappings(service).getFirst().path("containerPort").asText()));
    }

    /** A name leads only to healthy instances. A single container therefore gets its own as its host name, which works at once. */
    private static void giveNames(Service service, Map<String, String> aliases) {
        var hostname = service.get("hostname").optional();
        if (hostname.isEmpty() && service.instances() == 1 && aliases.containsKey(service.name())) {
            service.parameter("hostname", service.name());
            aliases.remove(service.name());
        }
        hostname.ifPresent(aliases::remove);
        if (!aliases.isEmpty()) {
            service.json()
                    .withObjectProperty("env")
                    .put(
                            ServiceHostName.ALIASES_VARIABLE,
                            aliases.entrySet().stream()
                                    .map(alias -> alias.getKey() + "=" + alias.getValue())
                                    .collect(Collectors.joining(",")));
        }
    }
}
