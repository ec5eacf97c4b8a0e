package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.cli.client.MasterClient;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The agents that can run a container now.
 *
 * @param all entries of the master's list of agents
 */
record Agents(List<JsonNode> all) {
    static Agents read(MasterClient master) {
        return new Agents(master.get("/moorage/v1/state?partial=true&omitTasks=true")
                .orFail("Cannot list the agents.", "Run 'moor doctor' to diagnose the problem.")
                .json()
                .path("agents")
                .valueStream()
                .filter(agent -> agent.path("connected").asBoolean() && !agent.has("whyNotOffered"))
                .filter(agent -> agent.path("runtimes")
                        .valueStream()
                        .anyMatch(runtime -> runtime.path("name").asText().equals("docker")
                                && runtime.path("available").asBoolean()))
                .toList());
    }

    /** Returns the host with the most free memory. A rented machine comes last, because it is returned with its disk. */
    Optional<String> emptiest() {
        return all.stream()
                .max(Comparator.comparing(
                                (JsonNode agent) -> !agent.path("attributes").has(MachineAttributes.MACHINE))
                        .thenComparingDouble(Agents::freeMemory))
                .map(agent -> agent.path("hostname").asText());
    }

    private static double freeMemory(JsonNode agent) {
        return agent.at("/resources/mem").asDouble() - agent.at("/used/mem").asDouble();
    }
}
