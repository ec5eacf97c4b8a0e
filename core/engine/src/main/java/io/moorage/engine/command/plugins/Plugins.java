package io.moorage.engine.command.plugins;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.engine.change.DurableChange.PluginConfigured;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.WantedPlugin;
import java.util.Map;
import java.util.Optional;

/** What handlers ask of plugins. */
public final class Plugins {
    private Plugins() {}

    /** The framework that the incarnation speaks for. Empty for an older incarnation: what it says is void. */
    public static Optional<LiveFramework> connected(View view, PluginId pluginId, Incarnation incarnation) {
        return view.decided()
                .plugin(pluginId)
                .frameworkId()
                .flatMap(id -> view.live().framework(id))
                .filter(framework -> framework.incarnation().equals(Optional.of(incarnation)));
    }

    /** Starts a result that stores the plugin's settings if they differ from the stored ones. */
    static Result.Draft configure(View view, PluginId pluginId, Map<String, String> settings) {
        var draft = new Result.Draft();
        return view.decided().plugin(pluginId).settings().equals(settings)
                ? draft
                : draft.change(new PluginConfigured(pluginId, settings));
    }

    /** Whether the plugin's zip is wanted; empty if no operator said anything of it. */
    static Optional<WantedPlugin.Standing> standing(View view, PluginId pluginId) {
        return view.decided().plugin(pluginId).wanted().map(WantedPlugin::standing);
    }
}
