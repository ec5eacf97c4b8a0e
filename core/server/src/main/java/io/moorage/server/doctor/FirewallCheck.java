package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentPluginStatus;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.protocol.api.RulesApi;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports the agents that lack the {@code firewall} plugin in a cluster that uses it, and monitoring that it blocks. */
final class FirewallCheck {
    private FirewallCheck() {}

    /** Names the agents that cannot enforce the launch policy's {@code protect_services}, if it has that. */
    static Optional<String> unenforced(RulesApi.Rules rules, List<JsonNode> agents) {
        boolean required = setting(rules).isObject();
        var lacking = without(
                agents,
                plugin -> plugin.path("provides").asText().contains(AgentPluginStatus.PORT_FILTER + " ")
                        && plugin.path("state").asText().equals("RUNNING"));
        return required && !lacking.isEmpty()
                ? Optional.of(("%s cannot enforce 'protect_services': tenants' work is not placed there, and services "
                                + "that already run there may be open. Install nftables there, and restart "
                                + "the agent as root.")
                        .formatted(AgentRuntimes.hosts(lacking)))
                : Optional.empty();
    }

    /**
     * Warns if protected services cannot be scraped.
     *
     * @param targets fetches Prometheus' targets
     */
    static Optional<String> monitoring(RulesApi.Rules rules, List<JsonNode> agents, Supplier<JsonNode> targets) {
        var setting = setting(rules);
        if (!setting.isObject()) {
            return Optional.empty();
        }
        if (!setting.path("monitoring_roles").isEmpty()
                || !setting.path("monitoring_addresses").isEmpty()) {
            return Optional.of(connected(agents)
                            .filter(FirewallCheck::predatesMonitoring)
                            .map(agent -> agent.path("hostname").asText())
                            .toList())
                    .filter(old -> !old.isEmpty())
                    .map(old -> "%s cannot admit monitoring. Run 'moor plugin install firewall' there."
                            .formatted(AgentRuntimes.hosts(old)));
        }
        var closed = targets.get()
                .valueStream()
                .map(target -> target.path("labels"))
                .filter(labels -> labels.has("__meta_marathon_protected"))
                .map(labels -> labels.path("__meta_marathon_app").asText())
                .distinct()
                .toList();
        return closed.isEmpty()
                ? Optional.empty()
                : Optional.of(("'protect_services' admits no monitoring to the port 'metrics' of %s. Add "
                                + "'monitoring_roles' or 'monitoring_addresses' to it.")
                        .formatted(AgentRuntimes.hosts(closed)));
    }

    /** An installed plugin keeps its version when the agent is upgraded. */
    private static boolean predatesMonitoring(JsonNode agent) {
        return agent.path("plugins")
                .valueStream()
                .anyMatch(plugin -> plugin.path("id").asText().equals("firewall")
                        && plugin.path("version").asText().startsWith("0.4."));
    }

    static JsonNode setting(RulesApi.Rules rules) {
        return UserJson.parseAll(rules.launchPolicyText(), new SourceMap()).stream()
                .findFirst()
                .orElseGet(Json::object)
                .path("protect_services");
    }

    /** The plugins of other agents are unknown. */
    private static Stream<JsonNode> connected(List<JsonNode> agents) {
        return agents.stream().filter(agent -> agent.path("connected").asBoolean(true));
    }

    private static List<String> without(List<JsonNode> agents, Predicate<JsonNode> plugin) {
        return connected(agents)
                .filter(agent -> agent.path("plugins").valueStream().noneMatch(plugin))
                .map(agent -> agent.path("hostname").asText())
                .toList();
    }

    static Optional<String> warning(List<JsonNode> agents) {
        var lacking = without(agents, plugin -> plugin.path("id").asText().equals("firewall"));
        return lacking.isEmpty() || lacking.size() == connected(agents).count()
                ? Optional.empty()
                : Optional.of(
                        "missing on %s, where protected engines cannot start. Install nftables there, and restart the agent as root."
                                .formatted(AgentRuntimes.hosts(lacking)));
    }
}
