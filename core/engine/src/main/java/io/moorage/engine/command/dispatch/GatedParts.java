package io.moorage.engine.command.dispatch;

import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.Result.Outcome;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import java.util.Optional;

/**
 * The parts of one command, without those that exceed a registry command or that another master could not read. A rejected part changes
 * nothing: the reason is logged, and the caller gets an error instead of a confirmation.
 */
public final class GatedParts implements Handlers.Parts {
    private final Handlers.Parts parts;
    private final CapabilityGate gate;
    private Optional<Result.Refusal> rejection = Optional.empty();

    public GatedParts(Handlers.Parts parts, CapabilityGate gate) {
        this.parts = parts;
        this.gate = gate;
    }

    @Override
    public View view() {
        return parts.view();
    }

    @Override
    public void accept(Outcome outcome) {
        var problem = gate.registryProblem(outcome.changes())
                .map(cause -> new Result.Refusal(
                        RefusalCode.OPERATOR_UPGRADE_REQUIRED,
                        "Cannot store the change: %s. Upgrade and start all masters.".formatted(cause)))
                .or(() -> gate.sizeProblem(outcome.changes())
                        .map(cause -> new Result.Refusal(
                                RefusalCode.CALLER_INVALID,
                                "Cannot store the change: %s. Make it smaller.".formatted(cause))));
        if (problem.isPresent()) {
            rejection = problem;
        }
        var allowed =
                problem.isEmpty() ? outcome : rejected(outcome, problem.get().sentence());
        parts.accept(rejection.isEmpty() ? allowed : unconfirmed(allowed, rejection.get()));
    }

    private static Outcome rejected(Outcome outcome, String message) {
        var draft = new Result.Draft().effect(new Effect.Note(message));
        outcome.effects().stream().filter(Effect.Confirm.class::isInstance).forEach(draft::effect);
        return draft.build();
    }

    private static Outcome unconfirmed(Outcome outcome, Result.Refusal refusal) {
        var effects = outcome.effects().stream()
                .map(effect -> effect instanceof Effect.Confirm confirm
                        ? new Effect.Refuse(confirm.ticket(), refusal.code(), refusal.sentence())
                        : effect)
                .toList();
        return new Outcome(outcome.changes(), effects);
    }
}
