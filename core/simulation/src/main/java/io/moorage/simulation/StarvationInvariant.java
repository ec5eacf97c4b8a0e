package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.FilterSet;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersUnanswered;
import io.moorage.engine.change.LiveChange.RolesRevived;
import io.moorage.engine.change.LiveChange.RolesSuppressed;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * I17: nobody who wants offers goes without any for longer than {@link #BOUND} while others are offered what it may have and does not
 * refuse. Where roles have quotas, those decide, and nothing is judged.
 */
final class StarvationInvariant {
    static final Duration BOUND = Duration.ofMinutes(10);

    private final OfferRules rules;
    private final Map<FrameworkId, Instant> waitsSince = new HashMap<>();
    private final Map<FrameworkId, Map<Refused, Instant>> refusesUntil = new HashMap<>();

    private record Refused(Role role, AgentId agent) {}

    StarvationInvariant(OfferRules rules) {
        this.rules = rules;
    }

    /** What a turn broke. */
    Optional<String> brokenBy(Turn turn) {
        for (var change : turn.changes()) {
            if (change instanceof OffersMade made) {
                var broken = made(turn.after(), made);
                if (broken.isPresent()) {
                    return broken;
                }
            } else {
                follow(change);
            }
        }
        return Optional.empty();
    }

    private void follow(Change change) {
        switch (change) {
            case EpochStarted c -> {
                waitsSince.clear();
                refusesUntil.clear();
            }
            case FilterSet c ->
                refusesUntil
                        .computeIfAbsent(c.frameworkId(), id -> new HashMap<>())
                        .merge(
                                new Refused(c.role(), c.agentId()),
                                c.until(),
                                (one, other) -> one.isAfter(other) ? one : other);
            case FrameworkConnected c -> forget(c.frameworkId());
            case FrameworkUpdated c -> forget(c.frameworkId());
            case RolesRevived c ->
                refusesUntil
                        .getOrDefault(c.frameworkId(), new HashMap<>())
                        .keySet()
                        .removeIf(refused -> c.roles().contains(refused.role()));
            case RolesSuppressed c -> waitsSince.remove(c.frameworkId());
            case OffersUnanswered c -> waitsSince.remove(c.frameworkId());
            default -> {}
        }
    }

    private void forget(FrameworkId id) {
        waitsSince.remove(id);
        refusesUntil.remove(id);
    }

    private Optional<String> made(ClusterState state, OffersMade made) {
        boolean quotas = state.decided().roles().values().stream()
                .anyMatch(role -> !role.quota().equals(Quota.NONE));
        for (var framework : state.live().frameworks().values()) {
            var id = framework.id();
            if (quotas
                    || !framework.connected()
                    || !state.live().offers().offeredTo(id).isEmpty()) {
                waitsSince.remove(id);
                continue;
            }
            var since = waitsSince.computeIfAbsent(id, key -> made.madeAt());
            var missed = made.madeAt().isBefore(since.plus(BOUND))
                    ? Optional.<AgentId>empty()
                    : missed(state, framework, made);
            if (missed.isPresent()) {
                return Optional.of(
                        "I17: '%s' has wanted offers since %s, but agent '%s' was offered to other frameworks."
                                .formatted(id.value(), since, missed.get().value()));
            }
        }
        return Optional.empty();
    }

    private Optional<AgentId> missed(ClusterState state, LiveFramework framework, OffersMade made) {
        var refuses = refusesUntil.getOrDefault(framework.id(), Map.of());
        for (ClaimantOffers column : made.columns()) {
            for (int row = 0; row < column.size(); row++) {
                var agent = column.agents().get(row);
                var offered = column.resources().get(row);
                boolean may = framework.info().roles().stream()
                        .filter(role -> !framework.suppressed().contains(role))
                        .anyMatch(role -> offered.allocatableTo(role).equals(offered)
                                && mayBeOffered(state, framework, role, agent));
                boolean refused = framework.info().roles().stream()
                        .anyMatch(role -> refuses.getOrDefault(new Refused(role, agent), Instant.MIN)
                                .isAfter(made.madeAt()));
                if (may && !refused) {
                    return Optional.of(agent);
                }
            }
        }
        return Optional.empty();
    }

    private boolean mayBeOffered(ClusterState state, LiveFramework framework, Role role, AgentId agent) {
        return framework.info().offerTerms(role).slice().isEmpty()
                && state.agent(agent)
                        .filter(known -> rules.mayBeOffered(framework.info(), role, known.info()))
                        .isPresent();
    }
}
