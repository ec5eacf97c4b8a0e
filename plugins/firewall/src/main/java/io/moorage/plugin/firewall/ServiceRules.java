package io.moorage.plugin.firewall;

import static io.moorage.plugin.firewall.Ruleset.SYN;

import io.moorage.api.isolation.PortFilter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that protect services. They act before address translation, where a container's port is still the host's.
 * An admitted SYN gets the agent's tag, which is the only one that a bridged container accepts.
 */
final class ServiceRules {
    /** No user has these IDs. Root needs a tag of its own, because 0 means that there is none. */
    static final long AGENT = 4_294_967_295L;

    private static final long ROOT = 4_294_967_294L;

    /** No port admits it. Without a tag, a download could pass as a program at an ingress' address. */
    static final long DOWNLOAD = 4_294_967_293L;

    private static final long PORT_TAG = 0xfffe_0000L;

    /** The agent's tags for a confined container's undeclared ports. The lower half is the port. */
    static final String PORT_TAGS = "%d-%d".formatted(PORT_TAG + 1, PORT_TAG + 65_535);

    private ServiceRules() {}

    static long tag(int uid) {
        return uid == 0 ? ROOT : uid;
    }

    /** Passes each rule of the host's table with its chain. */
    static void write(Collection<Ruleset.Task> tasks, long lowestPort, BiConsumer<String, String> rules) {
        rules.accept("early", SYN + " tcp ackseq 0 jump origin");
        Stream.of("ip", "ip6")
                .forEach(family -> rules.accept(
                        "origin", "meta skuid 0 %s dscp %d goto download".formatted(family, PortFilter.DOWNLOAD_DSCP)));
        rules.accept("download", "tcp dport >= %d tcp ackseq set %d".formatted(lowestPort, DOWNLOAD));
        rules.accept("download", "accept");
        tagOtherPorts(rules);
        // Docker relays a published port as root if the client is on the same bridge or on loopback.
        Stream.of(
                        "ip dscp " + PortFilter.AGENT_DSCP,
                        "ip6 dscp " + PortFilter.AGENT_DSCP,
                        "oifname \"docker0\"",
                        "oifname " + BridgeRules.BRIDGE)
                .forEach(own -> rules.accept("origin", "meta skuid 0 %s goto admit".formatted(own)));
        rules.accept("origin", "tcp dport >= %d jump tag".formatted(lowestPort));
        rules.accept("admit", "tcp ackseq set %d accept".formatted(AGENT));

        var byPort = byPort(tasks);
        var verdicts = new ArrayList<String>();
        byPort.forEach((port, owners) -> {
            // Numbered, because a flush leaves the chains of earlier scripts.
            var chain = "service_" + verdicts.size();
            verdicts.add("%d : goto %s".formatted(port, chain));
            owners.stream()
                    .flatMap(task -> admitted(port, task))
                    .distinct()
                    .forEach(match -> rules.accept(chain, match + " goto admit"));
            if (owners.stream().allMatch(Ruleset.Task::confined)) {
                rules.accept(chain, "tcp ackseq %s accept".formatted(PORT_TAGS));
            }
            rules.accept(chain, "drop");
        });
        if (!verdicts.isEmpty()) {
            var rule = "%s fib daddr type local tcp dport vmap { %s }".formatted(SYN, String.join(", ", verdicts));
            Stream.of("arriving", "local").forEach(chain -> rules.accept(chain, rule));
        }
    }

    /** Copies the port from the socket's mark bit by bit, because nft does not convert a mark to a number. */
    private static void tagOtherPorts(BiConsumer<String, String> rules) {
        rules.accept(
                "origin",
                "meta skuid 0 meta mark & 0xffff0000 == %d goto other_port".formatted(PortFilter.OTHER_PORT_MARK));
        rules.accept("other_port", "tcp ackseq set " + PORT_TAG);
        for (int bit = 0; bit < Short.SIZE; bit++) {
            rules.accept("other_port", "meta mark & %1$d != 0 tcp ackseq set tcp ackseq | %1$d".formatted(1 << bit));
        }
        rules.accept("other_port", "meta mark set 0 accept");
    }

    /** The containers of a pod share their ports, and can have different users. */
    private static Map<Integer, List<Ruleset.Task>> byPort(Collection<Ruleset.Task> tasks) {
        var byPort = new TreeMap<Integer, List<Ruleset.Task>>();
        for (var task : tasks.stream().filter(task -> task.access().isPresent()).toList()) {
            for (var range : task.ports().ranges()) {
                for (long port = range.begin(); port <= Math.min(range.end(), 65_535); port++) {
                    byPort.computeIfAbsent((int) port, first -> new ArrayList<>())
                            .add(task);
                }
            }
        }
        return byPort;
    }

    private static Stream<String> admitted(int port, Ruleset.Task task) {
        var access = task.access().orElseThrow();
        boolean published = access.publishedPorts().contains(port);
        boolean metrics = access.metricsPorts().contains(port);
        var networks = Stream.concat(
                access.ingressAddresses().stream().filter(network -> published),
                access.monitoringAddresses().stream().filter(network -> metrics));
        var tags = Stream.of(
                        List.of(task.uid()),
                        access.users(),
                        published ? access.ingressUsers() : List.<Integer>of(),
                        metrics ? access.monitoringUsers() : List.<Integer>of())
                .flatMap(List::stream)
                .distinct()
                .map(uid -> Long.toString(tag(uid)))
                .collect(Collectors.joining(", "));
        return Stream.concat(
                Stream.of("tcp ackseq { %s, %d }".formatted(tags, AGENT)),
                networks.map(network -> "tcp ackseq { 0, %d } ip saddr %s".formatted(ROOT, network)));
    }

    /** Returns the script for a container's network namespace that closes its private address, or opens it. */
    static String bridged(boolean closed) {
        return "add table inet moorage_service\ndelete table inet moorage_service\n"
                + (closed ? """
                add table inet moorage_service
                add chain inet moorage_service input { type filter hook input priority -10; }
                add rule inet moorage_service input %s iifname != "lo" tcp ackseq != %d %s
                """.formatted(SYN, AGENT, ContainerRules.REJECT) : "");
    }
}
