package io.moorage.service.model;

import io.moorage.workload.spec.NetworkSpec.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * How an app reaches the network, and the ports it needs.
 *
 * @param requirePorts whether the ports named are demanded of the host; only in host mode
 */
public record Networking(Mode mode, List<Port> ports, boolean requirePorts) {
    /** The host port of a port that is reachable only on a named network. */
    public static final int UNPUBLISHED = -1;

    public Networking {
        ports = List.copyOf(ports);
    }

    /**
     * One port.
     *
     * @param containerPort 0 means the same as the host port; always 0 in host mode
     * @param hostPort 0 means any; always 0 for an app in host mode, where {@code servicePort} names what is demanded
     * @param servicePort what load balancers show; 0 until one is assigned
     */
    public record Port(
            int containerPort,
            int hostPort,
            int servicePort,
            String protocol,
            Optional<String> name,
            SortedMap<String, String> labels,
            Exposure exposure) {
        /** Creates a port that no proxy serves. */
        public Port(
                int containerPort,
                int hostPort,
                int servicePort,
                String protocol,
                Optional<String> name,
                SortedMap<String, String> labels) {
            this(containerPort, hostPort, servicePort, protocol, name, labels, Exposure.NONE);
        }

        public Port {
            labels = labels.isEmpty()
                    ? Collections.emptySortedMap()
                    : Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        }

        /** Returns the port that the task listens on, given its host port. */
        public int inside(int assigned) {
            if (containerPort != 0) {
                return containerPort;
            }
            return assigned == UNPUBLISHED ? servicePort : assigned;
        }

        Port withExposure(Exposure changed) {
            return new Port(containerPort, hostPort, servicePort, protocol, name, labels, changed);
        }

        /** Returns whether the proxies serve the port over TCP. */
        public boolean isServed() {
            return protocol.contains("tcp") && exposure.isServed();
        }

        public Port withServicePort(int assigned) {
            return new Port(containerPort, hostPort, assigned, protocol, name, labels, exposure);
        }
    }

    /** The host port that this port demands, 0 if any will do, or {@link #UNPUBLISHED}. */
    public int demanded(Port port) {
        return switch (mode) {
            case HOST -> requirePorts ? port.servicePort() : port.hostPort();
            case BRIDGE, NAMED -> port.hostPort();
        };
    }

    /** The port that the user named, as it stands in {@code PORT_<number>}; 0 if none. */
    public int requested(Port port) {
        return switch (mode) {
            case HOST -> port.servicePort();
            case BRIDGE, NAMED -> port.containerPort();
        };
    }

    public Exposure exposure(int index) {
        return ports.get(index).exposure();
    }

    /** Returns the indexes of the TCP ports that the proxies serve. */
    public IntStream served() {
        return IntStream.range(0, ports.size()).filter(index -> ports.get(index).isServed());
    }

    /** Returns the indexes of the UDP ports that Moorage's own proxy serves. */
    public IntStream servedOverUdp() {
        return IntStream.range(0, ports.size())
                .filter(index -> ports.get(index).protocol().equals("udp") && proxyPort(index) != 0);
    }

    /** Returns the port on which the proxies listen; 0 if it is not published, or the instances need that port on their hosts. */
    public int proxyPort(int index) {
        var port = ports.get(index);
        return port.exposure().published().isEmpty() || port.servicePort() == demanded(port) ? 0 : port.servicePort();
    }

    /** Returns the {@link #proxyPort} if the user has asked for it to be public, which Traefik requires, and otherwise 0. */
    public int traefikPort(int index) {
        int number = proxyPort(index);
        return switch (exposure(index).proxy().traefik()) {
            case NEVER -> 0;
            case IF_CHOSEN -> isChosen(number) ? number : 0;
            case ALWAYS -> number;
        };
    }

    /** A service port in the automatic range may have been assigned, and clients send it back with every update. */
    public static boolean isChosen(int servicePort) {
        return servicePort != 0
                && (servicePort < AppLimits.SERVICE_PORT_FIRST || servicePort > AppLimits.SERVICE_PORT_LAST);
    }

    /** Returns each port's host port, or its container port if it has none. */
    public List<Integer> reachable(List<Integer> assigned) {
        var reachable = new ArrayList<>(assigned);
        for (int i = 0; i < reachable.size(); i++) {
            if (assigned.get(i) == UNPUBLISHED) {
                reachable.set(i, ports.get(i).inside(UNPUBLISHED));
            }
        }
        return reachable;
    }

    /** Returns a copy whose ports have the given service ports. */
    public Networking withServicePorts(List<Integer> numbers) {
        return withPorts(IntStream.range(0, ports.size())
                .mapToObj(i -> ports.get(i).withServicePort(numbers.get(i)))
                .toList());
    }

    public List<Integer> servicePorts() {
        return ports.stream().map(Port::servicePort).toList();
    }

    public Networking withPorts(List<Port> changed) {
        return new Networking(mode, changed, requirePorts);
    }
}
