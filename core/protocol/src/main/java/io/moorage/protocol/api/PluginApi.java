package io.moorage.protocol.api;

import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.MANAGE_PLUGINS;
import static io.moorage.protocol.Permission.READ;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The plugins of the master and its agents. */
public final class PluginApi {
    private static final String CHANGED = "The change has taken effect.";
    private static final String UNCHANGED = "The change was rejected, and the plugins run as before.";

    public static final Operation<Empty, PluginList> LIST_PLUGINS = Operation.get(
                    "/plugins", READ, "List the plugins of the master and the agents")
            .with(Parameter.flag("agents", "Whether to fill agent_plugins.").with("default", true))
            .returns(PluginList.class);

    public static final Operation<InstallRequest, Plugin> INSTALL_PLUGIN = Operation.post(
                    "/plugins", MANAGE_PLUGINS, "Install a zip from the master's plugin directory")
            .accepts(InstallRequest.class)
            .or(409, UNCHANGED, schema("Message"))
            .returns(200, CHANGED, Plugin.class);

    public static final Operation<Empty, Plugin> REMOVE_PLUGIN = Operation.delete(
                    "/plugins/{pluginId}", MANAGE_PLUGINS, "Remove a plugin")
            .or(409, UNCHANGED, schema("Message"))
            .returns(200, CHANGED, Plugin.class);

    public static final Operation<RestartRequest, Plugin> RESTART_PLUGIN = Operation.post(
                    "/plugins/{pluginId}/restart", MANAGE_PLUGINS, "Reload a plugin; its tasks keep running")
            .accepts(RestartRequest.class)
            .or(409, UNCHANGED, schema("Message"))
            .returns(200, CHANGED, Plugin.class);

    public record PluginList(
            List<Plugin> plugins,
            @Field(name = "agent_plugins") List<PluginOnAgent> agentPlugins) {}

    public record Plugin(
            String id,
            String version,
            String source,
            boolean bundled,
            String sha256,
            @Field(name = "out_of_process") boolean outOfProcess,
            @Field("The process in which the plugin runs.") String place,
            String state,
            String reason,
            List<String> paths,
            String framework,

            @Field("The number of callbacks that threw an exception.")
            long errors,

            @Field("The number of queued events.") int mailbox,
            List<PluginStop> stops) {
        /** Returns the ID, or the file name if the zip is unreadable. */
        public String name() {
            return id.isEmpty() ? source.substring(source.lastIndexOf('/') + 1) : id;
        }
    }

    public record PluginStop(Instant at, String reason) {}

    public record AgentPlugin(String id, String version, String sha256, String provides, String state, String reason) {}

    public record PluginOnAgent(@Field(inline = true) AgentPlugin plugin, String agent, String hostname) {}

    public record InstallRequest(
            String file,
            String sha256,
            @Field(schema = "PluginSettings") Optional<JsonNode> settings) {}

    public record RestartRequest(
            @Field(schema = "PluginSettings") Optional<JsonNode> settings,
            @Field(name = "out_of_process") Optional<Boolean> outOfProcess) {}

    private PluginApi() {}
}
