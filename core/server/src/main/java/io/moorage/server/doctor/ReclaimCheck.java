package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.agent.daemon.reclaim.ReclaimStatusFile;
import io.moorage.cli.client.AgentRuntimes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports where reclaim is off and why. */
final class ReclaimCheck {
    private ReclaimCheck() {}

    /**
     * Returns one line for each reason.
     *
     * @param agents the cluster's agents; empty if no master responds
     * @param localAgents the data directories of the running agents on this host
     */
    static List<String> warnings(List<JsonNode> agents, List<Path> localAgents) {
        var places = new LinkedHashMap<String, List<String>>();
        for (var agent : agents) {
            if (agent.at("/reclaim/reason").isTextual()) {
                add(
                        places,
                        agent.at("/reclaim/reason").asText(),
                        agent.path("hostname").asText());
            }
        }
        var reported = List.copyOf(places.keySet());
        for (var data : localAgents) {
            ReclaimStatusFile.offReason(data)
                    .filter(reason -> !reported.contains(reason))
                    .ifPresent(reason -> add(places, reason, "this host's agent in '%s'".formatted(data)));
        }
        return places.entrySet().stream()
                .map(entry -> "off on %s: %s.".formatted(AgentRuntimes.hosts(entry.getValue()), entry.getKey()))
                .toList();
    }

    static long enabled(List<JsonNode> agents) {
        return agents.stream()
                .filter(agent -> agent.at("/reclaim/enabled").asBoolean())
                .count();
    }

    private static void add(Map<String, List<String>> places, String reason, String place) {
        places.computeIfAbsent(reason, absent -> new ArrayList<>()).add(place);
    }
}
