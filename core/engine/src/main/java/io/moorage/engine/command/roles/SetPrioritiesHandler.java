package io.moorage.engine.command.roles;

import io.moorage.engine.change.DurableChange.RolePrioritySet;
import io.moorage.engine.command.Command.SetPriorities;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import java.time.Instant;

/** Sets priorities of roles; nothing is ended for that alone. */
public final class SetPrioritiesHandler implements Handler<SetPriorities> {
    @Override
    public Result handle(View view, SetPriorities command, Instant now) {
        var wrong = DecidedRoles.tooMany(view, command.priorities().keySet());
        if (wrong.isPresent()) {
            return new Result.Refusal(RefusalCode.CALLER_INVALID, wrong.get());
        }
        var draft = new Result.Draft();
        command.priorities().forEach((role, priority) -> {
            var before = view.decided().role(role).priority();
            if (!before.equals(priority)) {
                draft.change(new RolePrioritySet(role, priority));
                draft.effect(new Note("An operator set the priority of role '%s' to %s (previously %s)."
                        .formatted(
                                role.value(),
                                priority.map(Object::toString).orElse("the inherited value"),
                                before.map(Object::toString).orElse("the inherited value"))));
            }
        });
        return draft.build();
    }
}
