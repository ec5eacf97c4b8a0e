package io.moorage.workload.gang;

import io.moorage.api.AgentId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.Value.Ranges;
import io.moorage.workload.spec.TaskBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The agent and ports of a member, known before any member launches.
 *
 * @param rank the member's position in {@link Gang#members}
 * @param location the attributes to store with the task, for {@link Gang#running}
 */
@Experimental
public record Assignment(
        Member member,
        int rank,
        AgentId agentId,
        String host,
        String ip,
        List<Integer> ports,
        Map<String, String> location) {
    public Assignment {
        ports = List.copyOf(ports);
        location = Map.copyOf(location);
    }

    /** Returns {@code IP:PORT} with the first port, or only the IP address if the member has no ports. */
    public String address() {
        return ports.isEmpty() ? ip : (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + ports.getFirst();
    }

    /** Returns {@code GANG_RANK}, {@code GANG_SIZE} and {@code GANG_PEERS}, the comma-separated addresses by rank. */
    public Map<String, String> variables(List<Assignment> gang) {
        return Map.of(
                "GANG_RANK",
                Integer.toString(rank),
                "GANG_SIZE",
                Integer.toString(gang.size()),
                "GANG_PEERS",
                gang.stream().map(Assignment::address).collect(Collectors.joining(",")));
    }

    /** Starts the member's task with its ports, the given variables, {@code HOST}, {@code HOST_IP} and {@code PORT0} onwards. */
    public TaskBuilder task(Map<String, String> variables) {
        var all = new HashMap<>(Map.of("HOST", host, "HOST_IP", ip));
        for (int i = 0; i < ports.size(); i++) {
            all.put("PORT" + i, ports.get(i).toString());
        }
        all.putAll(variables);
        return new TaskBuilder(member.spec(), all)
                .excluding(member.excludedAgents().keySet())
                .ports(
                        portRanges(),
                        ports.stream()
                                .map(port -> new ContainerInfo.PortMapping(port, port, "tcp"))
                                .toList());
    }

    Resources resources() {
        return member.spec().sizes().toResources().with(Resources.PORTS, portRanges());
    }

    private Ranges portRanges() {
        return new Ranges(
                ports.stream().map(port -> new Value.Range(port, port)).toList());
    }
}
