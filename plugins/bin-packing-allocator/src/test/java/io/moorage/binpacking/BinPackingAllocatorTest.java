package io.moorage.binpacking;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.MinAllocatable;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.ClaimantSet;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.RefusedBundle;
import io.moorage.api.allocation.RoleStanding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BinPackingAllocatorTest {
    private static final Resources AGENT = Resources.of(4, 4096, 0);

    private final List<OfferableAgent> agents = new ArrayList<>();
    private final List<Claimant> claimants = new ArrayList<>();
    private final List<RoleStanding> roles = new ArrayList<>();

    private void agent(String id, double freeCpus, int... refusing) {
        agent(id, Resources.of(freeCpus, 1024 * freeCpus, 0), refusing);
    }

    private void agent(String id, Resources free, int... refusing) {
        var info = new AgentInfo(id, "10.0.0.1", 5051, AGENT, new TreeMap<>(), "test");
        var refused = List.of(new RefusedBundle(AGENT, ClaimantSet.of(refusing)));
        agents.add(new OfferableAgent(new AgentId(id), info, free, ClaimantSet.NOBODY, refused));
    }

    private void claimant(String role, double heldCpus, long offersMade, int offersHeld) {
        int number = claimants.size();
        claimants.add(new Claimant(
                number,
                new FrameworkId("f" + number),
                new Role(role),
                true,
                new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(heldCpus))),
                offersMade,
                offersHeld,
                Optional.empty(),
                MinAllocatable.DEFAULT,
                Set.of()));
    }

    private void role(String role, double weight, Quota quota) {
        roles.add(new RoleStanding(new Role(role), weight, quota, new TreeMap<>()));
    }

    private AllocationSnapshot snapshot() {
        var total = new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(12), Resources.MEM, Scalar.of(12_288)));
        return new AllocationSnapshot(1, agents, claimants, roles, total, Set.of(), Integer.MAX_VALUE);
    }

    /** As "framework agent", in the order of the plan. */
    private List<String> plan() {
        return new BinPackingAllocator()
                .plan(snapshot()).stream().map(BinPackingAllocatorTest::text).toList();
    }

    private static String text(Grant grant) {
        return grant.frameworkId().value() + " " + grant.agentId().value();
    }

    @Test
    void shouldOfferTheFullestAgentFirstAndTheIdleOneLast() {
        // given
        agent("idle", 4);
        agent("half", 2);
        agent("full", 1);
        claimant("web", 0, 0, 0);
        claimant("web", 1, 0, 0);
        claimant("web", 2, 0, 0);

        // when, then
        assertThat(plan()).containsExactly("f0 full", "f1 half", "f2 idle");
    }

    @Test
    void shouldOfferOneAtATime() {
        // given
        agent("half", 2);
        agent("full", 1);
        claimant("web", 0, 0, 0);
        claimant("web", 0, 0, 1);

        // when, then
        assertThat(plan()).containsExactly("f0 full");
    }

    @Test
    void shouldOfferAgentsWithoutCpusOrMemoryTogetherAndWithNoOther() {
        // given
        agent("no-cpus", Resources.of(0, 512, 0));
        agent("half", 2);
        agent("no-mem", Resources.of(3, 0, 0));
        claimant("web", 0, 0, 0);

        // when, then
        assertThat(plan()).containsExactly("f0 no-cpus", "f0 no-mem");
    }

    @Test
    void shouldSayWhyItLeavesTheNext() {
        // given
        agent("half", 2);
        claimant("web", 0, 0, 0);
        claimant("web", 0, 1, 1);
        var allocator = new BinPackingAllocator();

        // when
        var wanting = allocator.whyLeft(snapshot(), agents.getFirst(), claimants.getFirst());
        var answering = allocator.whyLeft(snapshot(), agents.getFirst(), claimants.getLast());

        // then
        assertThat(wanting).isEmpty();
        assertThat(answering).hasValueSatisfying(reason -> {
            assertThat(reason.untilAnswered()).isTrue();
            assertThat(reason.sentence()).contains("'f1'", "responds to its outstanding offers (1) in role 'web'");
        });
    }

    @Test
    void shouldOfferTheNextWhereTheFullestIsRefused() {
        // given
        agent("idle", 4);
        agent("half", 2);
        agent("full", 1, 0);
        claimant("web", 0, 0, 0);

        // when, then
        assertThat(plan()).containsExactly("f0 half");
    }

    @Test
    void shouldLetWhoIsFurtherBehindByWeightedShareChooseFirst() {
        // given: both roles hold 4 cpus, but 'ops' counts three times; within 'web' the one that was offered less often
        agent("full", 1);
        agent("half", 2);
        agent("idle", 4);
        claimant("web", 2, 5, 0);
        claimant("web", 2, 4, 0);
        claimant("ops", 4, 9, 0);
        role("ops", 3, Quota.NONE);

        // when, then
        assertThat(plan()).containsExactly("f2 full", "f1 half", "f0 idle");
    }

    @Test
    void shouldServeWhoIsOwedAGuaranteeBeforeOthers() {
        // given
        agent("full", 1);
        claimant("web", 0, 0, 0);
        claimant("ops", 0, 9, 0);
        role("ops", 1, new Quota(new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(1))), new TreeMap<>()));

        // when, then
        assertThat(plan()).containsExactly("f1 full");
    }
}
