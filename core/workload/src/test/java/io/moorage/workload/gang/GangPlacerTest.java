package io.moorage.workload.gang;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.Devices;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value.Ranges;
import io.moorage.api.VolumeSupport;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Deliveries;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GangPlacerTest {
    private final List<TaskInfo> launched = new ArrayList<>();
    private final GangPlacer placer = new GangPlacer((now, gang, all) -> {
        var tasks = all.stream()
                .map(at -> at.task(at.variables(all)).build(new TaskId(gang.id() + at.rank()), gang.id(), at.agentId()))
                .toList();
        launched.addAll(tasks);
        return tasks;
    });
    private final OfferDemand demand =
            new OfferDemand(TurnScheduler.describe("f", List.of()).framework(), new RoleUse());
    private Turn turn = Deliveries.turn();
    private int offers;

    @Test
    void shouldHoldOffersUntilAllMembersFitAndTellEachItsPeers() {
        placer.submit(turn, gang("g", 3, 3));

        assertThat(offer(agent("a", 4), agent("b", 1))).isEmpty();
        assertThat(turn.toBatch().calls()).isEmpty();
        offer(agent("b", 2));

        var environments =
                launched.stream().map(task -> task.command().environment()).toList();
        var peers = environments.stream()
                .map(env -> env.get("HOST_IP") + ":" + env.get("PORT0"))
                .toList();
        assertThat(environments).extracting(env -> env.get("GANG_RANK")).containsExactly("0", "1");
        assertThat(environments).extracting(env -> env.get("GANG_PEERS")).containsOnly(String.join(",", peers));
        assertThat(turn.toBatch().calls())
                .extracting(call -> ((Accept) call).offerIds().size())
                .containsExactly(1, 2);
    }

    @Test
    void shouldHoldOnlyTheAgentsItNeedsAndPauseAfterEachHold() {
        placer.submit(turn, gang("g", 3, 3));
        for (int round = 0; round < 6; round++) {
            assertThat(offer(agent("c", 1), agent("a", 4), agent("b", 2)))
                    .extracting(Offer::hostname)
                    .containsExactly("c");

            advance(GangPlacer.HOLD_MAX);

            assertThat(turn.toBatch().calls().getFirst())
                    .isInstanceOfSatisfying(
                            Decline.class,
                            decline -> assertThat(decline.offerIds()).hasSize(2));
            assertThat(offer(agent("a", 4))).hasSize(1);
            advance(GangPlacer.HOLD_MAX.multipliedBy(2));
        }
    }

    @Test
    void shouldNotUseARescindedOfferAndReleaseTheRestWhenCancelled() {
        var rescinded = agent("a", 4);
        placer.submit(turn, gang("g", 3, 3));
        offer(rescinded, agent("b", 1));

        placer.on(turn, new SchedulerEvent.Rescind(rescinded.id()));
        offer(agent("b", 3));
        placer.cancel(turn, "g");

        assertThat(turn.toBatch().calls())
                .containsExactly(new Decline(List.of(new OfferId("o1"), new OfferId("o2")), Filters.NONE));
    }

    @Test
    void shouldExplainAGangThatCannotFitAndPlaceTheNext() {
        placer.submit(turn, gang("huge", 3, 3, 3));
        placer.submit(turn, gang("small", 4));

        assertThat(offer(agent("a", 4), agent("b", 4))).hasSize(1);

        assertThat(launched).extracting(TaskInfo::name).containsExactly("small");
        assertThat(placer.explain("huge").orElseThrow().sentences().getFirst())
                .contains("the 2 known agents even when idle", "offers 1 cpus, but the task needs 3");
    }

    @Test
    void shouldPreferTheHigherPriorityAndPackWhatCannotBeSpread() {
        placer.submit(turn, gang("low", 1, 1));
        placer.submit(
                turn, new Gang("high", 1, gang("high", 1.3, 2, 1.3, 2, 1.3).members(), Map.of()));

        offer(agent("a", 4), agent("b", 4));

        assertThat(launched).extracting(task -> task.agentId().value()).containsExactly("b", "a", "b", "a", "b");
    }

    @Test
    void shouldGivePreferredPortsOnlyIfTheyAreFree() {
        placer.submit(
                turn,
                new Gang(
                        "g",
                        gang("g", 1, 1).members().stream()
                                .map(member -> member.withPreferredPorts(List.of(31_007)))
                                .toList()));

        offer(agent("a", 4));

        assertThat(launched)
                .extracting(task -> task.command().environment().get("PORT0"))
                .hasSize(2)
                .startsWith("31007")
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldLimitTheMembersOfAGangAndOfOneTurn() {
        placer.submit(turn, gang("full", new double[Gang.MEMBERS_MAX]));
        placer.submit(turn, gang("next", 1));

        offer(agent("a", 4));
        assertThat(launched).hasSize(Gang.MEMBERS_MAX);
        offer(agent("a", 4));
        assertThat(launched).hasSize(Gang.MEMBERS_MAX + 1);
        assertThatThrownBy(() -> gang("g", new double[Gang.MEMBERS_MAX + 1])).hasMessageContaining("1 to 256 members");
    }

    private void advance(Duration duration) {
        turn = Deliveries.turn(turn.now().plus(duration));
        placer.settle(turn, demand, Set.of(), Set.of());
    }

    private List<Offer> offer(Offer... made) {
        return placer.offered(turn, List.of(made));
    }

    private static Gang gang(String id, double... cpus) {
        return new Gang(
                id,
                IntStream.range(0, cpus.length)
                        .mapToObj(i -> new Member(
                                "size" + cpus[i],
                                i,
                                TaskSpec.ofShell("run", new Sizes(cpus[i], 0, 0), Role.DEFAULT),
                                1))
                        .toList());
    }

    /** Offers a part of an agent with 4 CPUs. */
    private Offer agent(String name, double cpus) {
        var ports = Resources.of(Map.of(Resources.PORTS, Ranges.of(31_000, 31_999)));
        return new Offer(
                new OfferId("o" + offers++),
                new FrameworkId("f"),
                new AgentId(name),
                name,
                name + ".ip",
                Role.DEFAULT,
                ports.plus(Resources.of(cpus, 0, 0)),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(ports.plus(Resources.of(4, 0, 0))),
                Collections.emptySortedMap(),
                Optional.empty(),
                Devices.NONE,
                VolumeSupport.NONE,
                List.of());
    }
}
