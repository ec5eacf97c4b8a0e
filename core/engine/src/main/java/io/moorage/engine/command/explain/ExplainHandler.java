package io.moorage.engine.command.explain;

import io.moorage.engine.command.Command.Explain;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result.Outcome;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.explain.Explainer;
import java.time.Instant;
import java.util.List;

/** Answers why somebody is not offered more. Changes nothing. */
public final class ExplainHandler implements Handler<Explain> {
    private final Explainer explainer;

    public ExplainHandler(Explainer explainer) {
        this.explainer = explainer;
    }

    @Override
    public Outcome handle(View view, Explain command, Instant now) {
        var state = view.state();
        var effect = explainer
                .unknown(state, command.question())
                .<Effect>map(sentence -> new Effect.Refuse(command.ticket(), RefusalCode.CALLER_NOT_FOUND, sentence))
                .orElseGet(() -> explained(view, command, now));
        return new Outcome(List.of(), List.of(effect));
    }

    private Effect explained(View view, Explain command, Instant now) {
        var state = view.state();
        var explanation = explainer.explain(state, command.question(), now);
        return new Effect.Explain(command.ticket(), explanation, explainer.left(state, explanation));
    }
}
