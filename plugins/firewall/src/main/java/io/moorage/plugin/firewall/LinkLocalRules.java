package io.moorage.plugin.firewall;

import io.moorage.api.ContainerId;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.RoleUser;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rules that keep teams from link-local addresses, where clouds hand out the host's credentials. DNS and neighbor
 * discovery pass, and so do TCP connections that exist or that the other side opens. Thread-safe.
 */
final class LinkLocalRules {
    /** AWS has its IPv6 metadata service outside the link-local range. */
    private static final List<String> RANGES =
            List.of("ip daddr 169.254.0.0/16", "ip6 daddr { fe80::/10, fd00:ec2::/32 }");

    private static final List<String> EXCEPTIONS = List.of(
            "tcp flags & (syn | ack) != syn accept",
            "meta l4proto { tcp, udp } th dport 53 accept",
            ContainerRules.NEIGHBORS);

    private static final List<String> REJECT = List.of("meta l4proto tcp " + ContainerRules.REJECT, "reject");

    private record Limit(int uid, List<String> granted) {}

    private final Map<ContainerId, Limit> tasks = new HashMap<>();

    /** A role's user stays after its last task, so that short tasks do not reload the table. Its latest grants apply. */
    private final SortedMap<Integer, List<String>> users = new TreeMap<>();

    private final Set<ContainerId> starting = new HashSet<>();

    /** @param granted the only link-local addresses that the task may reach; empty for all */
    synchronized void add(ContainerId id, int uid, Optional<List<String>> granted) {
        if (granted.isEmpty()) {
            release(uid);
            return;
        }
        var addresses =
                granted.get().stream().filter(HostGrants::isLinkLocalAddress).toList();
        tasks.put(id, new Limit(uid, addresses));
        if (uid > 0) {
            users.put(uid, addresses);
        }
    }

    /** Holds back what the host forwards to link-local addresses, because the task runs before its network has rules. */
    synchronized void awaitNetwork(ContainerId id) {
        starting.add(id);
    }

    /** Ends {@link #awaitNetwork}, and returns whether that changes the script. */
    synchronized boolean networkReady(ContainerId id) {
        return starting.remove(id) && starting.isEmpty();
    }

    synchronized void remove(ContainerId id) {
        starting.remove(id);
        var limit = tasks.remove(id);
        if (limit != null && RoleUser.id(limit.uid() + ":" + limit.uid()).isEmpty()) {
            release(limit.uid());
        }
    }

    private void release(int uid) {
        if (tasks.values().stream().noneMatch(limit -> limit.uid() == uid)) {
            users.remove(uid);
        }
    }

    synchronized void clear() {
        users.clear();
        starting.clear();
    }

    /** Returns the commands that add the rules to the host's table, which has just been flushed. */
    synchronized String hostScript(String table) {
        var script = new StringBuilder();
        if (!users.isEmpty()) {
            var rules = chain(script, table, "link_local", "output");
            users.forEach((uid, granted) -> {
                granted.forEach(address -> rules.add("meta skuid %d %s".formatted(uid, accept(address))));
                REJECT.forEach(verdict -> rules.add("meta skuid %d %s".formatted(uid, verdict)));
            });
        }
        if (!starting.isEmpty()) {
            // Other containers repeat a dropped packet.
            chain(script, table, "link_local_held", "forward").add("drop");
        }
        return script.toString();
    }

    /** Returns the script for a task's own network, which covers all of its users; empty if it has no limit. */
    synchronized String networkScript(ContainerId id) {
        var limit = tasks.get(id);
        if (limit == null) {
            return "";
        }
        var table = "moorage_link_local";
        var script = new StringBuilder("add table inet %1$s\ndelete table inet %1$s\n".formatted(table));
        var rules = chain(script, table, "link_local", "output");
        limit.granted().forEach(address -> rules.add(accept(address)));
        REJECT.forEach(rules::add);
        return script.toString();
    }

    private static String accept(String address) {
        return "%s daddr %s accept".formatted(address.contains(":") ? "ip6" : "ip", address);
    }

    /** Declares a chain that gets the packets of a hook for link-local addresses, before those are translated. */
    private static Chain chain(StringBuilder script, String table, String name, String hook) {
        script.append("add table inet %1$s\nadd chain inet %1$s %2$s\n".formatted(table, name));
        script.append(
                "add chain inet %s %s_hook { type filter hook %s priority -170; }\n".formatted(table, name, hook));
        RANGES.forEach(range -> new Chain(script, table, name + "_hook").add(range + " goto " + name));
        var chain = new Chain(script, table, name);
        EXCEPTIONS.forEach(chain::add);
        return chain;
    }

    private record Chain(StringBuilder script, String table, String name) {
        void add(String rule) {
            script.append("add rule inet %s %s %s\n".formatted(table, name, rule));
        }
    }
}
