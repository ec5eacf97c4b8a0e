package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.Offer;
import io.moorage.api.OfferTerms;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.ClaimantExplanation;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.StarvedNote;
import io.moorage.engine.preemption.RolePriorities;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A role that is starved gets what it is guaranteed, at the cost of those that matter less. */
class PreemptionTest {
    private static final Duration WAIT = Duration.ofSeconds(40);
    private static final Role BATCH = new Role("batch");
    private static final Role PROD = new Role("prod");

    private Scene scene = new Scene(new DrfAllocator(), EngineConfig.DEFAULT.preemptingAfter(WAIT));
    private FakeAgent agent = scene.agent("host1");
    private FakeFramework batch = new FakeFramework(scene, "batch").in("batch").subscribe();
    private FakeFramework prod = new FakeFramework(scene, "prod").in("prod");

    private void on(EngineConfig config) {
        scene = new Scene(new DrfAllocator(), config);
        agent = scene.agent("host1");
        batch = new FakeFramework(scene, "batch").in("batch").subscribe();
        prod = new FakeFramework(scene, "prod").in("prod");
    }

    /** Batch runs four tasks of one cpu on the only agent, and then prod is guaranteed two cpus. */
    private void starve() {
        fill(NewTask.named("t1"), NewTask.named("t2"), NewTask.named("t3"), NewTask.named("t4"));
        guarantee(PROD, 2);
        prod.subscribe();
    }

    private void fill(NewTask... some) {
        var offer = batch.offerOf(agent);
        var tasks = new ArrayList<TaskInfo>();
        for (var task : some) {
            tasks.add(task.on(offer).build());
        }
        batch.accept(offer, tasks.toArray(TaskInfo[]::new));
        tasks.forEach(task -> agent.says(batch.id(), task.taskId(), TaskState.TASK_RUNNING));
    }

    private void guarantee(Role role, double cpus) {
        var quota = new Quota(new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(cpus))), new TreeMap<>());
        scene.submit(new Command.SetQuotas(new Ticket(1), Map.of(role, quota), true));
    }

    private void priority(Role role, int value, boolean preemptible) {
        scene.submit(new Command.SetPriorities(
                new Ticket(2), Map.of(role, Optional.of(new RolePriority(value, preemptible)))));
    }

    private void batchMayBePreempted() {
        priority(BATCH, -10, true);
    }

    private List<TaskId> killed() {
        return agent.heard(ToAgent.Kill.class).stream()
                .map(ToAgent.Kill::taskId)
                .toList();
    }

    private StatusUuid ends(TaskId task) {
        return agent.says(batch.id(), task, TaskState.TASK_KILLED);
    }

    private Optional<StarvedNote> note() {
        return explained(prod, PROD).starved();
    }

    private ClaimantExplanation explained(FakeFramework framework, Role role) {
        return scene.explain(new Question(
                        new Question.Subject.OfFramework(framework.id(), Optional.of(role)),
                        Optional.empty(),
                        Resources.NONE))
                .orElseThrow()
                .claimants()
                .getFirst();
    }

    private static List<Double> cpus(List<Offer> offers) {
        return offers.stream()
                .map(offer -> offer.resources().units(Resources.CPUS))
                .filter(cpus -> cpus > 0)
                .toList();
    }

    @Test
    void shouldEndAsManyTasksAsTheRoleIsOwedAndTellBothSides() {
        // given
        batchMayBePreempted();
        starve();

        // when
        scene.advance(WAIT.minusSeconds(1));

        // then
        assertThat(killed()).isEmpty();

        // when
        scene.advance(WAIT);

        // then
        assertThat(killed()).hasSize(2);
        assertThat(note()).hasValueSatisfying(note -> {
            assertThat(note.preempted()).isEqualTo(2);
            assertThat(note.sentence()).isEqualTo("preempting 2 tasks of role 'batch' on 1 agent: 't3', 't4'");
        });

        // when
        var uuid = ends(killed().get(0));
        ends(killed().get(1));

        // then
        var told = batch.statuses(killed().get(0).value()).getLast();
        assertThat(told.reason()).contains(StatusReason.CONTAINER_PREEMPTED);
        assertThat(told.message())
                .isEqualTo(
                        "Preempted for role 'prod' (priority 0), which is 2 cpus short of its guarantee; role 'batch' has priority -10.");
        assertThat(explained(batch, BATCH).lately())
                .anyMatch(decision -> decision.sentence().startsWith("2 tasks preempted: Preempted for role 'prod'"));

        // and prod has what they held
        assertThat(cpus(prod.offers())).containsExactly(1.0, 1.0);

        // when
        batch.call(new SchedulerCall.Acknowledge(killed().get(0), agent.id(), uuid));

        // then
        assertThat(scene.state().decided().killIntents()).hasSize(1);
    }

    private static NewTask drainedLast(String name) {
        return NewTask.named(name).labelled(DrainConfig.LAST_LABEL, "true");
    }

    private void reportEveryAgent(Role role, String... ids) {
        var shape = new Shape(Resources.of(1, 128, 0), 1, AgentChoice.ANY);
        batch.call(new SchedulerCall.ReportEveryAgent(Stream.of(ids)
                .map(id -> Demand.of(id, role, shape, Instant.EPOCH))
                .toList()));
    }

    @ParameterizedTest
    @CsvSource({"3, false", "4, true"})
    void shouldPreemptAnInstanceOfEveryAgentOnlyIfNoOtherVictimWillDo(int guaranteed, boolean preempted) {
        batchMayBePreempted();
        fill(NewTask.named("t1"), NewTask.named("t2"), NewTask.named("t3"), drainedLast("t4"));
        reportEveryAgent(BATCH, "t4");
        guarantee(PROD, guaranteed);
        prod.subscribe();

        scene.advance(WAIT.multipliedBy(2));

        assertThat(killed()).hasSize(guaranteed);
        assertThat(killed().contains(new TaskId("t4"))).isEqualTo(preempted);
    }

    @ParameterizedTest
    @CsvSource({"/logs/shipper, false", "/logs/other, true"})
    void shouldSacrificeAHigherPriorityForAnInstanceOfEveryAgentButNotForALabel(String reported, boolean preempted) {
        var task = "logs_shipper.instance-925d02aa-ff6d-48c8-a860-3ad8fa4792af._app.1";
        priority(BATCH, -10, true);
        priority(new Role("logs"), -20, true);
        var logs = new FakeFramework(scene, "service")
                .in("logs")
                .labelled(PluginLabels.NAMING, "instances")
                .subscribe();
        fill(NewTask.named("t1"), NewTask.named("t2"), NewTask.named("t3"));
        scene.advance(Duration.ofSeconds(1));
        batch = logs;
        fill(drainedLast(task));
        reportEveryAgent(new Role("logs"), reported);
        guarantee(PROD, 1);
        prod.subscribe();

        scene.advance(WAIT.multipliedBy(2));

        assertThat(killed()).hasSize(1);
        assertThat(killed().contains(new TaskId(task))).isEqualTo(preempted);
    }

    @Test
    void shouldPreemptOnASecondAgentRatherThanAnInstanceOfEveryAgent() {
        batchMayBePreempted();
        fill(NewTask.named("t1"), NewTask.named("t2"), NewTask.named("t3"), drainedLast("t4"));
        var first = agent;
        agent = scene.agent("host2");
        fill(NewTask.named("t5"), NewTask.named("t6"), NewTask.named("t7"), drainedLast("t8"));
        reportEveryAgent(BATCH, "t4", "t8");
        guarantee(PROD, 5);
        prod.subscribe();

        scene.advance(WAIT.multipliedBy(2));

        var killed = new ArrayList<>(killed());
        agent = first;
        killed.addAll(killed());
        assertThat(killed).hasSize(5).doesNotContain(new TaskId("t4"), new TaskId("t8"));
    }

    @Test
    void shouldEndNothingUnlessToldTo() {
        // given
        on(EngineConfig.DEFAULT);
        batchMayBePreempted();
        starve();

        // when
        scene.advance(Duration.ofHours(1));

        // then
        assertThat(killed()).isEmpty();
        assertThat(note()).isEmpty();
    }

    @Test
    void shouldEndNoTaskThatIsNotPreemptible() {
        // given
        priority(BATCH, -10, false);
        starve();

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).isEmpty();
        assertThat(note().orElseThrow().sentence())
                .isEqualTo(
                        "no preemptible task with a priority below 0 is running on the 1 agent eligible for the role's frameworks");
    }

    @Test
    void shouldEndNoTaskOfTheSamePriority() {
        // given
        priority(BATCH, 3, true);
        priority(PROD, 3, false);
        starve();

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).isEmpty();
    }

    @Test
    void shouldEndATaskThatSaysSoOfItself() {
        // given
        priority(BATCH, -10, false);
        fill(
                NewTask.named("t1").with(Resources.of(3, 128, 0)),
                NewTask.named("t2").labelled(RolePriority.PREEMPTIBLE_LABEL, "true"));
        guarantee(PROD, 1);
        prod.subscribe();

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).containsExactly(new TaskId("t2"));
    }

    @Test
    void shouldTakeNothingFromAnotherGuarantee() {
        // given
        batchMayBePreempted();
        guarantee(BATCH, 3);
        starve();

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).hasSize(1);
    }

    @Test
    void shouldEndNothingForWhoWantsNothing() {
        // given
        batchMayBePreempted();
        starve();
        prod.call(new SchedulerCall.Suppress(Set.of(PROD)));

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).isEmpty();
    }

    @Test
    void shouldInheritAPriorityFromTheRoleAbove() {
        // given
        priority(new Role("org"), 5, true);
        priority(new Role("org/b"), 7, false);
        var priorities = new RolePriorities(scene.state().decided().roles());

        // then
        assertThat(priorities.of(new Role("org/a/b"))).isEqualTo(new RolePriority(5, true));
        assertThat(priorities.of(new Role("org/b/c"))).isEqualTo(new RolePriority(7, false));
        assertThat(priorities.of(new Role("else"))).isEqualTo(RolePriority.DEFAULT);
    }

    @Test
    void shouldKeepTheAgentForTheRoleUntilItHasItOrTimeIsUp() {
        // given
        batchMayBePreempted();
        starve();
        scene.advance(WAIT.multipliedBy(2));
        prod.stop();

        // when
        killed().forEach(this::ends);

        // then
        assertThat(batch.offers()).as("kept while prod may come back").isEmpty();
        assertThat(explained(batch, BATCH).refusals())
                .anyMatch(refusal -> refusal.rule().equals("kept-for-preemption"));

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(note()).as("it wants nothing").isEmpty();
        guarantee(PROD, 0.5);
        assertThat(batch.offers()).isNotEmpty();
    }

    @Test
    void shouldTellTheReasonAgainAfterATakeover() {
        // given
        batchMayBePreempted();
        starve();
        scene.advance(WAIT.multipliedBy(2));
        var task = killed().getFirst();
        var uuid = ends(task);

        // when
        scene.takeOver();
        batch.subscribe().forgetHeard();
        agent.register();
        agent.repeats(batch.id(), task, TaskState.TASK_KILLED, TaskState.TASK_KILLED, uuid);

        // then
        assertThat(batch.statuses(task.value()).getLast().reason()).contains(StatusReason.CONTAINER_PREEMPTED);

        // when
        batch.call(new SchedulerCall.Acknowledge(task, agent.id(), uuid));

        // then
        assertThat(scene.state().decided().killIntents().keySet())
                .noneMatch(key -> key.taskId().equals(task));
    }

    @Test
    void shouldKillAgainWhatAnAgentStillRunsAfterATakeover() {
        // given
        batchMayBePreempted();
        starve();
        scene.advance(WAIT.multipliedBy(2));
        var victims = killed();
        agent.forgetHeard();

        // when
        scene.takeOver();
        agent.register();

        // then
        assertThat(killed()).containsExactlyInAnyOrderElementsOf(victims);
    }

    @Test
    void shouldEndNothingMoreForWhoTakesNothing() {
        // given
        batchMayBePreempted();
        starve();
        scene.advance(WAIT.multipliedBy(2));
        killed().forEach(this::ends);

        // when
        for (int round = 0; round < 100; round++) {
            prod.offers().forEach(offer -> prod.decline(offer, Duration.ofSeconds(7)));
            scene.advance(Duration.ofSeconds(13));
        }

        // then
        assertThat(killed()).hasSize(2);
        assertThat(cpus(batch.offers())).as("what prod is owed is kept for it").isEmpty();
    }

    @Test
    void shouldEndNothingForWhatOthersAreOffered() {
        // given
        batchMayBePreempted();
        fill(NewTask.named("t1"));
        var hoarded = batch.offerOf(agent);
        guarantee(PROD, 3);
        prod.subscribe();

        // then
        assertThat(cpus(prod.offers())).as("the offer was rescinded").containsExactly(3.0);
        assertThat(batch.offers()).doesNotContain(hoarded);
        assertThat(killed()).isEmpty();
    }

    @Test
    void shouldPreemptNothingWhileOnlyRevocableTasksWait() {
        // given
        batchMayBePreempted();
        prod = prod.on(OfferTerms.NONE.with(OfferTerms.Revocable.IDLE_ONLY));
        starve();

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).isEmpty();
    }

    @Test
    void shouldMakeRoomWithinALimitThatIsReached() {
        // given
        var dept = new Role("dept");
        var inDept = new FakeFramework(scene, "inDept").in("dept/batch");
        batch.offers().forEach(offer -> batch.decline(offer, Duration.ofHours(1)));
        inDept.subscribe();
        var offer = inDept.offerOf(agent);
        var task = NewTask.named("t1").with(Resources.of(2, 128, 0)).on(offer).build();
        inDept.accept(offer, task);
        priority(new Role("dept/batch"), -1, true);
        var limit = new Quota(new TreeMap<>(), new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(2))));
        scene.submit(new Command.SetQuotas(new Ticket(4), Map.of(dept, limit), true));
        guarantee(new Role("dept/prod"), 1);
        new FakeFramework(scene, "prod").in("dept/prod").subscribe();

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).containsExactly(task.taskId());
    }

    @Test
    void shouldPlanForAllStarvedRolesInTurn() {
        // given
        batchMayBePreempted();
        starve();
        var names = new ArrayList<String>();
        for (int i = 0; i < 3 * StarvedRoles.PLANS_MAX; i++) {
            names.add("many/r" + i);
            priority(new Role("many/r" + i), -20, false);
            guarantee(new Role("many/r" + i), 1);
        }
        priority(PROD, -20, false);
        var many = new FakeFramework(scene, "many")
                .in(names.toArray(String[]::new))
                .subscribe();

        // when
        scene.advance(WAIT.multipliedBy(3));

        // then
        for (var name : names) {
            assertThat(explained(many, new Role(name)).starved().orElseThrow().sentence())
                    .startsWith("no preemptible task");
        }
    }

    @Test
    void shouldMakeRoomOnAnAgentThatTheFrameworkMayBeOffered() {
        // given
        batchMayBePreempted();
        starve();
        scene.submit(new Command.DeactivateAgent(new Ticket(3), agent.id()));

        // when
        scene.advance(WAIT.multipliedBy(2));

        // then
        assertThat(killed()).isEmpty();
        assertThat(note().orElseThrow().sentence()).isEqualTo("no agent is eligible for the role's frameworks");
    }
}
