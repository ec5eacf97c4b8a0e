package io.moorage.master.explain;

import io.moorage.api.AgentId;
import io.moorage.api.demand.Demand;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.sharing.FairShares;
import io.moorage.engine.sharing.status.Remedy;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.Sight;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Explains revocable work that waits for the revocable tasks of other roles. One instance serves one request. */
final class RevocableRemedies {
    static final String OVERTAKEN =
            "No idle resources are held now, so smaller revocable tasks can overtake this work.";

    static final String USE_REGULAR = "To keep its place, submit it without 'revocable'.";

    private static final double TOLERANCE = 1e-6;

    private final Obstacles obstacles;
    private final Supplier<FairShares> computeShares;
    private final EngineConfig config;
    private final Sight sight;
    private @Nullable FairShares shares;

    RevocableRemedies(Obstacles obstacles, Supplier<FairShares> computeShares, EngineConfig config, Sight sight) {
        this.obstacles = obstacles;
        this.computeShares = computeShares;
        this.config = config;
        this.sight = sight;
    }

    FairShares shares() {
        if (shares == null) {
            shares = computeShares.get();
        }
        return shares;
    }

    /** @param planned the planner's remedy. Any but an eviction or a hold is from a time when the demand was regular. */
    Optional<Remedy> remedy(Demand demand, Optional<Remedy> planned, Instant now) {
        if (planned.filter(remedy -> remedy.kind() == Remedy.Kind.PREEMPTING || remedy.kind() == Remedy.Kind.HOLDING)
                .isPresent()) {
            return planned;
        }
        var tasks = obstacles.revocableTasks(demand);
        if (tasks.isEmpty() || demand.since().isAfter(now)) {
            return Optional.empty();
        }
        boolean below = shares().used(demand.role()) < shares().fair(demand.role()) - TOLERANCE;
        boolean anyAbove = tasks.stream()
                .map(LiveTask::role)
                .distinct()
                .anyMatch(role -> shares().used(role) > shares().fair(role) + TOLERANCE);
        return Optional.of(Remedy.of(below && anyAbove ? Remedy.Kind.BLOCKED : Remedy.Kind.AT_FAIR_SHARE));
    }

    /** Explains a result of {@link #remedy}. */
    Cause explain(Demand demand, Remedy.Kind kind, Function<AgentId, String> agentName) {
        if (kind == Remedy.Kind.PREEMPTING) {
            return new Cause(
                    Cause.Type.SHARING,
                    "Revocable tasks of a role above its fair share are being evicted to make room.",
                    "");
        }
        if (kind == Remedy.Kind.HOLDING) {
            return new Cause(
                    Cause.Type.SHARING,
                    "The master is holding idle resources for this work until enough revocable tasks have finished.",
                    "");
        }
        var tasks = obstacles.revocableTasks(demand);
        return new Cause(
                Cause.Type.SHARING,
                "The idle resources of %s are in use by %s. Role '%s' has %d%% of the cluster as revocable resources, and its fair share is %d%%. %s"
                        .formatted(
                                agentName.apply(tasks.getFirst().agentId()),
                                obstacles.name(tasks),
                                demand.role().value(),
                                Math.round(shares().used(demand.role()) * 100),
                                Math.round(shares().fair(demand.role()) * 100),
                                OVERTAKEN),
                USE_REGULAR + " " + fix(kind));
    }

    private String fix(Remedy.Kind kind) {
        if (!sight.flags()) {
            return "Ask an operator for a larger share or more capacity.";
        }
        if (kind == Remedy.Kind.AT_FAIR_SHARE) {
            return "Raise its weight with 'moor weight set', or add capacity.";
        }
        return config.fairShareAfter()
                .map(delay ->
                        "The master evicts revocable tasks after a wait of %d s, if that makes room and leaves the shares fairer."
                                .formatted(delay.toSeconds()))
                .orElse("To take back resources above a fair share, start the master with --fair-share-after.");
    }
}
