package io.moorage.engine.command.agents;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOfferStatus;
import io.moorage.api.Unavailability;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.InverseStanding;
import io.moorage.engine.state.LiveAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The first phase of a native drain, in which plugins get inverse offers and move their tasks. The kills begin at the
 * deadline, or once each plugin has left the agent, declined or failed to respond.
 */
public final class DrainMoves {
    /** How long a plugin that ignores inverse offers delays a drain. */
    public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private DrainMoves() {}

    /** Returns the end of the phase, if there is to be one. Repeating a drain can only shorten it. */
    static Optional<Instant> deadline(AdmittedAgent agent, Duration time, Instant now) {
        if (!time.isPositive()) {
            return Optional.empty();
        }
        var requested = now.plus(time);
        return agent.drain().isEmpty()
                ? Optional.of(requested)
                : agent.moveUntil().map(known -> known.isBefore(requested) ? known : requested);
    }

    public static Optional<Unavailability> window(View view, AgentId id) {
        return view.decided()
                .agent(id)
                .flatMap(AdmittedAgent::moveUntil)
                .map(at -> new Unavailability(at, Optional.empty()));
    }

    public static boolean isPlugin(View view, FrameworkId id) {
        return view.framework(id)
                .filter(framework ->
                        framework.plugin().isPresent() && framework.tornDownAt().isEmpty())
                .isPresent();
    }

    /** Starts the kills if the phase is over. */
    public static Result.Outcome settle(View view, AgentId id, Instant now) {
        var window = window(view, id);
        if (window.isEmpty()
                || view.decided().held()
                || (now.isBefore(window.get().start()) && waits(view, id, window.get(), now))) {
            return Result.Outcome.NOTHING;
        }
        var drain = view.decided().agent(id).flatMap(AdmittedAgent::drain).orElseThrow();
        var draft = new Result.Draft().change(new DurableChange.AgentDrainStarted(id, drain.config(), drain.since()));
        view.agent(id).ifPresent(live -> DrainAgentHandler.tell(draft, live, Optional.of(drain.config())));
        return draft.build();
    }

    private static boolean waits(View view, AgentId id, Unavailability window, Instant now) {
        var agent = view.agent(id).filter(LiveAgent::connected);
        return agent.isEmpty()
                || view.decided().volumes().anyHeldBy(id)
                || agent.get().tasks().values().stream()
                        .filter(task -> !task.latest().terminal())
                        .map(task -> task.key().frameworkId())
                        .distinct()
                        .filter(framework -> isPlugin(view, framework))
                        .anyMatch(framework -> view.live()
                                .inverseOffers()
                                .find(id, framework)
                                .filter(standing -> standing.unavailability().equals(window) && stays(standing, now))
                                .isEmpty());
    }

    private static boolean stays(InverseStanding standing, Instant now) {
        return standing.status() == InverseOfferStatus.DECLINE
                || (standing.status() == InverseOfferStatus.UNKNOWN
                        && !now.isBefore(standing.statusAt().plus(RESPONSE_TIMEOUT)));
    }
}
