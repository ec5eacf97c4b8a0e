package io.moorage.engine.command.frameworks;

import io.moorage.api.scheduler.SchedulerCall.UpdateFramework;
import io.moorage.engine.command.Command.FrameworkBatch;
import io.moorage.engine.command.Result.Refusal;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.rule.LegalConstraints;
import java.util.Optional;

/** Whether a framework may be heard at all. */
public final class FrameworkCalls {
    private FrameworkCalls() {}

    public static Optional<Refusal> refusal(View view, FrameworkBatch command) {
        if (Frameworks.connected(view, command.frameworkId(), command.incarnation())
                .isEmpty()) {
            return Optional.of(stale());
        }
        return command.batch().calls().stream()
                .filter(UpdateFramework.class::isInstance)
                .flatMap(call -> LegalConstraints.problem(((UpdateFramework) call).info()).stream())
                .map(sentence -> new Refusal(RefusalCode.CALLER_INVALID, sentence))
                .findFirst();
    }

    /** In Mesos' words. */
    static Refusal stale() {
        return new Refusal(RefusalCode.CALLER_STALE, "Framework is not subscribed");
    }
}
