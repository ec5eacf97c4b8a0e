package io.moorage.engine.explain;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.allocation.AllocationIndex;
import io.moorage.engine.allocation.ClaimantReview;
import io.moorage.engine.allocation.QuotaHold;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.rule.OfferRule;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** One claimant and one agent: what rules ask about. */
final class Pair {
    private final Explained explained;
    private final ClaimantReview review;
    private final LiveAgent agent;
    private final Resources free;
    private final Resources usable;
    private final Resources left;

    /** What is the same of all pairs of one question. */
    record Explained(
            ClusterState state,
            AllocationIndex index,
            RecentDecisions recent,
            Resources wanted,
            Instant now,
            Optional<Elsewhere> elsewhere) {}

    Pair(Explained explained, ClaimantReview review, LiveAgent agent) {
        this.explained = explained;
        this.review = review;
        this.agent = agent;
        free = review.free(agent.slot());
        usable = review.usable(free);
        left = review.left(agent.slot());
    }

    ClaimantReview review() {
        return review;
    }

    LiveAgent agent() {
        return agent;
    }

    String agentId() {
        return agent.id().value();
    }

    boolean clusterOnHold() {
        return explained.state().decided().held();
    }

    Instant now() {
        return explained.now();
    }

    /** The newest answer of the framework because of which offers are kept away until then, if it is remembered. */
    Optional<Decision> answered(Instant until) {
        return explained.recent().of(review.claimant().frameworkId()).reversed().stream()
                .filter(decision -> decision.keepsAwayUntil(until))
                .findFirst();
    }

    /** The allocator that decides, if it does so elsewhere. */
    Optional<Elsewhere> elsewhere() {
        return explained.elsewhere();
    }

    Resources wanted() {
        return explained.wanted();
    }

    Resources free() {
        return free;
    }

    /** What of it is free that this claimant may have. */
    Resources usable() {
        return usable;
    }

    /** What of that is left after everybody had a turn. */
    Resources left() {
        return left;
    }

    /** What the next cycle offers of it. */
    Resources granted() {
        return review.granted(agent.slot());
    }

    /** Why an operator wants nothing offered of it; empty if nobody does. */
    Optional<String> withheld() {
        return explained.state().decided().agent(agent.id()).flatMap(AdmittedAgent::withheld);
    }

    /** The rule about frameworks and agents that keeps them apart, if one does. */
    Optional<OfferRule> barring() {
        var claimant = review.claimant();
        return review.barred(agent.slot())
                ? framework()
                        .flatMap(framework -> review.rules()
                                .forClaimant(explained.state().decided(), claimant.frameworkId(), claimant.role())
                                .refusal(framework, claimant.role(), agent.info()))
                : Optional.empty();
    }

    /** What quotas would hold back of what is wanted even if nobody had an offer. What is reserved for it here, and no task holds, counts already. */
    List<QuotaHold> holdsOnceAnswered() {
        var reserved =
                TooMuchReserved.own(this).filter(kind -> !Holdings.counts(kind)).minusUpTo(agent.used());
        var rest = Amounts.lack(wanted(), reserved);
        return rest.isEmpty()
                ? List.of()
                : review.holdsOnceAnswered(
                        rest, explained.state().live().offers().all());
    }

    /** Reservations of some of the agent to roles that the claimant is not in. */
    List<Reservation> reservedForOthers(Resources some) {
        return some.special().stream()
                .map(resource -> resource.kind().reservation())
                .flatMap(Optional::stream)
                .filter(reservation -> !review.claimant().role().within(reservation.role()))
                .distinct()
                .sorted(Comparator.comparing(Reservation::role, Role.BY_TREE))
                .toList();
    }

    Optional<FrameworkInfo> framework() {
        return explained
                .state()
                .live()
                .framework(review.claimant().frameworkId())
                .map(LiveFramework::info);
    }

    String frameworkName(LiveTask task) {
        var id = task.key().frameworkId();
        return explained
                .state()
                .decided()
                .framework(id)
                .map(framework -> framework.info().name())
                .orElse(id.value());
    }

    /** Those that the framework has not answered, of any agent. */
    List<MadeOffer> unanswered() {
        return explained.state().live().offers().of(review.claimant().frameworkId());
    }

    /** Those to anybody in that role or below it. */
    Stream<MadeOffer> offersWithin(Role role) {
        return StreamSupport.stream(explained.state().live().offers().all().spliterator(), false)
                .filter(offer -> offer.role().within(role));
    }

    /** Returns the agent's offers that include regular resources. */
    List<MadeOffer> offers() {
        return explained.index().offersOf(explained.state(), agent.id()).stream()
                .filter(offer -> isRegular(offer.resources()))
                .toList();
    }

    Supplier<List<MadeOffer>> allOffers() {
        return explained.state().live().offers()::all;
    }

    private boolean isRegular(Resources held) {
        return !agent.lendsIdleResources()
                || !held.anyRevocable()
                || !held.nonRevocable().scalars().isEmpty();
    }

    List<MadeOffer> ownOffers() {
        return offers().stream()
                .filter(offer -> offer.roleOf(review.claimant().frameworkId())
                        .equals(Optional.of(review.claimant().role())))
                .toList();
    }

    /** Those that hold something, the largest first. */
    List<LiveTask> holders() {
        return agent.tasks().values().stream()
                .filter(task ->
                        !task.latest().terminal() && isRegular(task.info().resources()))
                .sorted(Comparator.<LiveTask>comparingLong(
                                task -> -task.info().resources().flattened().thousandths(Resources.MEM))
                        .thenComparing(task -> task.key().taskId().value()))
                .toList();
    }
}
