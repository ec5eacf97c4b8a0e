package io.moorage.discovery.dns;

import static io.moorage.protocol.dns.DnsLabels.label;
import static io.moorage.protocol.dns.DnsLabels.labels;
import static io.moorage.protocol.dns.DnsLabels.underscored;

import io.moorage.discovery.catalog.Service;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredPort;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredTask;
import io.moorage.protocol.api.DiscoveryApi.Discovery;
import io.moorage.protocol.api.DiscoveryApi.HostAndPort;
import io.moorage.protocol.dns.DnsLabels;
import io.moorage.protocol.dns.ServiceNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The records of the domain {@code mesos}, named as by Mesos-DNS. Names are in lower case and omit the domain.
 *
 * <p>Names below {@code marathon.slave} give a service's agents and host ports, also on a named network. Healthy tasks
 * of other frameworks are {@code TASK.FRAMEWORK} if they have ports or {@code DiscoveryInfo}.
 */
final class Zone {
    private static final int CANONICAL_PREFIX_MAX = 40;
    private static final List<String> PROTOCOLS = List.of("tcp", "udp");
    private static final Pattern SERVICE_DOMAIN = Pattern.compile("(.*\\.)?marathon(\\.slave)?");

    private final Map<String, Set<String>> addresses = new HashMap<>();
    private final Map<String, Set<Target>> targets = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> agentIps = new HashMap<>();

    /** The data of an SRV record. */
    record Target(String name, int port) {}

    /** Builds the zone. The resolver returns the IP addresses of a master's host. */
    Zone(Discovery cluster, List<Service> services, Function<String, List<String>> resolver) {
        names.add("");
        addMaster("leader", cluster.leader(), resolver, "leader");
        resolver.apply(cluster.leader().host()).forEach(ip -> add(addresses, "marathon", ip));
        add(
                targets,
                "_framework._tcp.marathon",
                new Target("marathon", cluster.leader().port()));
        for (int i = 0; i < cluster.masters().size(); i++) {
            addMaster("master", cluster.masters().get(i), resolver, "master" + i);
        }
        for (var agent : cluster.agents()) {
            agentIps.put(agent.id(), agent.ip());
            add(addresses, "slave", agent.ip());
            add(targets, "_slave._tcp", new Target("slave", agent.port()));
        }
        var owners = new ServiceNames(services.stream().collect(Collectors.toMap(Service::id, Service::createdAt)));
        for (var service : services) {
            if (!service.hiddenFromDns()) {
                service.tasks().forEach(task -> addTask(task, name -> owners.owns(service.id(), name)));
            }
        }
        // Any framework can choose its name, but must not add addresses to a service.
        cluster.tasks().stream()
                .filter(task -> services.isEmpty()
                        || !SERVICE_DOMAIN.matcher(labels(task.framework())).matches())
                .forEach(task -> addTask(task, name -> true));
    }

    Set<String> addresses(String name) {
        return addresses.getOrDefault(name, Set.of());
    }

    Set<Target> targets(String name) {
        return targets.getOrDefault(name, Set.of());
    }

    /** Returns whether the name or a name below it has records (RFC 8020). */
    boolean exists(String name) {
        return names.contains(name);
    }

    private void addMaster(String group, HostAndPort master, Function<String, List<String>> resolver, String name) {
        for (var ip : resolver.apply(master.host())) {
            add(addresses, group, ip);
            add(addresses, name, ip);
        }
        PROTOCOLS.forEach(protocol -> add(targets, "_" + group + "._" + protocol, new Target(name, master.port())));
    }

    private void addTask(DiscoveredTask task, Predicate<String> owned) {
        var framework = labels(task.framework());
        var label = label(task.name());
        if (framework.isEmpty() || label.isEmpty()) {
            return;
        }
        var agent = task.agentId().substring(task.agentId().lastIndexOf('-') + 1);
        var canonical = label(truncate(label, CANONICAL_PREFIX_MAX) + "-"
                        + Integer.toUnsignedString(task.id().hashCode(), Character.MAX_RADIX) + "-" + agent)
                + "." + framework;
        var agentIp = agentIps.get(task.agentId());
        var hostPorts = task.hostPorts().stream()
                .map(port -> new DiscoveredPort("", "tcp,udp", port.intValue()))
                .toList();
        for (var name : DnsLabels.names(task.name())) {
            if (!owned.test(name)) {
                continue;
            }
            addAddress(name + "." + framework, canonical, task.ip());
            if (agentIp != null) {
                addAddress(name + "." + framework + ".slave", canonical + ".slave", agentIp);
            }
            var service = underscored(name);
            if (!owned.test(service)) {
                continue;
            }
            addPorts(service, framework, canonical, task.ports());
            if (agentIp != null) {
                addPorts(service, framework + ".slave", canonical + ".slave", hostPorts);
                if (task.ports().isEmpty()) {
                    addPorts(service, framework, canonical + ".slave", hostPorts);
                }
            }
        }
    }

    private void addAddress(String shared, String canonical, String ip) {
        add(addresses, shared, ip);
        add(addresses, canonical, ip);
    }

    private void addPorts(String service, String domain, String canonical, List<DiscoveredPort> ports) {
        for (var port : ports) {
            var target = new Target(canonical, port.number());
            for (var protocol : port.protocol().split(",", -1)) {
                var name = service + "._" + label(protocol) + "." + domain;
                add(targets, name, target);
                if (!port.name().isEmpty()) {
                    add(targets, underscored(label(port.name())) + "." + name, target);
                }
            }
        }
    }

    private <T> void add(Map<String, Set<T>> records, String name, T value) {
        records.computeIfAbsent(name, absent -> new HashSet<>()).add(value);
        var suffix = name;
        while (names.add(suffix)) {
            suffix = suffix.substring(suffix.indexOf('.') + 1);
        }
    }

    private static String truncate(String text, int length) {
        return text.substring(0, Math.min(length, text.length()));
    }
}
