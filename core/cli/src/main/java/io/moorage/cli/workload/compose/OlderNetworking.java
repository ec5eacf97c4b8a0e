package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.discovery.ServiceAddresses;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Translates networks, ports and short names into the older syntax, exactly as release 0.4 did. */
final class OlderNetworking {
    private OlderNetworking() {}

    static void translate(Setting networks, List<Service> services) {
        networks.entries().values().forEach(network -> network.get("name").skip());
        if (services.stream().map(HostNames::networks).distinct().count() > 1) {
            networks.warn(
                    "do not separate services, because all tasks of a role can reach each other; use roles for that");
        }
        var namesByService = new HashMap<String, Set<String>>();
        services.forEach(service -> namesByService.put(service.name(), HostNames.of(service, services, any -> true)));
        var aliases = new TreeMap<String, String>();
        for (var service :
                services.stream().filter(OlderNetworking::joinsBridge).toList()) {
            var names = namesByService.getOrDefault(service.name(), Set.of());
            Port.listed(service).forEach(port -> map(service, port));
            UnlistedPorts.of(service, names, services).forEach(number -> expose(service, number, "tcp"));
            if (!mappings(service).isEmpty()) {
                names.forEach(name -> HostNames.add(aliases, name, service));
            } else if (services.size() > 1) {
                service.setting()
                        .warn(
                                "has no known port, so other services cannot reach it; if it listens, list its ports in 'expose'");
            }
        }
        services.stream().filter(service -> !service.job()).forEach(OlderNetworking::replaceMarathonVariables);
        services.forEach(service -> HostNames.give(service, new TreeMap<>(aliases), true));
    }

    static List<JsonNode> mappings(Service service) {
        return service.all("/container/portMappings");
    }

    private static void map(Service service, Port port) {
        if (!port.address().isEmpty()) {
            port.from()
                    .warn(
                            "is not published, because the proxy cannot limit a port to one address; remove the address, or use 'moor port-forward'");
        }
        if (port.published().isEmpty() || !port.address().isEmpty()) {
            expose(service, port.number(), port.protocol());
        } else if (port.isUdp()) {
            port.from()
                    .warn(
                            "gets a random port on its agent, because the proxy and service names support only TCP; see 'moor describe'");
            add(service, port.number(), port.protocol(), 0);
        } else {
            add(service, port.number(), port.protocol(), port.published().orElseThrow());
        }
    }

    /** Every port gets a service port, so the proxy must be told to leave this one closed. */
    private static void expose(Service service, int number, String protocol) {
        var mapped = mappings(service);
        if (mapped.stream()
                .noneMatch(port -> port.path("containerPort").asInt() == number
                        && port.path("protocol").asText().equals(protocol))) {
            service.json().withObjectProperty("labels").put("HAPROXY_%d_ENABLED".formatted(mapped.size()), "false");
            add(service, number, protocol, 0);
        }
    }

    private static void add(Service service, int number, String protocol, int servicePort) {
        if (service.json().at("/container/portMappings").size() >= ServiceAddresses.PORTS_MAX) {
            throw Port.tooMany(service);
        }
        service.json()
                .withArray("/container/portMappings")
                .addObject()
                .put("containerPort", number)
                .put("hostPort", 0)
                .put("servicePort", servicePort)
                .put("protocol", protocol);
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

    /** Marathon's HOST and PORT describe the agent, but many images take them as the address to listen on. */
    private static void replaceMarathonVariables(Service service) {
        if (mappings(service).isEmpty()) {
            service.correct("/labels/MOORAGE_ADDRESS_VARIABLES", "false");
            return;
        }
        var env = service.json().withObjectProperty("env");
        env.putIfAbsent("HOST", env.textNode("0.0.0.0"));
        env.putIfAbsent(
                "PORT",
                env.textNode(mappings(service).getFirst().path("containerPort").asText()));
    }
}
