package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects the services of a project: their networks, ports, routes and short names. */
final class Networking {
    /** Lists NETWORK/NAME for the networks that other projects can join by name. */
    static final String NAMES_LABEL = "MOORAGE_COMPOSE_NAMES";

    private final Setting root;
    private final Setting networks;
    private final List<Service> services;
    private final Pods pods;
    private final Project.Cluster cluster;

    Networking(Setting root, List<Service> services, Pods pods, Project.Cluster cluster) {
        this.root = root;
        networks = root.get("networks");
        this.services = services;
        this.pods = pods;
        this.cluster = cluster;
    }

    void translate() {
        var closed = internalNetworks();
        services.stream().filter(service -> !pods.isMember(service)).forEach(this::setNetwork);
        for (var service : services) {
            var owner = pods.owner(service);
            boolean internal = !owner.get("network_mode").present() && closed.containsAll(HostNames.networks(owner));
            if (internal) {
                service.docker().put("internal", true);
            }
            (internal ? Optional.of("/") : hiddenGroup(owner))
                    .ifPresent(group -> service.docker().put("hiddenServices", group));
            if (hasName(owner)) {
                Port.listed(service).forEach(port -> Ports.add(owner, port, internal));
                new TraefikLabels(service, services).addRoutes(owner);
                UnlistedPorts.of(service, HostNames.of(service, services, any -> true), services)
                        .forEach(number -> Ports.declare(owner, number, "tcp"));
                owner.trace("ports", owner.get("ports"));
            } else {
                ignorePorts(service);
            }
        }
        var external = externalNames();
        services.forEach(service -> giveNames(service, external));
    }

    /** Returns the group in which a service may reach only the services on its networks, unless that changes nothing. */
    private Optional<String> hiddenGroup(Service owner) {
        if (owner.get("network_mode").optional().orElse("").matches("host|none")) {
            return Optional.empty();
        }
        return services.stream()
                .filter(other -> hasName(other) && !pods.isMember(other))
                .filter(other -> Collections.disjoint(HostNames.networks(owner), HostNames.networks(other)))
                .findFirst()
                .map(other -> other.id().substring(0, other.id().lastIndexOf('/') + 1));
    }

    private Set<String> internalNetworks() {
        var internal = new HashSet<String>();
        networks.entries().forEach((key, network) -> {
            // Docker's bridge is what the containers get.
            if (network.json().path("driver").asText().equals("bridge")) {
                network.get("driver").skip();
            }
            if (network.get("internal").flag(false)) {
                internal.add(key);
            }
        });
        return internal;
    }

    private void setNetwork(Service service) {
        var mode = service.get("network_mode")
                .matching("host|bridge|default|none", "'bridge', 'host', 'none' or 'service:NAME'")
                .orElse("");
        service.json().put("network", mode.equals("host") ? "host" : "own");
        if (mode.equals("none")) {
            service.parameter("network", "none");
        }
    }

    private static boolean hasName(Service service) {
        return !service.job()
                && !service.get("network_mode").optional().orElse("").matches("host|none");
    }

    /** Compose, too, ignores ports on the host's network. */
    private static void ignorePorts(Service service) {
        service.get("networks").skip();
        service.get("container_name").skip();
        Stream.of("ports", "expose")
                .map(service::get)
                .filter(Setting::present)
                .forEach(service.job() ? ContainerSettings::ignoreInJob : Setting::skip);
        TraefikLabels.warnIfPresent(service);
    }

    private void giveNames(Service service, Map<String, Map<String, String>> external) {
        var owner = pods.owner(service);
        var joined = HostNames.networks(owner);
        joined.stream()
                .filter(network -> !network.equals("default"))
                .forEach(network -> Mount.declared(root, owner.get("networks"), "networks", network));
        var aliases = new TreeMap<String, String>();
        for (var other : services) {
            var target = pods.owner(other);
            if (hasName(target) && !Collections.disjoint(joined, HostNames.networks(target))) {
                HostNames.of(other, services, joined::contains).forEach(name -> HostNames.add(aliases, name, target));
            }
        }
        joined.forEach(network -> external.getOrDefault(network, Map.of()).forEach(aliases::putIfAbsent));
        if (!owner.get("network_mode").optional().orElse("").matches("host|none")) {
            HostNames.give(service, aliases, !pods.contains(service));
        }
        var shared = joined.stream()
                .filter(any -> hasName(service) && !pods.isMember(service))
                .flatMap(network -> sharedName(network).stream()
                        .flatMap(outer -> HostNames.of(service, services, network::equals).stream()
                                .map(name -> outer + "/" + name)))
                .collect(Collectors.joining(","));
        if (!shared.isEmpty()) {
            service.label(NAMES_LABEL, shared);
        }
    }

    private Optional<String> sharedName(String key) {
        var network = networks.get(key);
        boolean external = Mount.isExternal(network);
        return Mount.givenName(network).or(() -> Optional.of(key).filter(any -> external));
    }

    /** Returns, by network, the names of the services that other projects have there now. */
    private Map<String, Map<String, String>> externalNames() {
        var all = new HashMap<String, Map<String, String>>();
        for (var key : networks.entries().keySet()) {
            sharedName(key).ifPresent(network -> {
                var names = new TreeMap<String, String>();
                cluster.apps().forEach(app -> addNames(app, network, names));
                all.put(key, names);
            });
        }
        return all;
    }

    /** The network PROJECT_default has that project's services. */
    private void addNames(JsonNode app, String network, Map<String, String> names) {
        var id = app.path("id").asText();
        var group = id.substring(0, id.lastIndexOf('/') + 1);
        if (services.stream()
                .anyMatch(service -> !service.job() && service.id().startsWith(group) && group.length() > 1)) {
            return;
        }
        if (network.endsWith("_default")
                && group.equals("/" + Service.label(network.replaceFirst("_default$", "")) + "/")) {
            names.putIfAbsent(id.substring(group.length()), id);
        }
        Stream.of(app.path("labels").path(NAMES_LABEL).asText().split(",", -1))
                .filter(entry -> entry.startsWith(network + "/"))
                .forEach(entry -> names.putIfAbsent(entry.substring(network.length() + 1), id));
    }
}
