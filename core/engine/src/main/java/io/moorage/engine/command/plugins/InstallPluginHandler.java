package io.moorage.engine.command.plugins;

import io.moorage.engine.change.DurableChange.PluginWanted;
import io.moorage.engine.command.Command.InstallPlugin;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Instant;

/** Pins a plugin to the bytes of one zip, in place of those that were wanted before. */
public final class InstallPluginHandler implements Handler<InstallPlugin> {
    @Override
    public Result handle(View view, InstallPlugin command, Instant now) {
        var draft = Plugins.configure(view, command.pluginId(), command.settings());
        var wanted = view.decided().plugin(command.pluginId()).wanted();
        if (wanted.filter(one -> one.pins(command.version(), command.sha256())).isPresent()) {
            return draft.build();
        }
        return draft.change(new PluginWanted(command.pluginId(), command.version(), command.sha256()))
                .build();
    }
}
