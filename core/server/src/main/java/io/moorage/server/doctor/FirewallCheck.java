package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentPluginStatus;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.protocol.api.RulesApi;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reports the agents that lack the {@code firewall} plugin in a cluster that uses it. */
final class FirewallCheck {
    private FirewallCheck() {}

    /** Names the agents that cannot enforce the launch policy's {@code protect_services}, if it has that. */
    static Optional<String> unenforced(RulesApi.Rules rules, List<JsonNode> agents) {
        boolean required = rules.files().stream()
                .filter(file -> file.kind().equals("launchPolicy"))
                .flatMap(file -> file.text().stream())
                .anyMatch(text -> text.contains("\"protect_services\""));
        var lacking = without(
                agents.stream()
                        .filter(agent -> agent.path("connected").asBoolean(true))
                        .toList(),
                plugin -> plugin.path("provides").asText().contains(AgentPluginStatus.PORT_FILTER + " ")
                        && plugin.path("state").asText().equals("RUNNING"));
        return required && !lacking.isEmpty()
                ? Optional.of(("%s cannot enforce 'protect_services': tenants' work is not placed there, and services "
                                + "that already run there may be open. Upgrade the agent, install nftables and run "
                                + "'moor plugin install firewall' there.")
                        .formatted(AgentRuntimes.hosts(lacking)))
                : Optional.empty();
    }

    private static List<String> without(List<JsonNode> agents, Predicate<JsonNode> plugin) {
        return agents.stream()
                .filter(agent -> agent.path("plugins").valueStream().noneMatch(plugin))
                .map(agent -> agent.path("hostname").asText())
                .toList();
    }

    static Optional<String> warning(List<JsonNode> agents) {
        var lacking = without(agents, plugin -> plugin.path("id").asText().equals("firewall"));
        return lacking.isEmpty() || lacking.size() == agents.size()
                ? Optional.empty()
                : Optional.of(
                        "missing on %s, where protected engines cannot start. Run 'moor plugin install firewall' there."
                                .formatted(AgentRuntimes.hosts(lacking)));
    }
}
