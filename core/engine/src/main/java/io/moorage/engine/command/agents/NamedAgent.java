package io.moorage.engine.command.agents;

import io.moorage.api.AgentId;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.AdmittedAgent;
import java.util.function.Function;

/** The agent that an operator names. */
public final class NamedAgent {
    private NamedAgent() {}

    /** Does it to the agent, or refuses where there is none. */
    public static Result handle(View view, AgentId id, String verb, Function<AdmittedAgent, Result> action) {
        return view.decided()
                .agent(id)
                .map(agent -> agent.gone() ? MarkAgentGoneHandler.refusal(agent, verb) : action.apply(agent))
                .orElseGet(() -> new Result.Refusal(
                        RefusalCode.CALLER_NOT_FOUND,
                        "Cannot %s agent '%s': no such agent. Run 'moor agents' to list agents."
                                .formatted(verb, id.value())));
    }
}
