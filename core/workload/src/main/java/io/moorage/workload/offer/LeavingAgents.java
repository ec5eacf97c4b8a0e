package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Filters;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.scheduler.SchedulerCall.AcceptInverseOffers;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The agents that a framework has agreed to vacate. Vacating starts {@link AgentOffer#SOON} before the maintenance
 * window, when placement on the agent also stops.
 *
 * <p>The master does not report a cancelled window to a framework that has already responded. Responses therefore use a
 * one-minute filter, and an agent is dropped if the inverse offer is not repeated or the agent is offered without a
 * window. There is at most one entry per agent that runs the framework's tasks.
 */
@Experimental
public final class LeavingAgents {
    static final Filters ANSWER = new Filters(Duration.ofMinutes(1));
    /** So that a question that comes late finds the agent leaving still. */
    static final Duration KEPT = ANSWER.refuse().multipliedBy(3);

    private final Map<AgentId, Window> agents = new HashMap<>();

    private record Window(Instant opens, Instant until) {
        Instant leavingFrom() {
            return opens.minus(AgentOffer.SOON);
        }
    }

    /** Records and accepts all of the given inverse offers. */
    public void asked(Turn turn, List<InverseOffer> offers) {
        for (var offer : offers) {
            agents.put(
                    offer.agentId(),
                    new Window(offer.unavailability().start(), turn.now().plus(KEPT)));
        }
        turn.call(new AcceptInverseOffers(offers.stream().map(InverseOffer::id).toList(), ANSWER));
    }

    /** Updates the recorded windows from the current maintenance information in the offers. */
    public void offered(List<Offer> offers) {
        for (var offer : offers) {
            agents.computeIfPresent(
                    offer.agentId(),
                    (id, known) -> offer.unavailability()
                            .map(window -> new Window(window.start(), known.until()))
                            .orElse(null));
        }
    }

    /** Returns whether the framework should be vacating the agent now. */
    public boolean leaving(AgentId id, Instant now) {
        return Optional.ofNullable(agents.get(id))
                .filter(window -> now.isBefore(window.until()) && !now.isBefore(window.leavingFrom()))
                .isPresent();
    }

    /** Removes expired entries and returns the next time at which an agent must be vacated or an entry expires. */
    public Optional<Instant> nextChange(Instant now) {
        agents.values().removeIf(window -> !now.isBefore(window.until()));
        return agents.values().stream()
                .flatMap(window -> Stream.of(window.leavingFrom(), window.until()))
                .filter(now::isBefore)
                .min(Instant::compareTo);
    }
}
