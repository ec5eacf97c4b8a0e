package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.MarkedSockets;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.api.isolation.PortFilter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Connects to the instances behind one virtual port, in round robin, and to near ones first. Thread-safe. */
final class Instances {
    private static final int SOL_SOCKET = 1;
    private static final int SO_MARK = 36;
    private static final int ATTEMPTS_MAX = 5;
    private static final int CONNECT_TIMEOUT_MILLIS = 2000;
    private static final Duration AVOIDED = Duration.ofSeconds(5);

    private final List<Endpoint> all;
    private final Set<String> nearHosts;
    private final Map<Endpoint, Long> failedAtNanos = new ConcurrentHashMap<>();
    private final AtomicBoolean outage = new AtomicBoolean();

    /** Starts at random, so that the hosts do not all choose the first instance after a change. */
    private final AtomicInteger next =
            new AtomicInteger(ThreadLocalRandom.current().nextInt());

    Instances(List<Endpoint> all, Set<String> nearHosts) {
        this.all = all;
        this.nearHosts = nearHosts;
    }

    boolean has(List<Endpoint> instances, Set<String> near) {
        return all.equals(instances) && nearHosts.equals(near);
    }

    List<Endpoint> all() {
        return all;
    }

    /** Returns whether a failed connection has tried every instance. */
    boolean triesAll() {
        return all.size() <= ATTEMPTS_MAX;
    }

    /** Notes that no instance accepts connections, and returns whether that is new. */
    boolean beginOutage() {
        return !outage.getAndSet(true);
    }

    boolean inOutage() {
        return outage.get();
    }

    void endOutage() {
        outage.set(false);
    }

    /** Connects to an instance. Unless {@code otherPort} is 0, the connection leads to that undeclared port of it. */
    SocketChannel connect(Traffic traffic, boolean marked, int otherPort) throws IOException {
        return connect(traffic, marked, otherPort, List::getFirst);
    }

    /** @param choice picks one of some instances, which are in the order of the round robin */
    SocketChannel connect(Traffic traffic, boolean marked, int otherPort, Function<List<Endpoint>, Endpoint> choice)
            throws IOException {
        var failure = new IOException("the service has no healthy instance");
        var groups = candidates();
        for (int attempt = 0; attempt < Math.min(ATTEMPTS_MAX, all.size()); attempt++) {
            // Near instances often fail together, so the last attempt goes to another region.
            boolean far = attempt == ATTEMPTS_MAX - 1 && !groups.get(1).isEmpty();
            var group = groups.stream()
                    .skip(far ? 1 : 0)
                    .filter(left -> !left.isEmpty())
                    .findFirst()
                    .orElseThrow();
            var instance = choice.apply(group);
            group.remove(instance);
            traffic.connecting(instance);
            var socket = SocketChannel.open();
            try {
                if (otherPort == 0) {
                    connect(socket, instance, marked);
                } else if (LoopbackContainers.covers(instance.host())) {
                    connect(socket, new Endpoint(LoopbackContainers.OF_HOST.address(instance), otherPort), marked);
                } else {
                    // The container's firewall redirects the connection.
                    setMark(socket, PortFilter.OTHER_PORT_MARK | otherPort);
                    connect(socket, instance, true);
                    setMark(socket, 0);
                }
                return socket;
            } catch (IOException e) {
                socket.close();
                failedAtNanos.put(instance, System.nanoTime());
                failure = new IOException(instance + ": " + e.getMessage(), e);
            }
        }
        throw failure;
    }

    private static void connect(SocketChannel socket, Endpoint to, boolean marked) throws IOException {
        MarkedSockets.connect(socket.socket(), resolve(to), CONNECT_TIMEOUT_MILLIS, marked);
    }

    private static void setMark(SocketChannel socket, int mark) throws IOException {
        Syscalls.checked(
                Syscalls.setsockopt(Syscalls.descriptor(socket), SOL_SOCKET, SO_MARK, new int[] {mark}, Integer.BYTES),
                "mark a socket");
    }

    /** Returns three lists: the near instances, the others, and those of both that failed recently. */
    private List<List<Endpoint>> candidates() {
        failedAtNanos.values().removeIf(at -> System.nanoTime() - at > AVOIDED.toNanos());
        var near = new ArrayList<Endpoint>();
        var others = new ArrayList<Endpoint>();
        var avoided = new ArrayList<Endpoint>();
        for (var instance : all) {
            var working = nearHosts.contains(instance.host()) ? near : others;
            (failedAtNanos.containsKey(instance) ? avoided : working).add(instance);
        }
        int turn = next.getAndIncrement();
        var groups = List.<List<Endpoint>>of(near, others, avoided);
        groups.forEach(group -> Collections.rotate(group, turn));
        return groups;
    }

    /** A connection to a virtual address would come back with the forwarder's own user, and bypass the caller's view. */
    private static InetSocketAddress resolve(Endpoint instance) throws IOException {
        var address = InetAddress.getByName(instance.host());
        if (address.isLoopbackAddress() && Byte.toUnsignedInt(address.getAddress()[1]) >= 128) {
            throw new IOException("addresses in 127.128.0.0/9 are reserved for service names");
        }
        return new InetSocketAddress(address, instance.port());
    }
}
