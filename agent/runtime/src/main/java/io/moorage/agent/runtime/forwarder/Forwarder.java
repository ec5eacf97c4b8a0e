package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Caller;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves a {@link ForwardingTable}. A new table affects only new and waiting connections. */
final class Forwarder {
    private static final User UNKNOWN_USER = new User(-1);
    private static final int LOOPS_MAX = 4;

    private final SocketSteering steering = new SocketSteering();
    private final RecentCallers recent = new RecentCallers();
    private final SocketOwners owners = new SocketOwners(recent);
    private final ConnectionLimits limits = new ConnectionLimits(8192, 4096);
    private final Map<Network, NamespaceListener> networks = new HashMap<>();
    private final Map<Endpoint, Instances> instances = new ConcurrentHashMap<>();
    private final Set<Traffic> connections = ConcurrentHashMap.newKeySet();
    private final List<RelayLoop> loops = new ArrayList<>();
    private final Consumer<String> log;
    private final ConnectionLedger ledger = new ConnectionLedger(System.nanoTime());
    private final UsedAddresses used = new UsedAddresses();
    private volatile ForwardingTable table;
    private volatile CountDownLatch replaced = new CountDownLatch(1);

    Forwarder(ForwardingTable first, Consumer<String> log) throws IOException {
        this.table = first;
        this.log = log;
        var host = NamespaceListener.open(Network.at(Path.of("/proc/self/ns/net")), first.listen(), steering);
        try {
            recent.record(steering.endpoints());
        } catch (IOException e) {
            log.accept("Cannot identify clients that close at once: " + e.getMessage() + ".");
        }
        while (loops.size() < Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, LOOPS_MAX)) {
            loops.add(new RelayLoop());
            // Its connections would hang, whereas the agent replaces a forwarder that has exited.
            Thread.ofPlatform()
                    .daemon()
                    .uncaughtExceptionHandler((thread, failure) -> {
                        log.accept("Cannot relay connections: " + failure + ".");
                        Runtime.getRuntime().halt(1);
                    })
                    .start(loops.getLast()::run);
        }
        apply(first);
        Thread.ofPlatform().daemon().start(() -> host.accept(client -> admit(client, Optional.empty())));
    }

    ForwardingTable table() {
        return table;
    }

    ConnectionLedger ledger() {
        return ledger;
    }

    UsedAddresses used() {
        return used;
    }

    /** Returns the instances with a request in progress, or with any connection through a queue, one on each line. */
    String busy() {
        return Stream.concat(
                        connections.stream().flatMap(traffic -> traffic.busyInstance().stream()),
                        ledger.inUse().stream())
                .distinct()
                .map(Endpoint::toString)
                .collect(Collectors.joining("\n"));
    }

    /** Called by one thread. */
    void apply(ForwardingTable next) throws IOException {
        next.routes().forEach((virtual, all) -> {
            var near = next.near().getOrDefault(virtual, Set.of());
            var old = instancesOf(virtual);
            if (!instances.containsKey(virtual) || !old.has(all, near)) {
                instances.put(virtual, new Instances(all, near));
                old.endOutage();
            }
        });
        table = next;
        used.tableChanged(next.partial());
        var waiting = replaced;
        replaced = new CountDownLatch(1);
        waiting.countDown();
        steer();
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

    private synchronized void steer() throws IOException {
        var now = table;
        steering.update(
                now,
                route -> !now.queues().containsKey(route) && instancesOf(route).inOutage());
    }

    private void steerOrLog() {
        try {
            steer();
        } catch (IOException e) {
            log.accept("Cannot update the open ports: " + e.getMessage() + ".");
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
            var rejection = rejection(caller, route);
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

    private Optional<String> rejection(Caller caller, Endpoint route) {
        var address = route.port() == ForwardingTable.OTHER_PORTS ? route.toString() : route.host();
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
        int otherPort = route.equals(virtual) ? 0 : virtual.port();
        var loop = loops.get(ThreadLocalRandom.current().nextInt(loops.size()));
        try {
            awaitInstances(caller, route);
            var queue = table.queues().get(route);
            if (queue == null) {
                var direct = new DirectConnection(() -> current(caller, route), otherPort, this::steerOrLog);
                loop.relay(client, direct.connect(traffic), traffic);
            } else {
                try (var entry = ledger.add(queue.service())) {
                    var queued = new QueuedConnection(client, queue, entry, otherPort);
                    loop.relay(client, queued.connect(() -> current(caller, route), traffic), traffic);
                }
            }
        } catch (IOException | InterruptedException e) {
            reject(client, virtual, String.valueOf(e.getMessage()));
        } finally {
            used.closed(route.host(), System.nanoTime());
            connections.remove(traffic);
            limits.release(caller);
        }
    }

    /** Reports the use of a route, and gives the agent a moment to get all instances if the table has only a few. */
    private void awaitInstances(Caller caller, Endpoint route) throws IOException, InterruptedException {
        long now = System.nanoTime();
        var wait = used.use(route.host(), table.partial().contains(route.host()), now);
        long until = now + wait.toNanos();
        boolean waiting = !wait.isZero();
        while (waiting) {
            var latch = current(caller, route).replaced();
            waiting = table.partial().contains(route.host())
                    && latch.await(until - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private Instances instancesOf(Endpoint route) {
        return instances.getOrDefault(route, new Instances(List.of(), Set.of()));
    }

    /** The latch is read first, so that a waiting connection misses no table. */
    private QueuedConnection.Route current(Caller caller, Endpoint route) throws IOException {
        var latch = replaced;
        var rejection =
                table.isOpen(route) ? rejection(caller, route) : Optional.of("the service no longer has this port");
        if (rejection.isPresent()) {
            throw new IOException(rejection.get());
        }
        return new QueuedConnection.Route(instancesOf(route), table.marked(), latch);
    }

    private void reject(SocketChannel client, Endpoint virtual, String cause) {
        log.accept("Cannot forward a connection to " + virtual + ": " + cause + ".");
        Relay.reset(client);
    }
}
