package io.moorage.server.options;

import io.moorage.api.PluginId;
import io.moorage.cli.client.FailedException;
import io.moorage.master.settings.PluginKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The plugin settings of a master or an agent, from its flags and its config file. */
public final class PluginSettingsOption {
    @Option(
            names = "--set",
            paramLabel = "PLUGIN.KEY=VALUE",
            description = "a plugin setting; may be repeated. In a config file: plugin.PLUGIN.KEY=VALUE")
    private Map<String, String> flags = new TreeMap<>();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    public Map<PluginId, Map<String, String>> byPlugin() {
        var byPlugin = new HashMap<PluginId, Map<String, String>>();
        for (var source : List.of(ConfigFile.pluginSettings(Objects.requireNonNull(command)), flags)) {
            source.forEach((name, value) -> {
                try {
                    PluginKeys.put(byPlugin, name, value);
                } catch (IllegalArgumentException e) {
                    throw FailedException.usage(
                            "Invalid plugin setting '%s'.".formatted(name),
                            String.valueOf(e.getMessage()),
                            "Write PLUGIN.KEY=VALUE, or PLUGIN/KEY=VALUE if the plugin ID contains a dot.");
                }
            });
        }
        return byPlugin;
    }
}
