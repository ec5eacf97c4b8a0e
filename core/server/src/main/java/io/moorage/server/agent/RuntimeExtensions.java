package io.moorage.server.agent;

import io.moorage.agent.daemon.plugins.ExtensionRegistry;
import io.moorage.agent.runtime.extension.AgentExtensions;
import io.moorage.agent.runtime.extension.ExtensionException;
import io.moorage.agent.runtime.plugged.PluginRuntimes;
import io.moorage.agent.runtime.plugged.RuntimeExtension;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.hosting.PluginRefusedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Passes the extensions that the agent daemon loads to the runtimes. */
record RuntimeExtensions(AgentExtensions extensions, PluginRuntimes runtimes) implements ExtensionRegistry {
    @Override
    public Optional<String> removalProblem(String pluginId) {
        return runtimes.removalProblem(pluginId);
    }

    @Override
    public void put(String pluginId, List<AgentExtension> loaded, List<Containerizer> ownRuntimes)
            throws PluginRefusedException {
        var added = ownRuntimes.stream()
                .map(runtime -> runtimes.extension(pluginId, runtime))
                .toList();
        try {
            extensions.put(
                    pluginId, Stream.concat(loaded.stream(), added.stream()).toList());
            added.forEach(RuntimeExtension::activate);
        } catch (ExtensionException e) {
            throw new PluginRefusedException("Cannot activate the plugin: %s.".formatted(e.getMessage()), e);
        }
    }

    @Override
    public void remove(String pluginId) {
        extensions.remove(pluginId);
    }

    @Override
    public void fail(String pluginId, String reason) {
        extensions.fail(pluginId, reason);
    }

    @Override
    public void failReclaim(String pluginId, String reason) {
        extensions.reclaim().failedToLoad(pluginId, reason);
    }

    @Override
    public boolean failed(String pluginId) {
        return extensions.failed(pluginId);
    }

    @Override
    public Optional<String> problem(String pluginId) {
        return extensions.problem(pluginId);
    }

    @Override
    public void close() {
        extensions.close();
    }
}
