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
            Optional<Exposure> exposure) {
        /** Creates a port of Marathon's syntax. */
        public Port(
                int containerPort,
                int hostPort,
                int servicePort,
                String protocol,
                Optional<String> name,
                SortedMap<String, String> labels) {
            this(containerPort, hostPort, servicePort, protocol, name, labels, Optional.empty());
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
