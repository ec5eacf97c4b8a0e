package io.moorage.plugin.firewall;

import io.moorage.api.Resources;
import io.moorage.api.Value.Ranges;
import io.moorage.api.isolation.PortFilter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nftables script for the tasks of one agent; see docs/contributing/design/networking.md.
 *
 * <p>A SYN's acknowledgment number has no meaning in TCP, and only a privileged process can choose it. The sending host
 * writes the user ID there, which is the <em>tag</em>, and the receiving host compares it with the port's user.
 *
 * @param table the name of the agent's table
 * @param lowestPort connections to lower ports get no tag
 * @param ephemeral the ports that the kernel gives to a listener that asks for any
 */
record Ruleset(String table, long lowestPort, Ranges ephemeral) {
    static final String SYN = "tcp flags & (syn | ack) == syn";
    private static final String SYN_ACK = "tcp flags & (syn | ack) == syn | ack";
    private static final List<String> FAMILIES = List.of("ip", "ip6");

    /** Tags precede the checks of every agent on the host, and both precede address translation at priority -100. */
    private static final Map<String, String> HOOKS = Map.of(
            "input",
            "input priority -10",
            "output",
            "output priority -10",
            "early",
            "output priority -160",
            "local",
            "output priority -150",
            "arriving",
            "prerouting priority -150",
            "leaving",
            "postrouting priority -10");

    /**
     * A task with the ports from its offer.
     *
     * @param access present if the launch policy protects the task
     * @param confined whether it is a bridged container with {@link ContainerRules}
     */
    record Task(
            int uid,
            Ranges ports,
            Optional<Protection> protection,
            Optional<PortFilter.Access> access,
            boolean confined) {}

    /** Returns a script that replaces the rules in one transaction. The sets keep what they have recorded. */
    String script(SortedSet<Integer> users, Collection<Task> tasks, boolean services) {
        if (users.isEmpty() && !services) {
            return "add table inet %1$s\ndelete table inet %1$s\n".formatted(table);
        }
        var owners = tasks.stream()
                .filter(task -> task.protection().isPresent())
                .map(Task::uid)
                .collect(Collectors.toCollection(TreeSet::new));
        var script = new Script();
        // Every packet passes each hook, so there are only those that have work to do.
        if (!owners.isEmpty()) {
            script.rule("input", SYN + " jump request");
            // Before address translation, a reply has the addresses that were recorded for its request.
            script.rule("local", SYN_ACK + " jump reply");
        }
        if (!services) {
            script.rule("output", "%s tcp ackseq 0 tcp dport >= %d jump tag".formatted(SYN, lowestPort));
        }
        boolean fixedPorts = tasks.stream()
                .anyMatch(
                        task -> task.protection().flatMap(Protection::openPorts).isPresent());
        if (fixedPorts) {
            // A connection within the host passes no other firewall, so it can have a tag at any port.
            script.rule("output", SYN + " tcp ackseq 0 fib daddr type local jump tag");
        }
        // Root gets a tag only where it has a task, because the host's other programs share it.
        var root = tasks.stream().map(Task::uid).filter(uid -> uid == 0 && services);
        Stream.concat(users.stream(), root.limit(1))
                .forEach(uid -> script.rule(
                        "tag", "meta skuid %d tcp ackseq set %d accept".formatted(uid, ServiceRules.tag(uid))));
        if (services) {
            script.rule("early", RuleProbe.rule(table));
            if (tasks.stream().anyMatch(Task::confined)) {
                BridgeRules.write(tasks, lowestPort, script::rule);
            }
            ServiceRules.write(tasks, lowestPort, script::rule);
        }
        for (int uid : owners) {
            var own = tasks.stream().filter(task -> task.uid() == uid).toList();
            guardOtherPorts(script, uid, own);
        }
        tasks.forEach(task -> task.protection().ifPresent(request -> guardOfferedPorts(script, task, request)));
        // Only a SYN cookie has no socket, and so no user. It is sent once earlier replies have recorded the listener.
        script.rule("reply", "meta skuid != 4294967295 accept");
        owners.forEach(uid -> script.rule("reply", "tcp sport @listeners_%1$d jump check_%1$d".formatted(uid)));
        return script.toString();
    }

    private static void guardOfferedPorts(Script script, Task task, Protection request) {
        if (task.ports().count() > 0) {
            var ports = set(task.ports());
            request.allowed()
                    .forEach(network -> script.rule(
                            "request", "tcp dport %s tcp ackseq 0 ip saddr %s accept".formatted(ports, network)));
            script.rule("request", "tcp dport %s tcp ackseq != %d drop".formatted(ports, task.uid()));
        }
    }

    /**
     * Guards the ports that the user's programs choose. A listener's user is known only in its reply, so the request
     * records whether the connection is admitted, and the reply is dropped if it is not.
     */
    private void guardOtherPorts(Script script, int uid, List<Task> tasks) {
        var requests =
                tasks.stream().flatMap(task -> task.protection().stream()).toList();
        var exceptions = requests.stream()
                .flatMap(request -> request.openPorts().stream())
                .toList();
        var fixed = exceptions.isEmpty()
                ? Resources.NONE
                : union(Stream.of(Ranges.of(1, 65_535))).minusUpTo(union(exceptions.stream()));
        var candidates = union(Stream.concat(
                Stream.of(ephemeral, fixed.ports()), requests.stream().map(Protection::extraPorts)));
        var open =
                union(tasks.stream().filter(task -> task.protection().isEmpty()).map(Task::ports));
        var ports = candidates.minusUpTo(open).ports();
        script.set("listeners_" + uid, "inet_service", "2m");
        for (var family : FAMILIES) {
            var name = "admitted_%s_%d".formatted(family, uid);
            var address = family.equals("ip") ? "ipv4_addr" : "ipv6_addr";
            script.set(name, "%1$s . inet_service . %1$s . inet_service".formatted(address), "5s");
            var entry = "@%2$s { %1$s saddr . tcp sport . %1$s daddr . tcp dport }".formatted(family, name);
            script.rule("request", "tcp ackseq %d update %s".formatted(uid, entry));
            script.rule("request", "tcp ackseq != %d delete %s".formatted(uid, entry));
            if (family.equals("ip")) {
                requests.stream()
                        .flatMap(request -> request.allowed().stream())
                        .distinct()
                        .forEach(network ->
                                script.rule("request", "tcp ackseq 0 ip saddr %s update %s".formatted(network, entry)));
            }
            script.rule(
                    "check_" + uid,
                    "%1$s daddr . tcp dport . %1$s saddr . tcp sport @%2$s return".formatted(family, name));
        }
        script.rule("check_" + uid, "drop");
        if (ports.count() > 0) {
            script.rule(
                    "reply",
                    "meta skuid %1$d tcp sport %2$s update @listeners_%1$d { tcp sport } jump check_%1$d"
                            .formatted(uid, set(ports)));
        }
    }

    static Resources union(Stream<Ranges> all) {
        return Resources.sum(
                all.map(ports -> Resources.NONE.with(Resources.PORTS, ports)).toList());
    }

    static String set(Ranges ports) {
        return ports.ranges().stream()
                .map(range -> range.count() == 1 ? Long.toString(range.begin()) : range.begin() + "-" + range.end())
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    /** Commands for nft(8), with the declarations before the rules that use them. */
    private final class Script {
        private final SortedSet<String> declarations = new TreeSet<>();
        private final StringBuilder rules = new StringBuilder();

        Script() {
            List.of("request", "tag")
                    .forEach(chain -> declarations.add("add chain inet %s %s\n".formatted(table, chain)));
        }

        void set(String name, String type, String timeout) {
            declarations.add("add set inet %s %s { type %s; flags dynamic, timeout; timeout %s; size 65536; }\n"
                    .formatted(table, name, type, timeout));
        }

        void rule(String chain, String rule) {
            var hook = HOOKS.containsKey(chain) ? " { type filter hook %s; }".formatted(HOOKS.get(chain)) : "";
            declarations.add("add chain inet %s %s%s\n".formatted(table, chain, hook));
            rules.append("add rule inet %s %s %s\n".formatted(table, chain, rule));
        }

        @Override
        public String toString() {
            return "add table inet %1$s\nflush table inet %1$s\n".formatted(table)
                    + String.join("", declarations)
                    + rules;
        }
    }
}
