package io.moorage.engine.command.plugins;

import io.moorage.engine.change.DurableChange.PluginPlaced;
import io.moorage.engine.command.Command.PlacePlugin;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Instant;

/** Keeps where an operator wants a plugin to run. */
public final class PlacePluginHandler implements Handler<PlacePlugin> {
    @Override
    public Result handle(View view, PlacePlugin command, Instant now) {
        var draft = Plugins.configure(view, command.pluginId(), command.settings());
        if (view.decided().plugin(command.pluginId()).outOfProcess() == command.outOfProcess()) {
            return draft.build();
        }
        return draft.change(new PluginPlaced(command.pluginId(), command.outOfProcess()))
                .build();
    }
}
