package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentPluginStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The agents that report the same plugin in the same state. */
record AgentPluginRow(AgentPluginStatus plugin, boolean connected, List<String> hostnames) {
    private static final int HOSTNAMES_MAX = 10;

    static final Listing<AgentPluginRow> LIST = new Listing<>(
                    "id",
                    Comparator.comparing((AgentPluginRow row) -> row.plugin.toString())
                            .thenComparing(AgentPluginRow::connected))
            .search(row -> List.of(row.plugin.id(), row.plugin.provides(), String.join(" ", row.hostnames)))
            .status(AgentPluginRow::status, List.of("failed", "unhealthy", "unknown", "running"))
            .sort("id", row -> row.plugin.id())
            .sort("agents", row -> row.hostnames.size());

    static List<AgentPluginRow> all(ClusterState state) {
        var groups = new HashMap<Map.Entry<AgentPluginStatus, Boolean>, AgentPluginRow>();
        for (var agent : state.agents()) {
            for (var plugin : agent.info().plugins()) {
                groups.computeIfAbsent(
                                Map.entry(plugin, agent.connected()),
                                key -> new AgentPluginRow(plugin, agent.connected(), new ArrayList<>()))
                        .hostnames
                        .add(agent.info().hostname());
            }
        }
        return List.copyOf(groups.values());
    }

    private String status() {
        return connected ? plugin.state().toLowerCase(Locale.ROOT) : "unknown";
    }

    ObjectNode toJson() {
        var json = JsonText.object()
                .put("id", plugin.id())
                .put("version", plugin.version())
                .put("sha256", plugin.sha256())
                .put("provides", plugin.provides())
                .put("status", status())
                .put("reason", connected ? plugin.reason() : "The agent is disconnected.")
                .put("agents", hostnames.size());
        hostnames.stream().sorted().limit(HOSTNAMES_MAX).forEach(json.putArray("hostnames")::add);
        return json;
    }
}
