package io.moorage.engine.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MachinePlacementTest {
    private static final AllocationConfig IN_EUROPE =
            new AllocationConfig(true, Optional.of(new FaultDomain("eu", "a")));

    private final Scene scene = new Scene(new DrfAllocator(), IN_EUROPE);

    private FakeFramework global() {
        return new FakeFramework(scene, "jobs")
                .capableOf(FrameworkCapability.PARTITION_AWARE, FrameworkCapability.REGION_AWARE)
                .subscribe();
    }

    /** Reports a gang of tasks with one CPU, and returns the agents that the planner offers for it. */
    private List<AgentId> placeGang(FakeFramework framework, int tasks) {
        return placeGang(framework, tasks, false);
    }

    private List<AgentId> placeGang(FakeFramework framework, int tasks, boolean spanRegions) {
        var shape = Shape.of(Resources.of(1, 32, 0), tasks);
        var gang =
                Demand.gang("gang", new Role("*"), List.of(shape), scene.now()).withSpanRegions(spanRegions);
        framework.call(new SchedulerCall.ReportDemand(List.of(gang), List.of(), true));
        scene.advance(Duration.ofSeconds(2));
        return framework.offers().stream()
                .filter(offer -> offer.heldFor().isPresent())
                .map(Offer::agentId)
                .toList();
    }

    private static void run(FakeFramework framework, FakeAgent agent, double cpus) {
        var offer = framework.offerOf(agent);
        framework.accept(
                offer,
                NewTask.named(agent.hostname())
                        .on(offer)
                        .with(Resources.of(cpus, 32, 0))
                        .build());
    }

    private static MachineTemplate template(String region) {
        var plain = Surveyor.machine(4);
        var domain = Optional.of(new FaultDomain(region, "a"));
        return new MachineTemplate(
                region,
                new AgentInfo(
                        "new",
                        plain.ip(),
                        0,
                        plain.resources(),
                        plain.attributes(),
                        "0",
                        domain,
                        Collections.emptySortedSet()));
    }

    @Test
    void shouldUseOwnedAgentsFirstAndThenTheFullestRentedOnes() {
        var idle = Surveyor.rented(scene, "idle").register();
        var used = Surveyor.rented(scene, "used").register();
        var fuller = Surveyor.rented(scene, "fuller").register();
        var owned = scene.agent("owned");
        var earlier = scene.framework("earlier");
        run(earlier, used, 1);
        run(earlier, fuller, 2);
        earlier.stop();

        var framework = global();

        assertThat(framework.heard(SchedulerEvent.Offers.class).getFirst().offers())
                .extracting(Offer::agentId)
                .containsExactly(owned.id(), fuller.id(), used.id(), idle.id());
        assertThat(placeGang(framework, 6)).containsExactlyInAnyOrder(owned.id(), fuller.id());
    }

    @Test
    void shouldOfferAnInterruptibleAgentOnlyAfterAnOptIn() {
        var spot = Surveyor.rented(scene, "spot")
                .like(MachineAttributes.INTERRUPTIBLE, new Value.Text("true"))
                .register();
        var framework = global();
        assertThat(placeGang(framework, 1)).isEmpty();
        assertThat(framework.offers()).isEmpty();
        var question = new Question(
                new Question.Subject.OfFramework(framework.id(), Optional.empty()), Optional.empty(), Resources.NONE);
        var refusal = scene.explain(question)
                .orElseThrow()
                .claimants()
                .getFirst()
                .refusals()
                .getFirst();
        assertThat(refusal.rule()).isEqualTo("interruptible");
        assertThat(refusal.agents().examples().getFirst().advice().getFirst().sentence())
                .contains(MachineLabels.INTERRUPTIBLE + "=true");

        framework.labelled(MachineLabels.INTERRUPTIBLE, "true").update();

        assertThat(framework.offers()).extracting(Offer::agentId).contains(spot.id());
    }

    @Test
    void shouldPlaceAGangInOneRegion() {
        scene.agent("home");
        var first = new FakeAgent(scene, "us1").in("us/a").register();
        var second = new FakeAgent(scene, "us2").in("us/b").register();

        assertThat(placeGang(global(), 6)).containsExactlyInAnyOrder(first.id(), second.id());
    }

    @Test
    void shouldGiveAGangThatFitsNoRegionAnOptionInEach() {
        var pools = new Surveyor(scene);
        scene.agent("home");
        new FakeAgent(scene, "us1").in("us/a").has(Resources.of(3, 1024, 0)).register();
        var framework = global();

        assertThat(placeGang(framework, 6)).isEmpty();

        assertThat(scene.leadership().sharing().remedies().values()).containsExactly(Remedy.of(Remedy.Kind.TOO_LARGE));
        assertThat(pools.shortages(template("eu"), template("us"), template("asia")))
                .containsExactly("gang: 2 on [eu] | 3 on [us] | 6 on [asia]");
    }

    @Test
    void shouldPlaceAndRentForAGangAcrossRegionsIfItMaySpanThem() {
        var pools = new Surveyor(scene);
        var home = scene.agent("home");
        var far = new FakeAgent(scene, "us1")
                .in("us/a")
                .has(Resources.of(3, 1024, 0))
                .register();
        var framework = global();

        assertThat(placeGang(framework, 9, true)).isEmpty();
        assertThat(pools.shortages(template("eu"), template("asia"))).containsExactly("gang: 2 on [eu, asia]");
        assertThat(placeGang(framework, 6, true)).containsExactlyInAnyOrder(home.id(), far.id());
    }
}
