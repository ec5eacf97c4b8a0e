package io.moorage.protocol.api;

import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.MANAGE_PLUGINS;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** The plugins of the master and its agents. */
public final class PluginApi {
    public static final Operation<Empty, Void> LIST_PLUGINS = Operation.get(
                    "/plugins", READ, "List the plugins of the master and the agents")
            .with(Parameter.flag("agents", "Whether to fill agent_plugins.").with("default", true))
            .returns(schema("PluginList"));

    public static final Operation<Void, Void> INSTALL_PLUGIN = Operation.post(
                    "/plugins", MANAGE_PLUGINS, "Install a zip from the master's plugin directory")
            .accepts(schema("InstallRequest"))
            .returns(schema("Plugin"));

    public static final Operation<Empty, Void> REMOVE_PLUGIN = Operation.delete(
                    "/plugins/{pluginId}", MANAGE_PLUGINS, "Remove a plugin")
            .returns(schema("Plugin"));

    public static final Operation<Void, Void> RESTART_PLUGIN = Operation.post(
                    "/plugins/{pluginId}/restart", MANAGE_PLUGINS, "Reload a plugin; its tasks keep running")
            .accepts(schema("RestartRequest"))
            .returns(schema("Plugin"));

    private PluginApi() {}
}
