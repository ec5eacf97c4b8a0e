package io.moorage.api.demand;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.OfferConstraints;
import java.util.List;

/**
 * The agents on which waiting tasks can run. An agent must meet every condition.
 *
 * @param constraints as for offers, except that scalar, range and set attributes are compared as text
 * @param only the permitted agents, or empty for all
 * @param except agents that the framework has ruled out, for example because they already run the workload
 * @param tasksPerAgentMax how many of the waiting tasks may share an agent
 * @param runtimes the runtimes that the tasks need, such as {@link io.moorage.api.RuntimeStatus#DOCKER}
 */
@Experimental
public record AgentChoice(
        OfferConstraints constraints,
        List<AgentId> only,
        List<AgentId> except,
        int tasksPerAgentMax,
        List<String> runtimes) {
    public static final int AGENTS_MAX = 50_000;
    public static final AgentChoice ANY =
            new AgentChoice(OfferConstraints.NONE, List.of(), List.of(), Integer.MAX_VALUE, List.of());

    public AgentChoice {
        only = List.copyOf(only);
        except = List.copyOf(except);
        runtimes = List.copyOf(runtimes);
        if (tasksPerAgentMax < 1) {
            throw new IllegalArgumentException(
                    "The number of tasks per agent must be at least 1; got %d.".formatted(tasksPerAgentMax));
        }
        if (only.size() + except.size() > AGENTS_MAX) {
            throw new IllegalArgumentException(
                    "A shape names %d agents (limit %d).".formatted(only.size() + except.size(), AGENTS_MAX));
        }
    }
}
