package io.moorage.binpacking;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.FrameworkId;
import io.moorage.api.MinAllocatable;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.UnitLayout;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.ClaimantSet;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.RefusedBundle;
import io.moorage.api.allocation.RoleStanding;
import io.moorage.api.demand.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BinPackingAllocatorTest {
    private static final Resources AGENT = Resources.of(4, 4096, 0);

    private final List<OfferableAgent> agents = new ArrayList<>();
    private final List<Claimant> claimants = new ArrayList<>();
    private final List<RoleStanding> roles = new ArrayList<>();
    private final List<Shape> typical = new ArrayList<>();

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

    private void gpuAgent(String id, double freeCpus, int gpus, double... shares) {
        var all = task(64, gpus);
        var info = new AgentInfo(id, "10.0.0.1", 5051, all, new TreeMap<>(), "test")
                .withUnits(new TreeMap<>(Map.of(Resources.GPUS, UnitLayout.of(UnitPolicy.SHARED))));
        var devices = Devices.of(info);
        var free = task(freeCpus, gpus);
        for (double share : shares) {
            devices = devices.after(task(0, share));
            free = free.minus(task(0, share));
        }
        agents.add(new OfferableAgent(new AgentId(id), info, free, ClaimantSet.NOBODY, List.of(), devices));
    }

    private static Resources task(double cpus, double gpus) {
        return Resources.of(cpus, 1024 * cpus, 0).with(Resources.GPUS, Scalar.of(gpus));
    }

    private void waiting(Resources... tasks) {
        claimants.add(new Claimant(
                0,
                new FrameworkId("f0"),
                Role.DEFAULT,
                true,
                new TreeMap<>(),
                0,
                0,
                Optional.empty(),
                MinAllocatable.DEFAULT,
                Set.of(),
                Stream.of(tasks).map(task -> Shape.of(task, 1)).toList()));
    }

    private void role(String role, double weight, Quota quota) {
        roles.add(new RoleStanding(new Role(role), weight, quota, new TreeMap<>()));
    }

    private AllocationSnapshot snapshot() {
        var total = new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(12), Resources.MEM, Scalar.of(12_288)));
        return new AllocationSnapshot(1, agents, claimants, roles, total, Set.of(), Integer.MAX_VALUE, typical);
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

    @Test
    void shouldOfferAnAgentOnWhoseDevicesTheFirstPlaceableTaskFits() {
        gpuAgent("two-halves", 8, 2, 0.5, 0.501);
        gpuAgent("fragments", 8, 3, 0.6, 0.6, 0.6);
        gpuAgent("whole", 32, 4);
        waiting(task(1, 8), task(1, 1));

        assertThat(plan()).containsExactly("f0 whole");
    }

    @Test
    void shouldNotTakeTheCpusThatAFreeGpuNeeds() {
        gpuAgent("few-cpus", 8, 1);
        gpuAgent("many-cpus", 40, 2);
        typical.add(Shape.of(task(8, 1), 100));
        waiting(task(6, 0));

        assertThat(plan()).containsExactly("f0 many-cpus");
    }

    @Test
    void shouldFillAGapThatTypicalTasksCannotUseBeforeOneThatTheyCan() {
        gpuAgent("half-free", 16, 1, 0.5);
        gpuAgent("small-gap", 32, 2, 0.7);
        typical.add(Shape.of(task(1, 0.5), 100));
        waiting(task(1, 0.2));

        assertThat(plan()).containsExactly("f0 small-gap");
    }

    @Test
    void shouldPutAMemoryHeavyTaskWhereMemoryWouldBeLeftOver() {
        agent("short-of-memory", Resources.of(2, 1024, 0));
        agent("short-of-cpus", Resources.of(1, 3072, 0));
        waiting(Resources.of(0.25, 1024, 0));

        assertThat(plan()).containsExactly("f0 short-of-cpus");
    }

    @Test
    void shouldStillOfferTheFullestAgentIfNoWaitingTaskFits() {
        agent("half", 2);
        agent("idle", 4);
        waiting(Resources.of(100, 1, 0));

        assertThat(plan()).containsExactly("f0 half");
    }
}
