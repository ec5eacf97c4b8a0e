package io.moorage.discovery.catalog;

import java.util.List;

/**
 * Where a healthy task listens.
 *
 * @param ip the task's own address on a named network, and otherwise its agent's
 * @param hostPorts the ports at the agent's address
 * @param ports the ports at {@code ip}
 */
public record TaskAddress(
        String id,
        String name,
        String framework,
        String agentId,
        String ip,
        List<Integer> hostPorts,
        List<Port> ports) {
    /** A port. The name may be empty, and the protocol may be a comma-separated list. */
    public record Port(String name, String protocol, int number) {}
}
