package io.moorage.agent.runtime.health;

import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;

/**
 * The addresses at which a container's ports are probed.
 *
 * @param agentIp the address that the agent advertises, and on which it publishes mapped ports
 * @param agentHostname what tasks receive as {@code HOST}; it may resolve to yet another address of this host
 * @param containerIp the container's own address; empty in the host's network
 * @param pid of the container's first process; 0 if unknown
 */
record ProbeHosts(String agentIp, String agentHostname, String containerIp, long pid) {
    /**
     * Returns the addresses to try in turn until one accepts a connection; never empty. The first is the one that
     * clients use, so a failure names it. Evaluate the stream lazily: the last element needs a name lookup.
     */
    Stream<String> of(ContainerConfig container, int port, boolean ipv6) {
        var loopback = ipv6 ? "::1" : "127.0.0.1";
        if (containerIp.isEmpty()) {
            // A task in the host's network chooses what it binds.
            var candidates = ipv6
                    ? (agentIp.contains(":") ? List.of(agentIp, loopback) : List.of(loopback))
                    : List.of(agentIp, loopback, agentHostname);
            return candidates.stream().distinct().filter(host -> host.equals(loopback) || isLocal(host));
        }
        if (isPublished(container, port)) {
            return Stream.of(isLocal(agentIp) ? agentIp : loopback);
        }
        return Stream.of(containerIp);
    }

    /**
     * Returns whether a port is the container's own, at the addresses of a check of {@code checked}. A check or a redirect
     * can name any port, and must not pass the firewall of another task.
     */
    boolean owns(ContainerConfig container, int checked, int port) {
        return (!containerIp.isEmpty() && !isPublished(container, checked))
                || container.hostPorts().ranges().stream()
                        .anyMatch(range -> range.begin() <= port && port <= range.end());
    }

    /** Services name the host port; Mesos frameworks name the port inside the container. */
    static boolean isPublished(ContainerConfig container, int port) {
        return container.portMappings().stream()
                .anyMatch(mapping ->
                        mapping.hostPort() == port && !mapping.protocol().equalsIgnoreCase("udp"));
    }

    /** Behind NAT the advertised address is not this host's, and no task can listen on it. */
    private static boolean isLocal(String host) {
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(host, 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the host and port as they appear in a URL. */
    static String authority(String host, int port) {
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    }
}
