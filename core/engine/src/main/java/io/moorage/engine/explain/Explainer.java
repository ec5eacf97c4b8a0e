package io.moorage.engine.explain;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.engine.allocation.AllocationIndex;
import io.moorage.engine.allocation.Allocator;
import io.moorage.engine.allocation.PlanReview;
import io.moorage.engine.allocation.Snapshot;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.explain.Explanation.NobodyThere;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.explain.Question.Subject.OfRole;
import io.moorage.engine.state.ClusterState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Answers questions: has the allocator plan the next cycle, and asks the rules about each agent that the plan does not grant. What would
 * be offered is thus what the cycle offers; that a rule says no wherever it does not is held against each other in tests.
 */
public final class Explainer {
    /** Claimants that one answer lists, by role and framework. */
    public static final int CLAIMANTS_MAX = 10;

    /** Agents that are named of those of which the same is said. */
    public static final int EXAMPLES_MAX = 3;

    private final Function<Instant, Planner> planners;
    private final AllocationIndex index;
    private final RecentDecisions recent;
    private final Function<Role, Optional<StarvedNote>> starved;

    /**
     * Who makes the next plan.
     *
     * @param elsewhere the allocator that does, if it does not do so here; {@code allocator} then grants nothing
     */
    public record Planner(Allocator allocator, Optional<Elsewhere> elsewhere) {}

    /**
     * @param index settled whenever a question is asked; read only
     * @param starved what was done for a role, or one above it, that lacks some of its guarantee
     */
    public Explainer(
            Function<Instant, Planner> planners,
            AllocationIndex index,
            RecentDecisions recent,
            Function<Role, Optional<StarvedNote>> starved) {
        this.starved = starved;
        this.planners = planners;
        this.index = index;
        this.recent = recent;
    }

    /** Why the question has no answer: it names what is not there. */
    public Optional<String> unknown(ClusterState state, Question question) {
        return question.agentId()
                .filter(id -> state.decided().agent(id).isEmpty())
                .map(id -> "Agent '%s' has never registered. Run 'moor agents' to list agents.".formatted(id.value()))
                .or(() -> unknown(state, question.subject()));
    }

    private static Optional<String> unknown(ClusterState state, Question.Subject subject) {
        return switch (subject) {
            case OfFramework f ->
                state.live().framework(f.frameworkId()).isPresent()
                        ? Optional.empty()
                        : Optional.of(
                                "Framework '%s' has not subscribed since this master became the leader. See /moorage/v1/state for subscribed frameworks."
                                        .formatted(f.frameworkId().value()));
            case OfRole r ->
                claimants(state, r).isEmpty() && !meansAnything(state, r.role())
                        ? Optional.of(
                                "Role '%s' is not in use: no framework is subscribed to it or its child roles, and it has no quota, weight, priority or reservation. Specify a role that a framework is subscribed to."
                                        .formatted(r.role().value()))
                        : Optional.empty();
        };
    }

    private static boolean meansAnything(ClusterState state, Role role) {
        return state.decided().roles().containsKey(role)
                || state.agents().stream()
                        .anyMatch(agent ->
                                !agent.info().resources().reserved(role).isEmpty());
    }

    private static List<Claimant> claimants(ClusterState state, Question.Subject subject) {
        return switch (subject) {
            case OfFramework f ->
                state.live()
                        .framework(f.frameworkId())
                        .map(framework -> f.select(framework.info().roles()).stream()
                                .map(role -> new Claimant(f.frameworkId(), role))
                                .sorted(Comparator.comparing(Claimant::role, Role.BY_TREE))
                                .toList())
                        .orElse(List.of());
            case OfRole r ->
                state.live().frameworks().values().stream()
                        .flatMap(framework -> framework.info().roles().stream()
                                .filter(role -> role.within(r.role()))
                                .map(role -> new Claimant(framework.id(), role)))
                        .sorted(Comparator.comparing(Claimant::role, Role.BY_TREE)
                                .thenComparing(
                                        claimant -> claimant.frameworkId().value()))
                        .toList();
        };
    }

    /** Answers a question of which nothing is {@link #unknown}. */
    public Explanation explain(ClusterState state, Question question, Instant now) {
        var planner = planners.apply(now);
        var review = new PlanReview(planner.allocator(), index);
        var ofAgents = state.decided().clusterResources().without(question.wanted());
        var asked = new Pair.Explained(state, index, recent, ofAgents, now, planner.elsewhere());
        var all = claimants(state, question.subject());
        var explained = all.stream()
                .limit(CLAIMANTS_MAX)
                .map(claimant -> explain(asked, question, review, claimant))
                .toList();
        return new Explanation(now, explained, all.size(), nobody(question.subject(), all, review));
    }

    /** For an allocator elsewhere to say on it why it left what it did; absent if the explanation speaks of nothing that it left. */
    public Optional<Snapshot> left(ClusterState state, Explanation explanation) {
        return AllocatorReasons.wanted(explanation) ? Optional.of(index.snapshot(state, 0)) : Optional.empty();
    }

    private static Optional<NobodyThere> nobody(Question.Subject subject, List<Claimant> all, PlanReview review) {
        if (!all.isEmpty()) {
            return Optional.empty();
        }
        if (subject instanceof OfFramework framework && !framework.within().isEmpty()) {
            return Optional.of(new NobodyThere(
                    "The framework is not subscribed to any role of your token, so it receives no offers for them.",
                    List.of()));
        }
        if (!(subject instanceof OfRole asked)) {
            return Optional.of(new NobodyThere(
                    "The framework has no roles, so it receives no offers. Add a role with UPDATE_FRAMEWORK or by resubscribing.",
                    List.of()));
        }
        var role = asked.role();
        var quotas = review.quotas(role);
        boolean guaranteed = quotas.stream()
                .anyMatch(standing -> standing.role().equals(role)
                        && !standing.quota().guarantees().isEmpty());
        var sentence = "No framework is subscribed to role '%s' or its child roles, so the role receives no offers.%s"
                .formatted(role.value(), guaranteed ? " Its guaranteed resources are still kept free." : "");
        return Optional.of(new NobodyThere(sentence, quotas));
    }

    private ClaimantExplanation explain(Pair.Explained asked, Question question, PlanReview review, Claimant claimant) {
        var state = asked.state();
        var own = review.of(claimant.frameworkId(), claimant.role());
        var tally = new Tally(asked, own);
        var none = ClaimantRule.firstThatSaysNo(state, own);
        var lack = ClusterResourceLack.of(state, claimant.role(), question.wanted());
        if (none.isPresent()) {
            tally.nobody(none.get(), claimant);
        } else if (lack.isPresent()) {
            tally.lacksClusterResource(lack.get());
        } else {
            question.agentId()
                    .ifPresentOrElse(
                            id -> add(tally, state, id),
                            () -> state.decided().agents().values().stream()
                                    .filter(agent -> !agent.gone())
                                    .forEach(agent -> add(tally, state, agent.id())));
        }
        return new ClaimantExplanation(
                claimant,
                own.share(),
                state.decided().role(claimant.role()).weight(),
                own.before(),
                own.wanting(),
                outstanding(state, claimant),
                (int) state.decided().agents().values().stream()
                        .filter(agent -> !agent.gone())
                        .count(),
                tally.offered(),
                tally.refusals(),
                review.quotas(claimant.role()),
                starved.apply(claimant.role()),
                recent.of(claimant.frameworkId()));
    }

    private static void add(Tally tally, ClusterState state, AgentId id) {
        var awaited = Optional.ofNullable(state.live().awaited().get(id));
        state.agent(id)
                .ifPresentOrElse(
                        tally::add,
                        () -> awaited.ifPresentOrElse(
                                until -> tally.awaited(id, until),
                                () -> state.decided().agent(id).ifPresent(tally::away)));
    }

    private static int outstanding(ClusterState state, Claimant claimant) {
        return (int) state.live().offers().of(claimant.frameworkId()).stream()
                .map(MadeOffer::role)
                .filter(claimant.role()::equals)
                .count();
    }
}
