package io.moorage.engine.command.plugins;

import io.moorage.engine.command.Command.PluginStopped;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.frameworks.Frameworks;
import java.time.Instant;

/** A plugin's scheduler is gone. */
public final class PluginStoppedHandler implements Handler<PluginStopped> {
    @Override
    public Result handle(View view, PluginStopped command, Instant now) {
        return Plugins.connected(view, command.pluginId(), command.incarnation())
                .map(framework -> Frameworks.disconnect(view, framework, now))
                .orElse(Result.Outcome.NOTHING);
    }
}
