package io.moorage.engine.command.maintenance;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOffer;
import io.moorage.api.Unavailability;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.LiveChange.InverseOfferEnded;
import io.moorage.engine.change.LiveChange.InverseOfferMade;
import io.moorage.engine.change.LiveChange.InverseStandingForgotten;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.DrainMoves;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.state.InverseStanding;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Makes inverse offers what the state asks for: each connected framework with a task that is not over, on an agent that is here and has
 * a window, has one outstanding or has answered and waits; nobody else has. Unlike in Mesos, resources that are only offered count for
 * nothing: their offer tells of the window itself.
 */
public final class InverseOfferRound {
    /** Longer than the interval at which plugins have a drain's inverse offer repeated. */
    private static final Duration MACHINE_WAIT = Duration.ofSeconds(5);

    private final View view;
    private final BiPredicate<FrameworkId, AgentId> machineExpected;
    private final Instant now;
    private final Result.Draft draft = new Result.Draft();
    private final Map<FrameworkId, List<InverseOffer>> made = new LinkedHashMap<>();
    private long number;

    private InverseOfferRound(View view, BiPredicate<FrameworkId, AgentId> machineExpected, Instant now) {
        this.view = view;
        this.machineExpected = machineExpected;
        this.now = now;
        number = view.live().inverseOffers().nextNumber();
    }

    /** For agents of which something has changed that matters here. */
    public static Result.Outcome of(
            View view, Collection<AgentId> agents, BiPredicate<FrameworkId, AgentId> machineExpected, Instant now) {
        var round = new InverseOfferRound(view, machineExpected, now);
        agents.forEach(round::look);
        round.made.forEach((framework, offers) ->
                Outbox.send(view, round.draft, framework, new SchedulerEvent.InverseOffers(offers)));
        return round.draft.build();
    }

    private void look(AgentId id) {
        var agent = view.agent(id);
        var window = agent.flatMap(known -> DrainMoves.window(view, id)
                .or(() -> view.decided().maintenance().windowOf(known.info())));
        var occupants = window.isPresent()
                ? agent.filter(LiveAgent::connected).map(this::occupants).orElse(Map.of())
                : Map.<FrameworkId, Incarnation>of();
        for (var standing : view.live().inverseOffers().of(id)) {
            var framework = standing.frameworkId();
            var occupant = Optional.ofNullable(occupants.get(framework));
            if (!window.equals(Optional.of(standing.unavailability()))
                    || view.live().framework(framework).isEmpty()) {
                rescind(standing);
                draft.change(new InverseStandingForgotten(id, framework));
            } else if (standing.outstanding().isPresent()
                    && occupant.filter(standing::isOutstanding).isEmpty()) {
                rescind(standing);
                draft.change(new InverseOfferEnded(id, framework));
            }
        }
        window.ifPresent(
                planned -> occupants.forEach((framework, incarnation) -> ask(framework, incarnation, id, planned)));
    }

    /** The connected frameworks that run something there. */
    private Map<FrameworkId, Incarnation> occupants(LiveAgent agent) {
        var occupants = new LinkedHashMap<FrameworkId, Incarnation>();
        // Mesos' frameworks expect inverse offers only for maintenance.
        boolean maintenance =
                view.decided().maintenance().windowOf(agent.info()).isPresent();
        for (var task : agent.tasks().values()) {
            if (!task.latest().terminal()
                    && (maintenance || DrainMoves.isPlugin(view, task.key().frameworkId()))) {
                view.live()
                        .framework(task.key().frameworkId())
                        .flatMap(LiveFramework::incarnation)
                        .ifPresent(incarnation -> occupants.put(task.key().frameworkId(), incarnation));
            }
        }
        return occupants;
    }

    /** Only who heard it is told. */
    private void rescind(InverseStanding standing) {
        standing.outstanding().ifPresent(offer -> {
            boolean listens = view.live()
                    .framework(standing.frameworkId())
                    .flatMap(LiveFramework::incarnation)
                    .filter(offer.incarnation()::equals)
                    .isPresent();
            if (listens) {
                draft.effect(new SendToFramework(
                        standing.frameworkId(),
                        offer.incarnation(),
                        new SchedulerEvent.RescindInverseOffer(offer.id())));
            }
        });
    }

    private void ask(FrameworkId framework, Incarnation incarnation, AgentId agentId, Unavailability window) {
        boolean waits = view.live()
                .inverseOffers()
                .find(agentId, framework)
                .filter(standing -> standing.unavailability().equals(window))
                .filter(standing -> !standing.mayAsk(incarnation, now))
                .isPresent();
        if (waits) {
            return;
        }
        var id = view.live().inverseOffers().idOf(number++);
        draft.change(new InverseOfferMade(id, framework, agentId, window, incarnation, now));
        made.computeIfAbsent(framework, key -> new ArrayList<>())
                .add(new InverseOffer(
                        id,
                        framework,
                        agentId,
                        window,
                        DrainMoves.window(view, agentId).map(Unavailability::start),
                        Optional.of(now.plus(MACHINE_WAIT)).filter(until -> machineExpected.test(framework, agentId))));
    }
}
