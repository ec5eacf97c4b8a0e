package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the forwarder serves, and to whom. The file has one entry per line. A forwarder skips unknown entries, so a newer
 * agent may add some without a new version.
 *
 * @param listen the loopback address of the forwarder's own sockets
 * @param agentPid the forwarder exits when this process and all tasks have exited
 * @param routes the healthy instances behind each virtual address and port
 * @param views the virtual addresses that each role may use, and their {@link #otherPortsOf} if it may use those too
 * @param marked whether connections to instances are marked for the firewall
 * @param queues the routes whose connections are counted, and wait while there is no instance
 * @param near the hosts whose instances a route tries first
 * @param partial the virtual addresses whose routes have only a few of the instances, until the agent learns of their use
 */
public record ForwardingTable(
        String listen,
        long agentPid,
        Map<Endpoint, List<Endpoint>> routes,
        Map<String, Set<String>> views,
        Set<Grant> grants,
        boolean marked,
        Map<Endpoint, Queue> queues,
        Map<Endpoint, Set<String>> near,
        Set<String> partial) {
    private static final String HEADER = "moorage-forwarding-table 1";

    /** A forwarder that cannot mark connections rejects this version, and is therefore replaced. */
    private static final String MARKED_HEADER = "moorage-forwarding-table 2";

    /** The same for a forwarder that does not know {@link #OTHER_PORTS} and {@link #queues}. */
    private static final String OTHER_PORTS_HEADER = "moorage-forwarding-table 3";

    /** In version 3, the entry for a table without {@link #marked}. */
    private static final String UNMARKED = "unmarked";

    /** The port of a route that stands for all ports without a route. Beyond loopback, it needs the firewall. */
    static final int OTHER_PORTS = 65_536;

    /** A host without white space, and a TCP port. */
    public record Endpoint(String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }

        static Endpoint parse(String text) {
            int colon = text.lastIndexOf(':');
            return new Endpoint(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
        }
    }

    /** The origin of a connection, as the kernel reports it. */
    public sealed interface Caller {}

    /** A user in the host's network. */
    public record User(int uid) implements Caller {}

    /** All processes in a network namespace. The inode guards against a path whose PID was reused. */
    public record Network(long inode, String path) implements Caller {
        /** Returns the namespace that a path such as {@code /proc/PID/ns/net} refers to now. */
        public static Network at(Path path) throws IOException {
            return new Network((Long) Files.getAttribute(path, "unix:ino"), path.toString());
        }
    }

    /** Gives a caller the view of a role. */
    public record Grant(Caller caller, String role) {}

    /** The limits for the waiting connections of a service. */
    public record Queue(String service, int waitSeconds, int lengthMax) {}

    public ForwardingTable {
        // Neighboring endpoints have neighboring hash codes, for which Map.copyOf takes quadratic time.
        var usable = new HashMap<>(routes);
        usable.replaceAll((virtual, instances) -> marked || virtual.port() != OTHER_PORTS
                ? instances
                : instances.stream()
                        .filter(instance -> LoopbackContainers.covers(instance.host()))
                        .toList());
        // Waiting is of no use if the service has instances that this host cannot reach.
        var useful = new HashMap<>(queues);
        for (var virtual : queues.keySet()) {
            if (usable.getOrDefault(virtual, List.of()).isEmpty() && !List.of().equals(routes.get(virtual))) {
                useful.remove(virtual);
            }
        }
        queues = Collections.unmodifiableMap(useful);
        routes = Collections.unmodifiableMap(usable);
        views = Map.copyOf(views);
        grants = Set.copyOf(grants);
        near = Collections.unmodifiableMap(new HashMap<>(near));
        partial = Collections.unmodifiableSet(new HashSet<>(partial));
    }

    public ForwardingTable(
            String listen,
            long agentPid,
            Map<Endpoint, List<Endpoint>> routes,
            Map<String, Set<String>> views,
            Set<Grant> grants,
            boolean marked,
            Map<Endpoint, Queue> queues) {
        this(listen, agentPid, routes, views, grants, marked, queues, Map.of(), Set.of());
    }

    public ForwardingTable(
            String listen,
            long agentPid,
            Map<Endpoint, List<Endpoint>> routes,
            Map<String, Set<String>> views,
            Set<Grant> grants) {
        this(listen, agentPid, routes, views, grants, false);
    }

    public ForwardingTable(
            String listen,
            long agentPid,
            Map<Endpoint, List<Endpoint>> routes,
            Map<String, Set<String>> views,
            Set<Grant> grants,
            boolean marked) {
        this(listen, agentPid, routes, views, grants, marked, Map.of());
    }

    /** Returns whether a route accepts connections. */
    boolean isOpen(Endpoint route) {
        return queues.containsKey(route)
                || !routes.getOrDefault(route, List.of()).isEmpty();
    }

    /** Returns the route for the undeclared ports of a virtual address. */
    public static Endpoint otherPortsOf(String address) {
        return new Endpoint(address, OTHER_PORTS);
    }

    /** A task that starts as root may switch to any user, so a user without tasks counts as root. */
    boolean allows(Caller caller, String address) {
        var effective = caller instanceof User && roles(caller).findAny().isEmpty() ? new User(0) : caller;
        return roles(effective).anyMatch(role -> sees(role, address));
    }

    /** Returns whether the address is open to a caller in the host's network whose user is unknown. */
    boolean allowsEveryUser(String address) {
        var users =
                grants.stream().filter(grant -> grant.caller() instanceof User).toList();
        return !users.isEmpty() && users.stream().allMatch(grant -> allows(grant.caller(), address));
    }

    private Stream<String> roles(Caller caller) {
        return grants.stream().filter(grant -> grant.caller().equals(caller)).map(Grant::role);
    }

    private boolean sees(String role, String address) {
        return views.getOrDefault(role, Set.of()).contains(address);
    }

    String format() {
        var lines = new ArrayList<>(List.of(header(), "listen " + listen, "agent " + agentPid));
        if (!marked && lines.getFirst().equals(OTHER_PORTS_HEADER)) {
            lines.add(UNMARKED);
        }
        routes.forEach((virtual, instances) -> lines.add(line("route " + virtual, instances)));
        queues.forEach((virtual, queue) ->
                lines.add(line("queue " + virtual, List.of(queue.service(), queue.waitSeconds(), queue.lengthMax()))));
        near.forEach((virtual, hosts) -> lines.add(line("near " + virtual, hosts)));
        if (!partial.isEmpty()) {
            lines.add(line("partial", partial));
        }
        views.forEach((role, addresses) -> lines.add(line("view " + role, addresses)));
        for (var grant : grants) {
            lines.add(
                    switch (grant.caller()) {
                        case User user -> "user " + grant.role() + " " + user.uid();
                        case Network network ->
                            "network " + grant.role() + " " + network.inode() + " " + network.path();
                    });
        }
        return String.join("\n", lines) + "\n";
    }

    private String header() {
        if (!queues.isEmpty() || routes.keySet().stream().anyMatch(virtual -> virtual.port() == OTHER_PORTS)) {
            return OTHER_PORTS_HEADER;
        }
        return marked ? MARKED_HEADER : HEADER;
    }

    private static String line(String start, Iterable<?> words) {
        var line = new StringBuilder(start);
        words.forEach(word -> line.append(' ').append(word));
        return line.toString();
    }

    static ForwardingTable parse(String text) throws IOException {
        boolean marked = text.startsWith(MARKED_HEADER + "\n") || text.startsWith(OTHER_PORTS_HEADER + "\n");
        if (!marked && !text.startsWith(HEADER + "\n")) {
            throw new IOException("the forwarding table is damaged or from a newer version");
        }
        var listen = "";
        long agentPid = 0;
        var routes = new HashMap<Endpoint, List<Endpoint>>();
        var views = new HashMap<String, Set<String>>();
        var grants = new HashSet<Grant>();
        var queues = new HashMap<Endpoint, Queue>();
        var near = new HashMap<Endpoint, Set<String>>();
        var partial = new HashSet<String>();
        for (var line : text.split("\n", -1)) {
            var words = List.of(line.split(" ", line.startsWith("network ") ? 4 : -1));
            try {
                switch (words.getFirst()) {
                    case UNMARKED -> marked = false;
                    case "listen" -> listen = words.get(1);
                    case "agent" -> agentPid = Long.parseLong(words.get(1));
                    case "route" ->
                        routes.put(
                                Endpoint.parse(words.get(1)),
                                words.stream().skip(2).map(Endpoint::parse).toList());
                    case "queue" ->
                        queues.put(
                                Endpoint.parse(words.get(1)),
                                new Queue(
                                        words.get(2), Integer.parseInt(words.get(3)), Integer.parseInt(words.get(4))));
                    case "near" -> near.put(Endpoint.parse(words.get(1)), Set.copyOf(words.subList(2, words.size())));
                    case "partial" -> partial.addAll(words.subList(1, words.size()));
                    case "view" -> views.put(words.get(1), Set.copyOf(words.subList(2, words.size())));
                    case "user" -> grants.add(new Grant(new User(Integer.parseInt(words.get(2))), words.get(1)));
                    case "network" ->
                        grants.add(new Grant(new Network(Long.parseLong(words.get(2)), words.get(3)), words.get(1)));
                    default -> {}
                }
            } catch (IndexOutOfBoundsException | NumberFormatException e) {
                throw new IOException("the forwarding table has a damaged line: " + line, e);
            }
        }
        return new ForwardingTable(listen, agentPid, routes, views, grants, marked, queues, near, partial);
    }
}
