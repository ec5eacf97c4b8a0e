package io.moorage.engine.command.frameworks;

import io.moorage.engine.command.Command.EndFramework;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Instant;

/** A framework ends itself; only the stream that speaks for it may. */
public final class EndFrameworkHandler implements Handler<EndFramework> {
    @Override
    public Result handle(View view, EndFramework command, Instant now) {
        if (Frameworks.connected(view, command.frameworkId(), command.incarnation())
                .isEmpty()) {
            return FrameworkCalls.stale();
        }
        var draft = new Result.Draft();
        TearDownFrameworkHandler.tearDown(view, draft, command.frameworkId(), now);
        return draft.build();
    }
}
