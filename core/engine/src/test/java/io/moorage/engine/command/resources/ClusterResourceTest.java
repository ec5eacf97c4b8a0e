package io.moorage.engine.command.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Offer;
import io.moorage.api.Quota;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Retirement;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.allocation.ClusterResourceOffers;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.sharing.FairShares;
import io.moorage.link.Capabilities;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterResourceTest {
    private static final String SEATS = "seats";

    private final Scene scene = new Scene();
    private final FakeAgent one = agent("one").register();
    private final FakeAgent two = agent("two").register();

    @Test
    void shouldOfferEachSeatOnceAndRejectATaskThatTakesMore() {
        set(3);
        var framework = scene.framework("a");
        assertThat(framework.offers()).hasSize(2);
        assertThat(offered(framework)).isEqualTo(3);

        var offer = withSeats(framework);
        framework.accept(offer, task("t1", offer, 2), task("t2", offer, 2));

        assertThat(framework.statesOf("t2")).containsExactly(TaskState.TASK_ERROR);
        assertThat(inUse()).isEqualTo(2);
    }

    @Test
    void shouldKeepSeatsThroughAFailoverUntilTheirAgentReports() {
        set(3);
        var framework = scene.framework("a");
        var holder = launch(framework, "t", 2);

        scene.takeOver();
        other(holder).register();
        framework.forgetHeard().subscribe();
        assertThat(offered(framework)).isEqualTo(1);

        holder.losesTasks().register();
        assertThat(inUse()).isZero();
    }

    @Test
    void shouldKeepSeatsOfAnUnreachableTaskUntilItReturnsAndEnds() {
        set(2);
        var framework = scene.framework("a");
        var holder = launch(framework, "t", 2);

        holder.closeLink();
        scene.advance(Duration.ofMinutes(5));
        assertThat(framework.statesOf("t")).contains(TaskState.TASK_UNREACHABLE);
        assertThat(offered(framework)).isZero();
        assertThat(explain(framework))
                .contains("2 of 2 in use", "disconnected agent '" + holder.id().value());

        holder.register();
        assertThat(inUse()).isEqualTo(2);
        holder.says(framework.id(), new TaskId("t"), TaskState.TASK_KILLED);
        assertThat(inUse()).isZero();
        assertThat(offered(framework)).isEqualTo(2);
    }

    @Test
    void shouldWaitForAnOperatorToGiveUpAnAgentThatHoldsSeats() {
        set(2);
        var framework = scene.framework("a");
        var holder = launch(framework, "t", 2);
        framework.call(new SchedulerCall.Suppress(Set.of(Role.DEFAULT)));

        one.closeLink();
        two.closeLink();
        scene.advance(Duration.ofMinutes(5)).advance(Duration.ofDays(60));
        assertThat(isGone(other(holder))).isTrue();
        assertThat(inUse()).isEqualTo(2);

        scene.submit(new Command.MarkAgentGone(new Ticket(2), holder.id(), Optional.empty()));
        assertThat(inUse()).isZero();
    }

    @Test
    void shouldKeepSeatsOfAMachineThatItsPoolGivesUpUntilAnOperatorConfirms() {
        set(2);
        scene.submit(new Command.MarkAgentGone(new Ticket(2), one.id()));
        scene.submit(new Command.MarkAgentGone(new Ticket(3), two.id()));
        var rented = agent("m1")
                .like(MachineAttributes.MACHINE, new Value.Text("m1"))
                .like(MachineAttributes.POOL, new Value.Text("burst"))
                .register();
        var framework = scene.framework("a");
        launch(framework, "t", 2);
        rented.closeLink();

        framework.call(new SchedulerCall.RetireAgent(rented.id(), Retirement.GONE, Optional.empty()));
        assertThat(isGone(rented)).isTrue();
        scene.takeOver();
        assertThat(inUse()).isEqualTo(2);

        scene.submit(new Command.MarkAgentGone(new Ticket(4), rented.id(), Optional.of(Set.of())));
        assertThat(inUse()).isZero();
    }

    @Test
    void shouldKeepSeatsOfAnAgentThatUnregistersUntilItsTasksHaveEnded() {
        set(2);
        var framework = scene.framework("a");
        var holder = launch(framework, "t", 2);

        scene.submit(new Command.UnregisterAgent(holder.id(), holder.session()));
        assertThat(holder.heard(ToAgent.Drain.class)).hasSize(1);
        assertThat(inUse()).isEqualTo(2);

        var uuid = holder.says(framework.id(), new TaskId("t"), TaskState.TASK_KILLED);
        framework.call(new SchedulerCall.Acknowledge(new TaskId("t"), holder.id(), uuid));
        assertThat(inUse()).isZero();
        assertThat(isGone(holder)).isTrue();
    }

    @Test
    void shouldKeepSeatsOfAMachineThatIsDownUntilItsTasksHaveEnded() {
        set(2);
        var holder = launch(scene.framework("a"), "t", 2);
        var machines = List.of(MachineId.named(scene.live(holder.id()).info().hostname()));
        var window = new MaintenanceWindow(machines, new Unavailability(scene.now(), Optional.empty()));
        holder.closeLink();

        scene.submit(new Command.UpdateMaintenanceSchedule(new Ticket(2), new MaintenanceSchedule(List.of(window))));
        scene.submit(new Command.StartMaintenance(new Ticket(3), machines));
        assertThat(scene.state().agent(holder.id())).isEmpty();
        assertThat(inUse()).isEqualTo(2);

        holder.register();
        assertThat(inUse()).isEqualTo(2);

        holder.losesTasks().register();
        assertThat(inUse()).isZero();
    }

    @Test
    void shouldNotSendALaunchBeforeItsSeatsAreCommitted() {
        set(2);
        var framework = scene.framework("a");

        scene.holdCommits();
        var holder = launch(framework, "t", 1);
        assertThat(holder.heard(ToAgent.Launch.class)).isEmpty();

        scene.commit();
        assertThat(holder.heard(ToAgent.Launch.class)).hasSize(1);
    }

    @Test
    void shouldRescindOffersAndStartNothingAboveALoweredTotal() {
        set(5);
        var framework = scene.framework("a");
        var holder = launch(framework, "t", 3);
        declineAll(framework);
        assertThat(offered(framework)).isEqualTo(2);

        set(2);
        declineAll(framework);
        scene.advance(Duration.ofSeconds(10));
        assertThat(offered(framework)).isZero();
        assertThat(holder.heard(ToAgent.Kill.class)).isEmpty();

        holder.says(framework.id(), new TaskId("t"), TaskState.TASK_FINISHED);
        assertThat(offered(framework)).isEqualTo(2);
    }

    @Test
    void shouldTakeSeatsFromAFrameworkThatHoldsItsOffers() {
        set(4);
        var hoarder = scene.framework("a");
        var seatless = hoarder.offers().stream()
                .filter(offer -> offer.resources().units(SEATS) == 0)
                .findFirst()
                .orElseThrow();
        var worker = scene.framework("b");
        hoarder.decline(seatless, Duration.ofHours(1));
        declineAll(worker);

        scene.advance(ClusterResourceOffers.PATIENCE);

        assertThat(offered(hoarder)).isZero();
        assertThat(offered(worker)).isEqualTo(4);
    }

    @Test
    void shouldOfferSeatsOnceOnEachAgentToAFrameworkThatDeclinesThem() {
        var framework = scene.framework("a");
        declineAll(framework);

        set(4);
        var agents = new ArrayList<AgentId>();
        for (int round = 0; round < 5 && !framework.offers().isEmpty(); round++) {
            agents.add(withSeats(framework).agentId());
            declineAll(framework);
        }

        assertThat(agents).containsExactlyInAnyOrder(one.id(), two.id());
    }

    @Test
    void shouldGiveAFreeSeatToTheRoleThatHoldsFewer() {
        set(3);
        var rich = waiting("rich", 9);
        rich.call(new SchedulerCall.Revive(Set.of(new Role("rich"))));
        var offer = withSeats(rich);
        rich.accept(offer, task("t1", offer, 1), task("t2", offer, 1));
        var holder = offer.agentId().equals(one.id()) ? one : two;
        set(2);
        declineAll(rich);
        var poor = waiting("poor", 9);
        scene.advance(Duration.ofMinutes(1));
        declineAll(rich);
        declineAll(poor);

        holder.says(rich.id(), new TaskId("t1"), TaskState.TASK_FINISHED);

        assertThat(offered(poor)).isEqualTo(1);
        assertThat(offered(rich)).isZero();
    }

    @Test
    void shouldGiveAReportingFrameworkOnlyWhatItsTasksNeed() {
        var framework = waiting("web", 3);
        set(20);
        assertThat(offered(framework)).isEqualTo(3);
    }

    @Test
    void shouldGiveAGangAllOfItsSeatsOrNone() {
        set(3);
        var framework = new FakeFramework(scene, "gang").subscribe();
        var members = Shape.of(Resources.of(3, 128, 0).with(SEATS, Scalar.of(2)), 2);
        framework.call(new SchedulerCall.ReportDemand(
                List.of(Demand.gang("g", Role.DEFAULT, List.of(members), scene.now())), List.of(), true));
        declineAll(framework);
        scene.advance(Duration.ofSeconds(1));
        assertThat(framework.offers()).isEmpty();

        set(4);
        scene.advance(Duration.ofSeconds(1));

        assertThat(framework.offers())
                .map(offer -> offer.resources().units(SEATS))
                .containsExactly(2.0, 2.0);
    }

    @Test
    void shouldRespectLimitsAndGuarantees() {
        set(10);
        var none = new TreeMap<String, Scalar>();
        var three = new TreeMap<>(Map.of(SEATS, Scalar.of(3)));
        scene.submit(new Command.SetQuotas(
                new Ticket(1),
                Map.of(new Role("capped"), new Quota(none, three), new Role("kept"), new Quota(three, none)),
                false));

        var capped = new FakeFramework(scene, "capped").in("capped").subscribe();
        assertThat(offered(capped)).isEqualTo(3);
        launch(capped, "t", 3);
        declineAll(capped);
        assertThat(explain(capped)).contains("role 'capped' is limited to 3");

        assertThat(offered(scene.framework("other"))).isEqualTo(4);
    }

    @Test
    void shouldCountSeatsInShares() {
        set(4);
        var framework = scene.framework("a");
        launch(framework, "t", 3);

        var shares = FairShares.of(scene.state(), scene.allocation(), Map.of(), scene.now());

        assertThat(shares.used(Role.DEFAULT)).isEqualTo(0.75);
    }

    @Test
    void shouldNotAddAnAgentsOwnSeatsOrOfferSeatsOnAnOlderAgent() {
        set(2);
        one.closeLink();
        two.closeLink();
        new FakeAgent(scene, "old")
                .has(Resources.of(4, 1024, 0).with(SEATS, Scalar.of(9)))
                .register();

        var framework = scene.framework("a");

        assertThat(framework.offers()).hasSize(1);
        assertThat(offered(framework)).isZero();
    }

    @Test
    void shouldNotReserveSeatsOnAnAgent() {
        set(2);
        var framework = new FakeFramework(scene, "a").in("web").subscribe();
        var reservation = new Reservation(Reservation.Type.DYNAMIC, new Role("web"), Optional.empty(), new TreeMap<>());

        framework.convert(
                withSeats(framework),
                new ResourceOperation.Reserve(
                        Resources.NONE.with(SEATS, Scalar.of(1)).reserve(reservation)));

        assertThat(scene.state().agents())
                .allMatch(agent -> agent.info().resources().special().isEmpty());
    }

    @Test
    void shouldRejectBadDeclarationsAndTheRemovalOfWhatIsInUse() {
        agent("fpga").has(Resources.of(1, 64, 0).with("fpga", Scalar.of(1))).register();
        set(2);
        launch(scene.framework("a"), "t", 1);

        assertThat(refusal("cpus", Optional.of(1.0))).contains("built-in");
        assertThat(refusal("gpus", Optional.of(1.0))).contains("built-in");
        assertThat(refusal("two words", Optional.of(1.0))).contains("name is invalid");
        assertThat(refusal("fpga", Optional.of(1.0))).contains("has a resource of that name");
        assertThat(refusal("many", Optional.of(2e9))).contains("Specify 0 to");
        assertThat(refusal("seat", Optional.empty())).contains("Those that exist: seats");
        assertThat(refusal(SEATS, Optional.empty())).contains("tasks hold 1");
        IntStream.range(1, SetClusterResourceHandler.RESOURCES_MAX).forEach(i -> submit("r" + i, Optional.of(0.0)));
        assertThat(refusal("more", Optional.of(1.0))).contains("already 64");
    }

    @Test
    void shouldKnowTheResourcesOfEmptyPoolsAndOfAgentsThatAreDown() {
        one.has(one.resources().with("fpga", Scalar.of(1))).register();
        var info = scene.live(two.id()).info();
        var template = new MachineTemplate("t", info.with(info.resources().with("tpu", Scalar.of(1))));
        scene.framework("pools").call(new SchedulerCall.SurveyCapacity(List.of(template)));
        set(1);

        scene.takeOver();

        var known = ResourceNames.known(scene.state());
        assertThat(known.problem("fpga", false)).isEmpty();
        assertThat(known.problem("gpus", false)).isEmpty();
        assertThat(known.problem("fgpa", false).orElseThrow()).contains("exist: fpga, seats, tpu.");
        assertThat(known.problem(SEATS, true).orElseThrow()).contains("never revocable");
    }

    private FakeAgent agent(String name) {
        return new FakeAgent(scene, name).advertises(Capabilities.CLUSTER_RESOURCES);
    }

    private boolean isGone(FakeAgent agent) {
        return scene.state().decided().agent(agent.id()).orElseThrow().gone();
    }

    private FakeAgent other(FakeAgent agent) {
        return agent.id().equals(one.id()) ? two : one;
    }

    /** Returns a framework that has declined all agents, and waits with tasks of one seat. */
    private FakeFramework waiting(String role, int tasks) {
        var framework = new FakeFramework(scene, role).in(role).subscribe();
        var shape = Shape.of(Resources.of(0.1, 1, 0).with(SEATS, Scalar.of(1)), tasks);
        framework.call(new SchedulerCall.ReportDemand(
                List.of(Demand.of("work", new Role(role), shape, scene.now())), List.of(), true));
        declineAll(framework);
        return framework;
    }

    private void set(double total) {
        submit(SEATS, Optional.of(total));
    }

    private void submit(String name, Optional<Double> total) {
        scene.submit(new Command.SetClusterResource(new Ticket(1), name, total.map(Scalar::of)));
    }

    private String refusal(String name, Optional<Double> total) {
        submit(name, total);
        return ((Effect.Refuse) scene.answers().getLast()).sentence();
    }

    private FakeAgent launch(FakeFramework framework, String id, double seats) {
        var offer = withSeats(framework);
        framework.accept(offer, task(id, offer, seats));
        return offer.agentId().equals(one.id()) ? one : two;
    }

    private static TaskInfo task(String id, Offer offer, double seats) {
        return NewTask.named(id)
                .on(offer)
                .with(Resources.of(1, 128, 0).with(SEATS, Scalar.of(seats)))
                .build();
    }

    private static Offer withSeats(FakeFramework framework) {
        return framework.offers().stream()
                .filter(offer -> offer.resources().units(SEATS) > 0)
                .findFirst()
                .orElseThrow();
    }

    private static void declineAll(FakeFramework framework) {
        List.copyOf(framework.offers()).forEach(offer -> framework.decline(offer, Duration.ofHours(1)));
    }

    private static double offered(FakeFramework framework) {
        return framework.offers().stream()
                .mapToDouble(offer -> offer.resources().units(SEATS))
                .sum();
    }

    private double inUse() {
        return scene.state().decided().clusterResources().inUse().units(SEATS);
    }

    private String explain(FakeFramework framework) {
        var question = new Question(
                new Question.Subject.OfFramework(framework.id(), Optional.empty()),
                Optional.empty(),
                Resources.NONE.with(SEATS, Scalar.of(1)));
        return scene.explain(question)
                .orElseThrow()
                .claimants()
                .getFirst()
                .refusals()
                .toString();
    }
}
