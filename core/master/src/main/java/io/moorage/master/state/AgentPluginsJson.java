package io.moorage.master.state;

import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.protocol.api.PluginApi;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.json.JsonArray;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The plugins that agents report, as the native API shows them. */
public final class AgentPluginsJson {
    private AgentPluginsJson() {}

    /** Returns one entry for each plugin of each agent, sorted by plugin and hostname. */
    public static List<PluginApi.PluginOnAgent> of(ClusterState state) {
        return state.decided().agents().values().stream()
                .flatMap(agent -> state.live().agent(agent).stream()
                        .flatMap(AgentPluginsJson::entries)
                        .map(entry ->
                                new PluginApi.PluginOnAgent(entry, agent.id().value(), agent.hostname())))
                .sorted(Comparator.comparing((PluginApi.PluginOnAgent entry) ->
                                entry.plugin().id())
                        .thenComparing(PluginApi.PluginOnAgent::hostname))
                .toList();
    }

    public static JsonArray of(LiveAgent agent) {
        return new JsonArray(entries(agent).map(RecordWriter::write).toList());
    }

    public static Stream<PluginApi.AgentPlugin> entries(LiveAgent agent) {
        return agent.info().plugins().stream()
                .map(plugin -> new PluginApi.AgentPlugin(
                        plugin.id(),
                        plugin.version(),
                        plugin.sha256(),
                        plugin.provides(),
                        agent.connected() ? plugin.state() : "UNKNOWN",
                        agent.connected() ? plugin.reason() : "The agent is disconnected."));
    }
}
