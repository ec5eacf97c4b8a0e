package io.moorage.engine.command.roles;

import io.moorage.engine.change.DurableChange.RoleWeightSet;
import io.moorage.engine.command.Command.SetWeights;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.DecidedRole;
import java.time.Instant;
import java.util.Optional;

/** Sets weights of roles; what is held already stays where it is. */
public final class SetWeightsHandler implements Handler<SetWeights> {
    @Override
    public Result handle(View view, SetWeights command, Instant now) {
        var wrong = wrong(command)
                .or(() -> DecidedRoles.tooMany(view, command.weights().keySet()));
        if (wrong.isPresent()) {
            return new Result.Refusal(RefusalCode.CALLER_INVALID, wrong.get());
        }
        var draft = new Result.Draft();
        command.weights().forEach((role, weight) -> {
            double before = view.decided().role(role).weight();
            if (before != weight) {
                draft.change(new RoleWeightSet(role, weight));
                draft.effect(new Note("An operator set the weight of role '%s' to %s (previously %s)."
                        .formatted(role.value(), weight, before)));
            }
        });
        return draft.build();
    }

    private static Optional<String> wrong(SetWeights command) {
        return command.weights().entrySet().stream()
                .flatMap(entry -> DecidedRole.wrongWeight(entry.getKey(), entry.getValue()).stream())
                .findFirst();
    }
}
