package io.moorage.master.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.codec.CodecException;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.Turn;
import io.moorage.grid.Copy;
import io.moorage.link.ToMaster.ReportedTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Epoch EPOCH = new Epoch(new ClusterId("cluster"), 1);
    private static final FrameworkId FRAMEWORK = new FrameworkId("f");
    private static final AgentId AGENT = new AgentId("a");
    private static final Role ROLE = new Role("r");

    private final List<OperatorEvent> heard = new ArrayList<>();
    private final ClusterHistory clusterHistory = new ClusterHistory((from, operatorEvent) -> heard.add(operatorEvent));
    private ClusterState state = ClusterAppliers.begin(Decided.EMPTY);
    private long turns;

    @BeforeEach
    void begin() {
        turn(new LiveChange.EpochStarted(EPOCH, Map.of()));
        subscribe(FRAMEWORK);
        turn(new DurableChange.AgentAdmitted(AGENT, 0, "host", NOW, Resources.NONE, Optional.empty()), connected());
        heard.clear();
    }

    private void turn(Change... changes) {
        for (var change : changes) {
            state = ClusterAppliers.apply(state, change);
        }
        clusterHistory.released(new Turn(++turns, List.of(changes), List.of(), state), NOW);
    }

    private void subscribe(FrameworkId id) {
        var info = new FrameworkInfo(
                "name", "", List.of(ROLE), Duration.ZERO, Set.of(FrameworkCapability.PARTITION_AWARE), "", "");
        turn(
                new DurableChange.FrameworkSubscribed(id, info, Optional.empty()),
                new LiveChange.FrameworkConnected(id, info, new Incarnation(EPOCH, turns)));
    }

    private static LiveChange connected(ReportedTask... tasks) {
        var info = new AgentInfo("host", "127.0.0.1", 1, Resources.of(8, 8, 8), new TreeMap<>(), "test");
        return new LiveChange.AgentConnected(AGENT, 0, info, 1, 1, List.of(tasks));
    }

    private static TaskInfo task(String id) {
        return TaskInfo.process(
                new TaskId(id), id, AGENT, Resources.of(0.1, 1, 1), CommandInfo.shell("true", Map.of()));
    }

    private static TaskKey key(String id) {
        return new TaskKey(FRAMEWORK, new TaskId(id));
    }

    private void launch(String id) {
        var task = task(id);
        turn(new LiveChange.TasksLaunched(FRAMEWORK, ROLE, AGENT, List.of(task), task.resources()));
    }

    private void update(String id, TaskState taskState) {
        turn(new LiveChange.TaskUpdated(key(id), AGENT, taskState, Optional.of(status(id, taskState))));
    }

    private static TaskStatus status(String id, TaskState taskState) {
        return new TaskStatus(
                new TaskId(id),
                taskState,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.of(AGENT),
                NOW,
                Optional.of(new StatusUuid(UUID.randomUUID().toString())),
                Optional.empty(),
                Optional.empty());
    }

    private void finish(String id) {
        launch(id);
        update(id, TaskState.TASK_FINISHED);
        turn(new LiveChange.TaskForgotten(key(id), AGENT));
    }

    private List<TaskState> told() {
        return heard.stream()
                .filter(OperatorEvent.TaskUpdated.class::isInstance)
                .map(updated -> ((OperatorEvent.TaskUpdated) updated).state())
                .toList();
    }

    private static List<TaskState> statuses(RecordedTask task) {
        return task.statuses().stream().map(TaskStatus::state).toList();
    }

    @Test
    void shouldKeepTheStatusesOfATaskAndOfEachStateTheNewest() {
        // when
        launch("t");
        update("t", TaskState.TASK_STARTING);
        update("t", TaskState.TASK_RUNNING);
        update("t", TaskState.TASK_RUNNING);

        // then
        var live = state.agent(AGENT).orElseThrow().tasks().get(key("t"));
        assertThat(statuses(clusterHistory.story(live)))
                .containsExactly(TaskState.TASK_STARTING, TaskState.TASK_RUNNING);
        assertThat(told()).containsExactly(TaskState.TASK_STARTING, TaskState.TASK_RUNNING, TaskState.TASK_RUNNING);
    }

    @Test
    void shouldTellOfEachStatusOnceThoughItsTaskIsFurther() {
        // given
        launch("t");
        var killing = status("t", TaskState.TASK_KILLING);
        var killed = status("t", TaskState.TASK_KILLED);

        // when
        turn(new LiveChange.TaskUpdated(key("t"), AGENT, TaskState.TASK_KILLING, Optional.of(killing)));
        turn(new LiveChange.TaskUpdated(key("t"), AGENT, TaskState.TASK_KILLED, Optional.of(killing)));
        turn(new LiveChange.TaskUpdated(key("t"), AGENT, TaskState.TASK_KILLED, Optional.of(killing)));
        turn(new LiveChange.TaskUpdated(key("t"), AGENT, TaskState.TASK_KILLED, Optional.of(killed)));

        // then
        assertThat(heard.subList(1, heard.size()))
                .containsExactly(
                        new OperatorEvent.TaskUpdated(key("t"), killing, TaskState.TASK_KILLING),
                        new OperatorEvent.TaskUpdated(key("t"), killing, TaskState.TASK_KILLED),
                        new OperatorEvent.TaskUpdated(key("t"), killed, TaskState.TASK_KILLED));
        assertThat(clusterHistory.counts().tally().of("master/tasks_killed")).isEqualTo(1);
    }

    @Test
    void shouldRememberAThousandTasksOfAFramework() {
        // when
        for (int i = 0; i <= ClusterHistory.TASKS_MAX; i++) {
            finish("t" + i);
        }

        // then
        assertThat(clusterHistory.framework(FRAMEWORK).completed())
                .hasSize(ClusterHistory.TASKS_MAX)
                .extracting(RecordedTask::name)
                .startsWith("t1")
                .endsWith("t" + ClusterHistory.TASKS_MAX);
        assertThat(clusterHistory.counts().tally().of("master/tasks_finished")).isEqualTo(ClusterHistory.TASKS_MAX + 1);
    }

    @Test
    void shouldRememberFewerOfEachWhenThereAreManyFrameworks() {
        // given
        for (int i = 0; i < 500; i++) {
            finish("t" + i);
        }

        // when
        for (int i = 0; i < 999; i++) {
            subscribe(new FrameworkId("other" + i));
        }

        // then
        assertThat(clusterHistory.framework(FRAMEWORK).completed()).hasSize(100);
    }

    @Test
    void shouldFindTasksAgainWhoseAgentWasUnreachable() {
        // given
        launch("t");
        update("t", TaskState.TASK_RUNNING);

        // when
        turn(new DurableChange.AgentMarkedUnreachable(AGENT, NOW), new LiveChange.AgentRemoved(AGENT));

        // then
        var lost = clusterHistory.framework(FRAMEWORK).unreachable().getFirst();
        assertThat(lost.state()).isEqualTo(TaskState.TASK_UNREACHABLE);
        assertThat(statuses(lost)).containsExactly(TaskState.TASK_RUNNING, TaskState.TASK_UNREACHABLE);
        assertThat(told()).endsWith(TaskState.TASK_UNREACHABLE);
        assertThat(heard.getLast()).isEqualTo(new OperatorEvent.AgentRemoved(AGENT));

        // when
        heard.clear();
        turn(
                new DurableChange.AgentReadmitted(AGENT, NOW),
                connected(new ReportedTask(
                        FRAMEWORK,
                        task("t"),
                        TaskState.TASK_RUNNING,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())));

        // then
        assertThat(heard)
                .extracting(operatorEvent -> operatorEvent.getClass().getSimpleName())
                .containsExactly("TaskAdded", "AgentAdded");
        assertThat(clusterHistory.framework(FRAMEWORK).unreachable()).isEmpty();
        var live = state.agent(AGENT).orElseThrow().tasks().get(key("t"));
        assertThat(statuses(clusterHistory.story(live))).containsExactly(TaskState.TASK_RUNNING);
    }

    private int refusals(Duration later) {
        return clusterHistory.framework(FRAMEWORK).refusals(ROLE, NOW.plus(later));
    }

    @Test
    void shouldCountRefusalsUntilTheyEndOrTheFrameworkWantsToBeAskedAgain() {
        // when
        for (int seconds : List.of(5, 5, 60)) {
            turn(new LiveChange.FilterSet(FRAMEWORK, AGENT, ROLE, Resources.of(1, 1, 1), NOW.plusSeconds(seconds)));
        }
        turn(new LiveChange.RolesRevived(FRAMEWORK, Set.of(new Role("other"))));

        // then
        assertThat(refusals(Duration.ZERO)).isEqualTo(3);
        assertThat(refusals(Duration.ofSeconds(5))).isEqualTo(1);

        // when
        turn(new LiveChange.RolesRevived(FRAMEWORK, Set.of(ROLE)));

        // then
        assertThat(refusals(Duration.ZERO)).isZero();
    }

    @Test
    void shouldForgetWhatAFrameworkRefusedBeforeItCameBack() {
        // given
        turn(new LiveChange.FilterSet(FRAMEWORK, AGENT, ROLE, Resources.of(1, 1, 1), NOW.plusSeconds(5)));

        // when
        subscribe(FRAMEWORK);

        // then
        assertThat(refusals(Duration.ZERO)).isZero();
    }

    @Test
    void shouldCountTheTasksOfAFrameworkThatIsOverAsKilled() {
        // given
        launch("t");

        // when
        turn(new DurableChange.FrameworkTornDown(FRAMEWORK, NOW), new LiveChange.FrameworkRemoved(FRAMEWORK));

        // then
        assertThat(told()).containsExactly(TaskState.TASK_KILLED);
        assertThat(heard.getLast()).isInstanceOf(OperatorEvent.FrameworkRemoved.class);
        assertThat(clusterHistory.framework(FRAMEWORK).completed().getFirst().state())
                .isEqualTo(TaskState.TASK_KILLED);
        assertThat(clusterHistory.counts().tally().of("master/task_killed/source_master/reason_framework_removed"))
                .isEqualTo(1);
    }

    @Test
    void shouldRecordAnUnreachableTaskAsKilledOnceWhenItsFrameworkIsRemoved() {
        // given
        launch("t");
        turn(new DurableChange.AgentMarkedUnreachable(AGENT, NOW), new LiveChange.AgentRemoved(AGENT));

        // when
        turn(new DurableChange.FrameworkTornDown(FRAMEWORK, NOW), new LiveChange.FrameworkRemoved(FRAMEWORK));
        heard.clear();
        turn(
                new DurableChange.AgentReadmitted(AGENT, NOW),
                connected(new ReportedTask(
                        FRAMEWORK,
                        task("t"),
                        TaskState.TASK_RUNNING,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())));
        turn(new LiveChange.TaskForgotten(key("t"), AGENT));

        // then
        assertThat(clusterHistory.framework(FRAMEWORK).completed())
                .extracting(RecordedTask::state)
                .containsExactly(TaskState.TASK_KILLED);
        assertThat(clusterHistory.framework(FRAMEWORK).unreachable()).isEmpty();
        assertThat(heard).noneMatch(OperatorEvent.TaskAdded.class::isInstance);
        assertThat(clusterHistory.reregistered(AGENT)).contains(NOW);
    }

    @Test
    void shouldRestoreFromPagesTheHistoryAsOfTheirTurn() throws CodecException {
        // given
        for (var id : List.of("early", "late", "active")) {
            launch(id);
            update(id, TaskState.TASK_STARTING);
            update(id, TaskState.TASK_RUNNING);
        }
        update("early", TaskState.TASK_FINISHED);
        turn(new LiveChange.TaskForgotten(key("early"), AGENT));
        var cut = new Copy(1, turns, 0, state);
        var completed = clusterHistory.framework(FRAMEWORK).completed();
        update("late", TaskState.TASK_FINISHED);
        turn(new LiveChange.TaskForgotten(key("late"), AGENT));

        // when
        var pages = new ArrayList<HistoryPage>();
        for (var page : HistoryPages.of(clusterHistory, cut)) {
            pages.add(HistoryPage.CODEC.decode(page.encode()));
        }
        var standby = new ClusterHistory((from, operatorEvent) -> {});
        HistoryPages.restore(standby, cut.state(), pages);

        // then
        var active = state.agent(AGENT).orElseThrow().tasks().get(key("active"));
        assertThat(standby.framework(FRAMEWORK).completed()).hasSize(1).isEqualTo(completed);
        assertThat(standby.story(active).statuses())
                .hasSize(2)
                .isEqualTo(clusterHistory.story(active).statuses());
    }

    @Test
    void shouldReportWhatChangedOnAnInheritedAgentWhenItReturns() {
        // given
        launch("started");
        clusterHistory.began();
        turn(new LiveChange.EpochStarted(EPOCH, Map.of(AGENT, NOW)));
        heard.clear();

        // when
        turn(connected(
                new ReportedTask(
                        FRAMEWORK,
                        task("started"),
                        TaskState.TASK_RUNNING,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                new ReportedTask(
                        FRAMEWORK,
                        task("new"),
                        TaskState.TASK_RUNNING,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())));

        // then
        assertThat(heard)
                .extracting(operatorEvent -> operatorEvent.getClass().getSimpleName())
                .containsExactlyInAnyOrder("TaskUpdated", "TaskAdded", "AgentAdded");
    }
}
