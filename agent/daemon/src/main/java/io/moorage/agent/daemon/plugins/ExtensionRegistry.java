package io.moorage.agent.daemon.plugins;

import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.hosting.PluginRefusedException;
import java.util.List;
import java.util.Optional;

/** The runtimes' set of active extensions. */
public interface ExtensionRegistry extends AutoCloseable {
    /** Activates a plugin's extensions in place of its previous ones, which stay if this throws. */
    void put(String pluginId, List<AgentExtension> extensions, List<Containerizer> runtimes)
            throws PluginRefusedException;

    /** Returns why a plugin must stay for now. Does not block. */
    Optional<String> removalProblem(String pluginId);

    /** Closes a plugin's extensions and clears its failure. */
    void remove(String pluginId);

    /** Fails every launch until the plugin is put or removed. */
    void fail(String pluginId, String reason);

    /** Turns reclaim off until the plugin is put or removed. */
    void failReclaim(String pluginId, String reason);

    /** Returns whether launches fail because of this plugin. Does not block. */
    boolean failed(String pluginId);

    /** Returns why a plugin has failed or is unhealthy. Does not block. */
    Optional<String> problem(String pluginId);

    @Override
    void close();
}
