package io.moorage.master.state;

import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.stream.Stream;

/** The plugins that agents report, as the native API shows them. */
public final class AgentPluginsJson {
    private AgentPluginsJson() {}

    /** Returns one entry for each plugin of each agent, sorted by plugin and hostname. */
    public static JsonArray of(ClusterState state) {
        return new JsonArray(state.decided().agents().values().stream()
                .flatMap(agent -> state.live().agent(agent).stream()
                        .flatMap(live -> entries(live)
                                .map(entry ->
                                        entry.put("agent", agent.id().value()).put("hostname", agent.hostname()))))
                .sorted(Comparator.comparing((JsonObject entry) -> entry.getString("id"))
                        .thenComparing(entry -> entry.getString("hostname")))
                .toList());
    }

    public static JsonArray of(LiveAgent agent) {
        return new JsonArray(entries(agent).toList());
    }

    private static Stream<JsonObject> entries(LiveAgent agent) {
        return agent.info().plugins().stream()
                .map(plugin -> new JsonObject()
                        .put("id", plugin.id())
                        .put("version", plugin.version())
                        .put("sha256", plugin.sha256())
                        .put("provides", plugin.provides())
                        .put("state", agent.connected() ? plugin.state() : "UNKNOWN")
                        .put("reason", agent.connected() ? plugin.reason() : "The agent is disconnected."));
    }
}
