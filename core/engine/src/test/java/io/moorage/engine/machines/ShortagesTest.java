package io.moorage.engine.machines;

import static io.moorage.engine.machines.Surveyor.machine;
import static io.moorage.engine.machines.Surveyor.template;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.Value;
import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortagesTest {
    private static final MachineTemplate SMALL = template("small", 4);
    private static final MachineTemplate LARGE = template("large", 16);
    private static final Role ROLE = new Role("batch");

    private final Pool pool = new Pool(0, EngineConfig.DEFAULT);
    private final Scene scene = pool.scene();
    private final Surveyor pools = new Surveyor(scene);
    /** It never answers an offer. */
    private final FakeFramework waiter =
            new FakeFramework(scene, "waiter").in("batch").subscribe();

    private static Shape tasks(double cpus, int count) {
        return Shape.of(Resources.of(cpus, 32, 0), count);
    }

    private Demand demand(String id, Shape shape) {
        return Demand.of(id, ROLE, shape, scene.now());
    }

    private Demand demand(String id, AgentChoice choice) {
        return demand(id, new Shape(Resources.of(1, 32, 0), 1, choice));
    }

    private void report(Demand... demands) {
        waiter.call(new SchedulerCall.ReportDemand(List.of(demands), List.of(), true));
    }

    @Test
    void shouldRuleOutATypeOnWhichAWorkloadOfEveryAgentLeavesTooLittle() {
        waiter.call(new SchedulerCall.ReportEveryAgent(List.of(demand("logs", tasks(0.3, 1)))));
        report(demand("fits", tasks(3.7, 1)), demand("larger", tasks(3.9, 1)));

        assertThat(pools.shortages(SMALL, LARGE)).containsExactly("fits: 1 on [small, large]", "larger: 1 on [large]");
    }

    @Test
    void shouldNameTheTemplatesWithRoomInAClusterWithoutAgents() {
        report(demand("a", tasks(1, 3)), demand("b", tasks(8, 2)), demand("c", tasks(32, 1)));

        assertThat(pools.shortages(SMALL, LARGE)).containsExactly("a: 3 on [small, large]", "b: 2 on [large]", "c: ");
        var survey = pools.survey(SMALL);
        assertThat(survey.complete()).isTrue();
        assertThat(survey.shortages()
                        .getFirst()
                        .options()
                        .getFirst()
                        .tasks()
                        .getFirst()
                        .each())
                .isEqualTo(Resources.of(1, 32, 0));
    }

    @Test
    void shouldCountANewAgentAndItsOutstandingOfferAsSupplyAtOnce() {
        report(demand("a", tasks(1, 3)), demand("b", tasks(1, 3)));
        scene.advance(Duration.ofSeconds(2));

        Surveyor.rented(scene, "m1").register();

        assertThat(waiter.offers()).isNotEmpty();
        assertThat(pools.shortages(SMALL)).containsExactly("b: 2 on [small]");
    }

    @Test
    void shouldNotReportAGangThatIsOnOffer() {
        scene.agent("host");
        report(Demand.gang("gang", ROLE, List.of(tasks(1, 4)), scene.now()));
        assertThat(pools.shortages(SMALL)).isEmpty();

        scene.advance(Duration.ofSeconds(2));

        assertThat(waiter.offers()).anyMatch(offer -> offer.heldFor().isPresent());
        assertThat(pools.shortages(SMALL)).isEmpty();
    }

    @Test
    void shouldReportAResourceThatNoAgentHasWithinItsLimit() {
        scene.agent("host");
        var fpga = Resources.of(1, 32, 0).with("fpga", Scalar.of(1));
        var withFpgas = new MachineTemplate("fpga", machine(4).with(fpga.plus(fpga)));
        report(demand("a", Shape.of(fpga, 5)));
        assertThat(pools.shortages(SMALL, withFpgas)).containsExactly("a: 5 on [fpga]");

        var limit = new Quota(new TreeMap<>(), new TreeMap<>(Map.of("fpga", Scalar.of(2))));
        scene.submit(new Command.SetQuotas(new Ticket(1), Map.of(ROLE, limit), true));

        assertThat(pools.shortages(SMALL, withFpgas)).containsExactly("a: 2 on [fpga]");
    }

    @Test
    void shouldIgnoreRevocableDelayedAndSuppressedDemand() {
        report(
                demand("revocable", Shape.of(Resources.of(1, 32, 0).asRevocable(), 1)),
                demand("delayed", tasks(1, 1)).withSince(scene.now().plusSeconds(10)));
        assertThat(pools.shortages(SMALL)).isEmpty();

        scene.advance(Duration.ofSeconds(10));
        assertThat(pools.shortages(SMALL)).containsExactly("delayed: 1 on [small]");

        waiter.call(new SchedulerCall.Suppress(Set.of()));
        assertThat(pools.shortages(SMALL)).isEmpty();
    }

    @Test
    void shouldCountALimitAcrossTheDemandsOfARole() {
        scene.agent("host");
        pool.limit("batch", 10);
        report(
                demand("a", tasks(1, 6)),
                demand("noTemplate", tasks(4.5, 1)).withPriority(1),
                Demand.gang("gang", ROLE, List.of(tasks(1, 5)), scene.now()),
                demand("b", tasks(1, 9)),
                demand("c", tasks(1, 1)));

        assertThat(pools.shortages(SMALL)).containsExactly("noTemplate: ", "a: 2 on [small]", "b: 4 on [small]");
    }

    @Test
    void shouldNotRentAMachineThatAnotherRolesGuaranteeWouldTake() {
        pool.guarantee("other", 8);
        report(demand("a", tasks(1, 1)));

        assertThat(pools.shortages(SMALL)).isEmpty();
        assertThat(pools.shortages(SMALL, LARGE)).containsExactly("a: 1 on [large]");
    }

    @Test
    void shouldApplyTheAgentChoiceToTemplates() {
        var inRack = new OfferConstraints(List.of(new OfferConstraints.Group(List.of(new OfferConstraints.Constraint(
                new OfferConstraints.Attribute("rack"), new OfferConstraints.TextEquals("r1"))))));
        var none = OfferConstraints.NONE;
        var noDocker = new MachineTemplate(
                "plain", machine(4).withRuntimes(List.of(new RuntimeStatus(RuntimeStatus.DOCKER, false, "absent"))));
        report(
                demand("rack", new AgentChoice(inRack, List.of(), List.of(), 1, List.of())),
                demand("pinned", new AgentChoice(none, List.of(new AgentId("a")), List.of(), 1, List.of())),
                demand("docker", new AgentChoice(none, List.of(), List.of(), 1, List.of(RuntimeStatus.DOCKER))),
                demand("port", Shape.of(Resources.of(1, 32, 0).with(Resources.PORTS, Ranges.of(80, 80)), 1)));

        assertThat(pools.shortages(noDocker, template("r1", 4, "rack", "r1")))
                .containsExactly("rack: 1 on [r1]", "pinned: ", "docker: 1 on [r1]", "port: ");
    }

    @Test
    void shouldApplyTheOfferRulesToTemplates() {
        var spot = template("spot", 4, MachineAttributes.INTERRUPTIBLE, "true");
        report(demand("a", tasks(1, 1)));
        assertThat(pools.shortages(SMALL, spot)).containsExactly("a: 1 on [small]");

        waiter.labelled(MachineLabels.INTERRUPTIBLE, "true").update();

        assertThat(pools.shortages(SMALL, spot)).containsExactly("a: 1 on [small, spot]");
    }

    @Test
    void shouldReportAHeldGangWithItsExpectedStartAndWithoutTheTasksThatFit() {
        var busy = new Pool(2, EngineConfig.DEFAULT);
        var surveyor = new Surveyor(busy.scene());
        var team = busy.batch("batch");
        team.submit("running", 1, 6).limitedTo(100);
        busy.run(1);
        var gang = team.submit("gang", 1, 8).together().limitedTo(10);
        busy.run(10);
        team.submit("behind", 1, 1);
        busy.run(1);

        assertThat(surveyor.shortages(SMALL)).containsExactly("gang: 6 on [small]", "behind: 1 on [small]");
        assertThat(surveyor.survey(SMALL).shortages().getFirst().expectedStart())
                .isPresent()
                .isEqualTo(gang.remedy().flatMap(Remedy::expectedStart));
    }

    @Test
    void shouldNeverReportTasksForWhichElasticTasksMakeRoom() {
        var shared = new Pool(2, EngineConfig.DEFAULT);
        var surveyor = new Surveyor(shared.scene());
        shared.team("spark").submit("workers", 1, 8).elasticAbove(0);
        shared.run(1);
        var job = shared.team("web").submit("job", 1, 6);

        for (int step = 0; step < 16; step++) {
            shared.run(0.25);
            assertThat(surveyor.shortages(SMALL)).contains("job: 2 on [small]");
        }

        assertThat(job.starts()).hasSize(4);
        assertThat(surveyor.shortages(SMALL)).containsExactlyInAnyOrder("job: 2 on [small]", "workers: 4 on [small]");
    }

    @Test
    void shouldNotReportWorkThatWillPreemptOnceItsDelayHasPassed() {
        var shared = new Pool(1, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(60)));
        var surveyor = new Surveyor(shared.scene());
        shared.team("spark").withoutDemand().submit("workers", 1, 4); // No pool would rent for the victim.
        shared.run(1);
        shared.team("web").submit("job", 1, 1);
        shared.run(1);
        assertThat(surveyor.shortages(SMALL)).containsExactly("job: 1 on [small]");

        shared.priority("spark", 0, true);

        assertThat(surveyor.shortages(SMALL)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0.6, 1000", "0.5, 500", "0.4, 500", "0.3, 333"})
    void shouldCountAShareOfAGpuByHowManyFitOneDevice(double share, long thousandths) {
        var team = pool.gpuTeam("ml", true);
        team.submit("job", 1, 3).withGpus(share);
        pool.run(1);
        var resources = Resources.of(4, 1024, 0).with(Resources.GPUS, Value.Scalar.of(2));
        var agent =
                new AgentInfo("new", "0.0.0.0", 0, resources, new TreeMap<>(), "0", Optional.empty(), new TreeSet<>());

        var shortage =
                pools.survey(new MachineTemplate("gpu", agent)).shortages().getFirst();

        assertThat(shortage.options().getFirst().tasks()).singleElement().satisfies(tasks -> {
            assertThat(tasks.count()).isEqualTo(3);
            assertThat(tasks.each().thousandths(Resources.GPUS)).isEqualTo(thousandths);
        });
    }

    @Test
    void shouldReportNoMoreThanTheLimit() {
        report(IntStream.range(0, CapacitySurvey.SHORTAGES_MAX)
                .mapToObj(i -> demand("d" + i, tasks(1, 1)))
                .toArray(Demand[]::new));
        new FakeFramework(scene, "other")
                .in("batch")
                .subscribe()
                .call(new SchedulerCall.ReportDemand(List.of(demand("more", tasks(1, 1))), List.of(), true));

        assertThat(pools.survey(SMALL).shortages()).hasSize(CapacitySurvey.SHORTAGES_MAX);
    }

    @Test
    void shouldNotRentForWorkThatDeclinesAnAgentWithRoom() {
        var owned = new Pool(1, EngineConfig.DEFAULT);
        var surveyor = new Surveyor(owned.scene());
        owned.team("batch").submit("fussy", 1, 2).together().fussy();

        owned.run(5);

        assertThat(surveyor.shortages(SMALL)).isEmpty();
    }

    @Test
    void shouldPublishSupplyNotesUntilTheSubscriptionEnds() {
        var note = new SupplyNote(waiter.id(), "a", true, "A machine is starting.");
        pools.framework().call(new SchedulerCall.ReportSupply(List.of(note)));
        assertThat(scene.leadership().sharing().supply()).isEqualTo(Map.of(new DemandKey(waiter.id(), "a"), note));

        pools.framework().stop();

        assertThat(scene.leadership().sharing().supply()).isEmpty();
    }
}
