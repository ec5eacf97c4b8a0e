package io.moorage.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.Disk;
import io.moorage.api.ExitStatus;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferTerms;
import io.moorage.api.OperationId;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Acknowledge;
import io.moorage.api.scheduler.SchedulerCall.AcknowledgeOperationStatus;
import io.moorage.api.scheduler.SchedulerCall.CancelTimer;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.scheduler.SchedulerCall.OperationReference;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.ReconcileOperations;
import io.moorage.api.scheduler.SchedulerCall.RequireOffers;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerCall.SetTimer;
import io.moorage.api.scheduler.SchedulerCall.Suppress;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.api.scheduler.SchedulerCall.UpdateFramework;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a scheduler can observe of its host. The production engines and the fake master must both pass. */
abstract class HostContract {
    static final Resources CAPACITY = Resources.of(4, 4096, 1000);
    private static final Resources SMALL = Resources.of(1, 64, 0);
    private static final TaskId TASK = new TaskId("t");
    private static final Revive REVIVE = new Revive(Set.of());

    final Probe probe = new Probe();
    private AgentId agent;

    abstract AgentId addAgent(String name, Resources resources);

    /** Sends the probe a request, and returns when it has responded. */
    abstract void request();

    /** Lets time pass, in which offers are made and tasks start and stop. */
    abstract void run(int seconds);

    abstract void fail(TaskId task);

    /** Returns when the first agent is unreachable. */
    abstract void loseAgent();

    abstract void returnAgent();

    /** Replaces the master. The first agent reregisters only if it is to return. */
    abstract void failOver(boolean agentReturns);

    @BeforeEach
    void start() {
        agent = addAgent("a", CAPACITY);
        run(5);
        assertThat(events()).containsExactly("Subscribed", "Recovered");
    }

    @Test
    void shouldOfferWhatTasksLeaveInTheFrameworksRole() {
        assertThat(probe.offers).singleElement().matches(offer -> offer.role().equals(Probe.ROLE));
        assertThat(probe.offers.getFirst().resources()).isEqualTo(CAPACITY);

        launch();

        assertThat(hold().resources()).isEqualTo(CAPACITY.minus(SMALL));
    }

    @Test
    void shouldNotOfferRevocableResourcesWithoutTheCapability() {
        addAgent("b", SMALL.plus(SMALL.asRevocable()));
        run(5);

        assertThat(probe.offers.getLast().resources()).isEqualTo(SMALL);
    }

    @Test
    void shouldFilterDeclinedResourcesUntilTheyExpireGrowOrAreRevived() {
        launch();
        call(new Decline(List.of(hold().id()), new Filters(Duration.ofSeconds(30))));
        assertThat(offersIn(25)).isZero();
        assertThat(offersIn(10)).isOne();
        assertThat(offersIn(10)).isZero();

        assertThat(offersIn(2, REVIVE)).isOne();
        assertThat(offersIn(2, new Kill(TASK, Optional.empty(), Optional.empty())))
                .isOne();
    }

    @Test
    void shouldOfferNothingToASuppressedRoleUntilARevivalOrFailover() {
        assertThat(offersIn(10, REVIVE, new Suppress(Set.of()))).isZero();
        assertThat(offersIn(2, new Revive(Set.of(Probe.ROLE)))).isOne();

        call(new Suppress(Set.of()));
        probe.offers.clear();
        failOver(true);
        run(5);
        assertThat(probe.offers).hasSize(1);
    }

    @Test
    void shouldApplyOfferConstraintsAndRejectInvalidOnes() {
        hold();

        assertThat(call(hostMatching("("))).containsExactly("UpdateRefused");
        assertThat(call(hostMatching("b.*"))).containsExactly("Rescind");
        assertThat(offersIn(5, REVIVE)).isZero();
        assertThat(offersIn(5, hostMatching("a.*"), REVIVE)).isOne();
    }

    @Test
    void shouldRejectInvalidTasksOneByOne() {
        var noCommand = task("empty").toBuilder().command(CommandInfo.shell("", Map.of()));
        var elsewhere = TaskInfo.process(
                new TaskId("far"), "", new AgentId("other"), SMALL, task("t").command());

        var events = call(launching(
                List.of(hold()), noCommand.build(), elsewhere, task("free").with(Resources.NONE), task("t")));

        assertThat(events)
                .containsExactly(
                        "empty TASK_ERROR TASK_INVALID",
                        "far TASK_ERROR TASK_INVALID",
                        "free TASK_ERROR TASK_INVALID",
                        "t TASK_RUNNING");
        assertThat(probe.statuses.getFirst().message()).contains("neither a command nor a container");
    }

    @Test
    void shouldDropALaunchOnTheOffersOfTwoAgents() {
        assertThat(call(launching(holdTwo(), task("t")))).containsExactly("t TASK_DROPPED INVALID_OFFERS");
    }

    @Test
    void shouldDropLaunchesThatRequireARescindedOffer() {
        var held = holdTwo();
        assertThat(call(hostMatching("a.*"))).containsExactly("Rescind");
        var own = held.stream().filter(offer -> offer.agentId().equals(agent)).toList();
        var calls = new ArrayList<>(launching(own, task("t")));
        calls.addFirst(new RequireOffers(held.stream().map(Offer::id).toList()));

        assertThat(call(calls)).containsExactly("t TASK_DROPPED INVALID_OFFERS");
    }

    @Test
    void shouldFailATestWhoseLaunchExceedsItsOffer() {
        var calls = launching(List.of(hold()), task("t").with(Resources.of(5, 64, 0)));

        assertThatThrownBy(() -> call(calls)).isInstanceOf(AssertionError.class).hasMessageContaining("cpus:5");
    }

    @Test
    void shouldSendATasksNextUpdateOnlyAfterTheRightAcknowledgement() {
        probe.acknowledges = false;
        launch();
        var running = probe.statuses.getLast();
        fail(TASK);

        assertThat(call(new Acknowledge(TASK, agent, new StatusUuid("other")))).isEmpty();
        assertThat(call(Probe.acknowledgement(running))).containsExactly("t TASK_FAILED");
        var failed = probe.statuses.getLast();
        assertThat(failed.exit()).contains(new ExitStatus.Exited(3));
        assertThat(call(reconcile("t", agent))).containsExactly("t TASK_FAILED RECONCILIATION");
        assertThat(call(Probe.acknowledgement(failed), reconcile("t", agent)))
                .containsExactly("t TASK_GONE RECONCILIATION");
    }

    @Test
    void shouldKillOnlyOnTheNamedAgentAndReportUnknownTasks() {
        launch();

        assertThat(call(kill("t", new AgentId("other")))).isEmpty();
        assertThat(call(kill("t", agent))).containsExactly("t TASK_KILLED");
        assertThat(call(kill("t", agent))).containsExactly("t TASK_GONE RECONCILIATION");
        assertThat(call(kill("x", new AgentId("other")))).containsExactly("x TASK_UNKNOWN RECONCILIATION");
    }

    @Test
    void shouldReconcileNamedTasksOrAll() {
        launch();

        assertThat(call(new Reconcile(List.of()))).containsExactly("t TASK_RUNNING RECONCILIATION");
        assertThat(call(
                        withoutAgent("t"),
                        withoutAgent("x"),
                        reconcile("y", agent),
                        reconcile("z", new AgentId("other"))))
                .containsExactly(
                        "t TASK_RUNNING RECONCILIATION",
                        "x TASK_UNKNOWN RECONCILIATION",
                        "y TASK_GONE RECONCILIATION",
                        "z TASK_UNKNOWN RECONCILIATION");
    }

    @Test
    void shouldReportALostAgentAndRepeatAKillWhenItReturns() {
        launch();
        hold();

        loseAgent();
        run(1);
        assertThat(events())
                .containsExactly("Rescind", "t TASK_UNREACHABLE AGENT_REMOVED", "Failure", "agent UNREACHABLE");
        assertThat(call(new Reconcile(List.of()), kill("t", agent))).isEmpty();
        assertThat(call(reconcile("t", agent), reconcileOperation("o")))
                .containsExactly("t TASK_UNREACHABLE RECONCILIATION", "o OPERATION_UNREACHABLE");

        returnAgent();
        run(5);
        assertThat(events()).containsExactly("t TASK_RUNNING AGENT_REREGISTERED", "agent BACK", "t TASK_KILLED");
    }

    @Test
    void shouldReportOnlyTaskLostToAFrameworkThatIsNotPartitionAware() {
        probe.capabilities = Set.of();
        call(new UpdateFramework(probe.info()));
        launch();

        assertThat(call(reconcile("x", agent))).containsExactly("x TASK_LOST RECONCILIATION");
        loseAgent();
        run(1);
        assertThat(events()).contains("t TASK_LOST AGENT_REMOVED");
    }

    @Test
    void shouldKeepReservationsAndVolumesAndRepeatTheirStatusUntilItIsAcknowledged() {
        var reserved = reserved(Probe.ROLE);
        var disk = reserved.stream().findFirst().orElseThrow();
        var mounted = new Disk(
                Optional.of(new Disk.Persistence("v", Optional.empty())),
                Optional.of(new Disk.Volume("data", Disk.Volume.Mode.RW)),
                Optional.empty());
        var volume = Resources.NONE.with(disk.with(disk.kind().on(Optional.of(mounted), false)));

        assertThat(call(converting(
                        convert("foreign", new ResourceOperation.Reserve(reserved(new Role("ops")))),
                        convert("reserve", new ResourceOperation.Reserve(reserved)),
                        convert("create", new ResourceOperation.Create(volume)))))
                .containsExactly("foreign OPERATION_ERROR", "reserve OPERATION_FINISHED", "create OPERATION_FINISHED");
        var uuid = probe.operations.get(1).uuid().orElseThrow();
        call(
                new AcknowledgeOperationStatus(new OperationId("reserve"), uuid),
                new AcknowledgeOperationStatus(new OperationId("create"), uuid));
        failOver(true);
        run(5);

        assertThat(events()).containsExactly("Subscribed", "create OPERATION_FINISHED", "agent BACK", "Recovered");
        var acknowledgement = new AcknowledgeOperationStatus(
                new OperationId("create"), probe.operations.getLast().uuid().orElseThrow());
        assertThat(call(acknowledgement, reconcileOperation("reserve"))).containsExactly("reserve OPERATION_UNKNOWN");
        assertThat(probe.offers.getLast().resources().converted()).isEqualTo(volume);
        call(converting(
                convert("destroy", new ResourceOperation.Destroy(volume)),
                convert("unreserve", new ResourceOperation.Unreserve(reserved))));
        assertThat(hold().resources()).isEqualTo(CAPACITY);
    }

    @Test
    void shouldStartTheNextSchedulerWithTheLastWriteOfEachKey() {
        call(put("a", "1"), put("b", "1"), put("c", "1"));
        call(put("a", "2"), new Delete("a"), new Delete("b"), put("b", "2"), new Delete("absent"));

        failOver(true);
        run(5);

        assertThat(probe.startState).isEqualTo(Map.of("b", Blob.utf8("2"), "c", Blob.utf8("1")));
    }

    @Test
    void shouldFailATestWhoseBatchWritesTooMuch() {
        var large = "x".repeat(Put.VALUE_BYTES_MAX);
        call(put("a", large), put("b", large));

        assertThatThrownBy(() -> call(put("a", large), put("b", large), put("c", large)))
                .hasMessageContaining("(limit 3145728)");
    }

    @Test
    void shouldFailATestWhoseBatchHasTooManyCalls() {
        var calls = Stream.<SchedulerCall>generate(() -> new CancelTimer("t"))
                .limit(10_000)
                .toList();

        assertThatThrownBy(() -> call(calls)).hasMessageContaining("10001 calls (limit 10000)");
    }

    @Test
    void shouldFireEachTimerOnceAtItsLatestTimeAndNotAfterAFailover() {
        call();

        assertThat(call(
                        timer("past", -5),
                        timer("moved", 5),
                        timer("moved", 30),
                        timer("cancelled", 5),
                        timer("first", 20)))
                .containsExactly("timer past");
        call(new CancelTimer("cancelled"), timer("lost", 60));
        run(40);
        assertThat(events()).containsExactly("timer first", "timer moved");

        failOver(true);
        run(60);
        assertThat(events()).doesNotContain("timer lost");
    }

    @Test
    void shouldRepeatAnUnacknowledgedUpdateAfterAFailover() {
        probe.acknowledges = false;
        launch();
        probe.acknowledges = true;

        failOver(true);
        run(5);

        assertThat(events()).containsExactly("Subscribed", "agent BACK", "Recovered", "t TASK_RUNNING");
        assertThat(probe.statuses.getLast().uuid())
                .isEqualTo(probe.statuses.getFirst().uuid());
    }

    @Test
    void shouldNotJudgeTasksOfAnAgentThatHasNotReregistered() {
        launch();

        failOver(false);
        run(5);

        assertThat(events()).containsExactly("Subscribed");
        assertThat(offersIn(2, REVIVE)).isZero();
        assertThat(call(reconcile("t", agent), withoutAgent("x"), kill("x", agent), reconcileOperation("o")))
                .containsExactly("o OPERATION_RECOVERING");
    }

    private List<String> call(SchedulerCall... calls) {
        return call(List.of(calls));
    }

    /** Makes the calls in one batch, and returns the events of the next two seconds. */
    private List<String> call(List<SchedulerCall> calls) {
        probe.next.addAll(calls);
        request();
        run(2);
        return events();
    }

    private List<String> events() {
        var taken = List.copyOf(probe.events);
        probe.events.clear();
        return taken;
    }

    private int offersIn(int seconds, SchedulerCall... calls) {
        probe.offers.clear();
        call(calls);
        run(seconds - 2);
        return probe.offers.size();
    }

    /** Returns a new offer, to which the probe has not responded. */
    private Offer hold() {
        probe.holdsOffers = true;
        assertThat(offersIn(2, REVIVE)).isPositive();
        probe.holdsOffers = false;
        return probe.offers.getFirst();
    }

    private List<Offer> holdTwo() {
        addAgent("b", CAPACITY);
        run(5);
        hold();
        assertThat(probe.offers).hasSize(2);
        return List.copyOf(probe.offers);
    }

    private void launch() {
        assertThat(call(launching(List.of(hold()), task("t")))).containsExactly("t TASK_RUNNING");
    }

    private TaskInfo task(String id) {
        return TaskInfo.process(new TaskId(id), id, agent, SMALL, CommandInfo.shell("run", Map.of()));
    }

    private static List<SchedulerCall> launching(List<Offer> offers, TaskInfo... tasks) {
        var accept =
                new Accept(offers.stream().map(Offer::id).toList(), List.of(new Launch(List.of(tasks))), Filters.NONE);
        return Stream.concat(
                        Stream.of(tasks).map(task -> put("task/" + task.taskId().value(), "")), Stream.of(accept))
                .toList();
    }

    private Accept converting(SchedulerCall.Operation... operations) {
        return new Accept(List.of(hold().id()), List.of(operations), Filters.NONE);
    }

    private static Convert convert(String id, ResourceOperation change) {
        return new Convert(Optional.of(new OperationId(id)), change);
    }

    private static Resources reserved(Role role) {
        return Resources.of(0, 0, 100).reserve(Reservation.dynamic(role, Optional.empty()));
    }

    private UpdateFramework hostMatching(String regex) {
        var constraint = new OfferConstraints.Constraint(
                new OfferConstraints.Hostname(), new OfferConstraints.TextMatches(regex));
        return new UpdateFramework(
                probe.info().with(Map.of(Probe.ROLE, OfferTerms.NONE.with(OfferConstraints.all(constraint)))));
    }

    private static SchedulerCall put(String key, String value) {
        return new Put(key, Blob.utf8(value));
    }

    private SetTimer timer(String name, int seconds) {
        return new SetTimer(name, probe.now.plusSeconds(seconds));
    }

    private static Kill kill(String task, AgentId on) {
        return new Kill(new TaskId(task), Optional.of(on), Optional.empty());
    }

    private static Reconcile reconcile(String task, AgentId on) {
        return new Reconcile(List.of(new TaskReference(new TaskId(task), Optional.of(on))));
    }

    private static Reconcile withoutAgent(String task) {
        return new Reconcile(List.of(new TaskReference(new TaskId(task), Optional.empty())));
    }

    private ReconcileOperations reconcileOperation(String id) {
        return new ReconcileOperations(List.of(new OperationReference(new OperationId(id), Optional.of(agent))));
    }
}
