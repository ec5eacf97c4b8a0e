package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Caller;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Serves a {@link ForwardingTable}. A new table affects only new connections. */
final class Forwarder {
    private static final User UNKNOWN_USER = new User(-1);

    private final SocketSteering steering = new SocketSteering();
    private final RecentCallers recent = new RecentCallers();
    private final SocketOwners owners = new SocketOwners(recent);
    private final ConnectionLimits limits = new ConnectionLimits(8192, 4096);
    private final Map<Network, NamespaceListener> networks = new HashMap<>();
    private final Map<Endpoint, Instances> instances = new ConcurrentHashMap<>();
    private final Set<Traffic> connections = ConcurrentHashMap.newKeySet();
    private final Consumer<String> log;
    private volatile ForwardingTable table;

    Forwarder(ForwardingTable first, Consumer<String> log) throws IOException {
        this.table = first;
        this.log = log;
        var host = NamespaceListener.open(Network.at(Path.of("/proc/self/ns/net")), first.listen(), steering);
        try {
            recent.record(steering.endpoints());
        } catch (IOException e) {
            log.accept("Cannot identify clients that close at once: " + e.getMessage() + ".");
        }
        apply(first);
        Thread.ofPlatform().daemon().start(() -> host.accept(client -> admit(client, Optional.empty())));
    }

    ForwardingTable table() {
        return table;
    }

    /** Returns the instances with a request in progress, one on each line. */
    String busy() {
        return connections.stream()
                .flatMap(traffic -> traffic.busyInstance().stream())
                .distinct()
                .map(Endpoint::toString)
                .collect(Collectors.joining("\n"));
    }

    /** Called by one thread. */
    void apply(ForwardingTable next) throws IOException {
        next.routes()
                .forEach((virtual, all) -> instances.compute(
                        virtual, (key, old) -> old != null && old.all().equals(all) ? old : new Instances(all)));
        table = next;
        steering.update(next.routes());
        instances.keySet().retainAll(next.routes().keySet());

        var wanted = new HashSet<Network>();
        for (var grant : next.grants()) {
            if (grant.caller() instanceof Network network && wanted.add(network) && !networks.containsKey(network)) {
                listen(network);
            }
        }
        for (var old : Map.copyOf(networks).entrySet()) {
            if (!wanted.contains(old.getKey())) {
                networks.remove(old.getKey());
                old.getValue().close();
            }
        }
    }

    private void listen(Network network) {
        try {
            var listener = NamespaceListener.open(network, table.listen(), steering);
            networks.put(network, listener);
            Thread.startVirtualThread(() -> listener.accept(client -> admit(client, Optional.of(network))));
        } catch (IOException e) {
            log.accept("Cannot serve the network of a task, which may have exited: " + e.getMessage() + ".");
        }
    }

    private void admit(SocketChannel client, Optional<Network> network) {
        try {
            var local = (InetSocketAddress) client.getLocalAddress();
            var virtual = new Endpoint(local.getAddress().getHostAddress(), local.getPort());
            Caller caller = network.isPresent()
                    ? network.get()
                    : new User(owners.uid((InetSocketAddress) client.getRemoteAddress(), local)
                            .orElse(UNKNOWN_USER.uid()));
            var route = instances.containsKey(virtual) ? virtual : ForwardingTable.otherPortsOf(virtual.host());
            var rejection = rejection(caller, route.equals(virtual) ? virtual.host() : route.toString());
            if (rejection.isPresent()) {
                reject(client, virtual, rejection.get());
            } else if (limits.acquire(caller)) {
                Thread.startVirtualThread(() -> forward(client, caller, virtual, route));
            } else {
                reject(client, virtual, "too many connections are open");
            }
        } catch (IOException e) {
            log.accept("Cannot accept a connection: " + e.getMessage() + ".");
            Relay.reset(client);
        }
    }

    private Optional<String> rejection(Caller caller, String address) {
        if (caller.equals(UNKNOWN_USER)) {
            return table.allowsEveryUser(address)
                    ? Optional.empty()
                    : Optional.of("the client closed its socket before it was identified");
        }
        return table.allows(caller, address) ? Optional.empty() : Optional.of(caller + " may not see the service");
    }

    private void forward(SocketChannel client, Caller caller, Endpoint virtual, Endpoint route) {
        var traffic = new Traffic();
        connections.add(traffic);
        try {
            var instance = instances
                    .getOrDefault(route, new Instances(List.of()))
                    .connect(traffic, table.marked(), route.equals(virtual) ? 0 : virtual.port());
            Relay.run(client, instance, traffic);
        } catch (IOException | InterruptedException e) {
            reject(client, virtual, String.valueOf(e.getMessage()));
        } finally {
            connections.remove(traffic);
            limits.release(caller);
        }
    }

    private void reject(SocketChannel client, Endpoint virtual, String cause) {
        log.accept("Cannot forward a connection to " + virtual + ": " + cause + ".");
        Relay.reset(client);
    }
}
