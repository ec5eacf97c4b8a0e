package io.moorage.testkit.allocation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.MinAllocatable;
import io.moorage.api.OfferSlice;
import io.moorage.api.Quota;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.ClaimantSet;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.LeftReason;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.PlanFault;
import io.moorage.api.allocation.RoleStanding;
import io.moorage.api.allocation.SnapshotAllocator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Allocators that are wrong in one way are each seen. */
class AllocatorContractTest {
    /** Plans on a snapshot in which a rule is missing. */
    private enum Blind {
        TO_REFUSALS(
                PlanFault.REFUSED,
                s -> agents(
                        s,
                        agent ->
                                new OfferableAgent(agent.id(), agent.info(), agent.free(), agent.barred(), List.of()))),
        TO_BARS(
                PlanFault.BARRED,
                s -> agents(
                        s,
                        agent -> new OfferableAgent(
                                agent.id(), agent.info(), agent.free(), ClaimantSet.NOBODY, agent.refused()))),
        TO_WHAT_IS_USED(
                PlanFault.NOT_FREE,
                s -> agents(
                        s,
                        agent -> new OfferableAgent(
                                agent.id(), agent.info(), agent.info().resources(), agent.barred(), agent.refused()))),
        TO_QUOTAS(
                PlanFault.OVER_QUOTA,
                s -> with(
                        s,
                        s.claimants(),
                        s.roles().stream()
                                .map(role -> new RoleStanding(role.role(), role.weight(), Quota.NONE, new TreeMap<>()))
                                .toList(),
                        s.frameworkOffersMax())),
        TO_SUPPRESSION(
                PlanFault.NOT_WANTED,
                s -> claimants(s, c -> claimant(c, true, c.offersHeld(), c.slice(), c.minimum()))),
        TO_MINIMUMS(
                PlanFault.BELOW_MINIMUM,
                s -> claimants(
                        s, c -> claimant(c, c.wants(), c.offersHeld(), c.slice(), new MinAllocatable(List.of())))),
        TO_SIZES(
                PlanFault.OTHER_SIZE,
                s -> claimants(s, c -> claimant(c, c.wants(), c.offersHeld(), Optional.empty(), c.minimum()))),
        TO_BOUNDS(PlanFault.ENOUGH_OFFERS, s -> with(s, s.claimants(), s.roles(), Integer.MAX_VALUE));

        private final PlanFault fault;
        private final UnaryOperator<AllocationSnapshot> sight;

        Blind(PlanFault fault, UnaryOperator<AllocationSnapshot> sight) {
            this.fault = fault;
            this.sight = sight;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldSeeAnAllocatorThatIsBlind(Blind blind) {
        // given
        SnapshotAllocator allocator = snapshot -> greedy(blind.sight.apply(snapshot));

        // when, then
        assertThatThrownBy(() -> new AllocatorChecks(() -> allocator).neverFaulty(blind.fault))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(blind.fault.sentence());
    }

    @Test
    void shouldSeeOneThatGrantsTheSameTwice() {
        // given
        SnapshotAllocator allocator = snapshot -> {
            var plan = new ArrayList<>(greedy(snapshot));
            plan.addAll(greedy(snapshot));
            return plan;
        };

        // when, then
        assertThatThrownBy(() -> new AllocatorChecks(() -> allocator).neverFaulty(PlanFault.NOT_FREE))
                .hasMessageContaining("not free");
    }

    @Test
    void shouldSeeOneThatGivesWhatIsReservedToOthers() {
        // given
        SnapshotAllocator allocator = snapshot -> snapshot.agents().stream()
                .map(agent -> new Grant(
                        agent.id(),
                        snapshot.claimants().getFirst().frameworkId(),
                        snapshot.claimants().getFirst().role(),
                        agent.free()))
                .toList();

        // when, then
        assertThatThrownBy(() -> new AllocatorChecks(() -> allocator).neverFaulty(PlanFault.OTHERS_RESERVATION))
                .hasMessageContaining("reserved for another role");
    }

    @Test
    void shouldSeeOneThatDrawsLots() {
        // given
        var random = new Random(1);
        SnapshotAllocator allocator = snapshot -> {
            var order = new ArrayList<>(snapshot.claimants());
            Collections.shuffle(order, random);
            return greedy(snapshot, order);
        };

        // when, then
        assertThatThrownBy(() -> new AllocatorChecks(() -> allocator).samePlan())
                .hasMessageContaining("different plans");
    }

    @Test
    void shouldSeeOneThatRemembers() {
        // given
        var plans = new int[1];
        SnapshotAllocator allocator = snapshot -> greedy(
                snapshot,
                plans[0]++ % 2 == 0
                        ? snapshot.claimants()
                        : snapshot.claimants().reversed());

        // when, then
        assertThatThrownBy(() -> new AllocatorChecks(() -> allocator).samePlan())
                .hasMessageContaining("different plans");
    }

    @Test
    void shouldSeeOneThatHasAFavourite() {
        assertThatThrownBy(() -> new AllocatorChecks(() -> AllocatorContractTest::greedy).nobodyStarves())
                .hasMessageContaining("is starved");
    }

    @Test
    void shouldSeeOneThatGrantsNothing() {
        assertThatThrownBy(() -> new AllocatorChecks(() -> snapshot -> List.of()).nobodyStarves())
                .hasMessageContaining("is starved");
    }

    @Test
    void shouldSeeOneThatGivesAReasonThatIsNone() {
        // given
        var allocator = new SnapshotAllocator() {
            @Override
            public List<Grant> plan(AllocationSnapshot snapshot) {
                return List.of();
            }

            @Override
            public Optional<LeftReason> whyLeft(AllocationSnapshot snapshot, OfferableAgent agent, Claimant claimant) {
                return Optional.of(new LeftReason("soon", true));
            }
        };

        // when, then
        assertThatThrownBy(() -> new AllocatorChecks(() -> allocator).reasonsHold())
                .hasMessageContaining("received nothing after responding")
                .hasMessageContaining("soon");
    }

    private static List<Grant> greedy(AllocationSnapshot snapshot) {
        return greedy(snapshot, snapshot.claimants());
    }

    private static List<Grant> greedy(AllocationSnapshot snapshot, List<Claimant> order) {
        var draft = new PlanDraft(snapshot);
        for (var claimant : order) {
            for (var agent : snapshot.agents()) {
                draft.grant(agent, claimant);
            }
        }
        return draft.plan();
    }

    private static AllocationSnapshot agents(AllocationSnapshot s, UnaryOperator<OfferableAgent> other) {
        return new AllocationSnapshot(
                s.number(),
                s.agents().stream().map(other).toList(),
                s.claimants(),
                s.roles(),
                s.total(),
                s.excluded(),
                s.frameworkOffersMax());
    }

    private static AllocationSnapshot claimants(AllocationSnapshot s, UnaryOperator<Claimant> other) {
        return with(s, s.claimants().stream().map(other).toList(), s.roles(), s.frameworkOffersMax());
    }

    private static AllocationSnapshot with(
            AllocationSnapshot s, List<Claimant> claimants, List<RoleStanding> roles, int offersMax) {
        return new AllocationSnapshot(s.number(), s.agents(), claimants, roles, s.total(), s.excluded(), offersMax);
    }

    private static Claimant claimant(
            Claimant c, boolean wants, int offersHeld, Optional<OfferSlice> slice, MinAllocatable minimum) {
        return new Claimant(
                c.number(),
                c.frameworkId(),
                c.role(),
                wants,
                c.held(),
                c.offersMade(),
                offersHeld,
                slice,
                minimum,
                c.capabilities());
    }
}
