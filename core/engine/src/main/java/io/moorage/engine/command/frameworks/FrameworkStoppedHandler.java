package io.moorage.engine.command.frameworks;

import io.moorage.engine.command.Command.FrameworkStopped;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Instant;

/** Nobody speaks for a framework any more; a stream that another one took over from is nobody's. */
public final class FrameworkStoppedHandler implements Handler<FrameworkStopped> {
    @Override
    public Result handle(View view, FrameworkStopped command, Instant now) {
        return Frameworks.connected(view, command.incarnation())
                .map(framework -> Frameworks.disconnect(view, framework, now))
                .orElse(Result.Outcome.NOTHING);
    }
}
