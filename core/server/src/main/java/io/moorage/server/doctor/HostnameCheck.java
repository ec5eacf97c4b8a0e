package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.AgentRuntimes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Reports hostnames that do not identify one agent. */
final class HostnameCheck {
    private HostnameCheck() {}

    static List<String> warnings(List<JsonNode> agents) {
        var ids = new TreeMap<String, List<String>>();
        var warnings = new ArrayList<String>();
        for (var agent : agents) {
            var name = agent.path("hostname").asText();
            var id = agent.path("id").asText().replaceFirst(".*-", "");
            ids.computeIfAbsent(name, first -> new ArrayList<>()).add(id);
            if (name.equals("localhost") && !agent.path("ip").asText("::1").matches("127\\..*|::1")) {
                warnings.add("agent %s at %s is named 'localhost'. Restart it with --hostname."
                        .formatted(id, agent.path("ip").asText()));
            }
        }
        ids.forEach((name, same) -> {
            if (same.size() > 1) {
                warnings.add(("agents %s share the name '%s', so constraints and commands cannot tell them apart. "
                                + "Restart them with --hostname, or mark a replaced one gone.")
                        .formatted(AgentRuntimes.hosts(same), name));
            }
        });
        return warnings;
    }
}
