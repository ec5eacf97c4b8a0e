package io.moorage.simulation;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.ResourceUse;
import io.moorage.engine.turn.Turn;
import java.util.Optional;
import java.util.stream.Stream;

/** I20: new offers of revocable resources exceed neither what is idle on their agent nor their role's limit. */
final class RevocableInvariant {
    private RevocableInvariant() {}

    static Optional<String> brokenBy(Turn turn) {
        var state = turn.after();
        for (var change : turn.changes()) {
            if (change instanceof LiveChange.OffersMade made) {
                for (var column : made.columns()) {
                    for (int row = 0; row < column.size(); row++) {
                        var offered = column.resources().get(row);
                        if (offered.anyRevocable()) {
                            var agent = state.agent(column.agents().get(row)).orElseThrow();
                            var problem =
                                    beyondIdle(state, agent).or(() -> beyondLimit(state, column.claimant(), offered));
                            if (problem.isPresent()) {
                                return problem;
                            }
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether a kill takes a revocable task for the sake of its own role's limit. */
    static boolean isEviction(ClusterState state, DurableChange.KillIntended kill) {
        return kill.agentId()
                .flatMap(state::agent)
                .map(agent -> agent.tasks().get(kill.task()))
                .filter(task -> task.info().resources().anyRevocable())
                .filter(task -> kill.preemption()
                        .filter(cause -> task.role().within(cause.role()))
                        .isPresent())
                .isPresent();
    }

    private static Optional<String> beyondIdle(ClusterState state, LiveAgent agent) {
        var offered = Resources.sum(state.live().offers().all().stream()
                .filter(offer -> offer.agentId().equals(agent.id()))
                .map(offer -> offer.resources().revocable().scalars())
                .toList());
        var idle = agent.unused()
                .scalars()
                .plus(agent.reclaimed())
                .minusUpTo(agent.used().revocable().scalars());
        return idle.contains(offered)
                ? Optional.empty()
                : Optional.of("I20: agent '%s' has %s idle, but %s is offered as revocable."
                        .formatted(agent.id().value(), idle, offered));
    }

    private static Optional<String> beyondLimit(ClusterState state, Claimant claimant, Resources offered) {
        if (!takesIdle(state, claimant.frameworkId(), claimant.role())) {
            return Optional.empty();
        }
        for (var role : state.decided().roles().values()) {
            if (claimant.role().within(role.role())) {
                var held = Holdings.of(state).usedWithin(role.role()).plus(revocableWithin(state, role.role()));
                for (var name : offered.revocable().scalars().byName().keySet()) {
                    if (held.thousandths(name) > role.quota().limit(name)) {
                        return Optional.of("I20: revocable offers bring role '%s' to %s, beyond its %s."
                                .formatted(role.role().value(), held, role.quota()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the revocable resources in tasks and offers that count towards a role's limit. */
    private static Resources revocableWithin(ClusterState state, Role role) {
        var offered = state.live().offers().all().stream()
                .filter(offer -> offer.role().within(role) && takesIdle(state, offer.frameworkId(), offer.role()))
                .map(MadeOffer::resources);
        var used = state.agents().stream()
                .flatMap(agent -> agent.uses().stream())
                .filter(use -> use.role().within(role) && takesIdle(state, use.frameworkId(), use.role()))
                .map(ResourceUse::resources);
        return Resources.sum(Stream.concat(offered, used)
                .map(held -> held.revocable().scalars())
                .toList());
    }

    private static boolean takesIdle(ClusterState state, FrameworkId frameworkId, Role role) {
        return state.live()
                .framework(frameworkId)
                .filter(framework -> framework.info().offerTerms(role).takesIdle())
                .isPresent();
    }
}
