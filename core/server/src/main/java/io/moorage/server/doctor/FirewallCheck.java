package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.AgentRuntimes;
import java.util.List;
import java.util.Optional;

/** Reports the agents that lack the {@code firewall} plugin in a cluster that uses it. */
final class FirewallCheck {
    private FirewallCheck() {}

    static Optional<String> warning(List<JsonNode> agents) {
        var lacking = agents.stream()
                .filter(agent -> agent.path("plugins")
                        .valueStream()
                        .noneMatch(plugin -> plugin.path("id").asText().equals("firewall")))
                .map(agent -> agent.path("hostname").asText())
                .toList();
        return lacking.isEmpty() || lacking.size() == agents.size()
                ? Optional.empty()
                : Optional.of(
                        "missing on %s, where protected engines cannot start. Run 'moor plugin install firewall' there."
                                .formatted(AgentRuntimes.hosts(lacking)));
    }
}
