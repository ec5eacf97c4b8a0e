package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.master.history.ClusterHistory;
import io.moorage.workload.TurnScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskSnapshotTest {
    private static final AgentId AGENT = new AgentId("a");
    private static final TaskKey TASK = new TaskKey(new FrameworkId("f"), new TaskId("t"));
    private static final Resources SIZE = Resources.of(1, 1, 1);

    private ClusterState state = ClusterState.EMPTY;
    private Optional<TaskSnapshot> snapshot = Optional.empty();

    @Test
    void shouldReuseARowUntilItsTaskChangesOrIsToBeKilled() {
        var framework = TurnScheduler.describe("f", List.of()).framework();
        var launched = rowAfter(
                new DurableChange.AgentAdmitted(AGENT, 0, "host", Instant.EPOCH, Resources.NONE, Optional.empty()),
                new LiveChange.AgentConnected(
                        AGENT, 0, new AgentInfo("host", "127.0.0.1", 1, SIZE, new TreeMap<>(), "1"), 1, 1, List.of()),
                new DurableChange.FrameworkSubscribed(TASK.frameworkId(), framework, Optional.empty()),
                new LiveChange.FrameworkConnected(
                        TASK.frameworkId(), framework, new Incarnation(new Epoch(new ClusterId("c"), 1), 1)),
                new LiveChange.TasksLaunched(
                        TASK.frameworkId(),
                        Role.DEFAULT,
                        AGENT,
                        List.of(TaskInfo.builder(TASK.taskId(), AGENT)
                                .resources(SIZE)
                                .command(CommandInfo.shell("work", Map.of()))
                                .build()),
                        SIZE));

        assertThat(rowAfter(new DurableChange.RoleWeightSet(Role.DEFAULT, 2))).isSameAs(launched);
        assertThat(rowAfter(new LiveChange.TaskUpdated(TASK, AGENT, TaskState.TASK_RUNNING, Optional.empty()))
                        .status())
                .isEqualTo("running");
        assertThat(rowAfter(new DurableChange.KillIntended(TASK, Optional.empty(), Optional.empty(), Optional.empty()))
                        .status())
                .isEqualTo("killing");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 1", "0, 3", "2, 2", "11, 5", "40, 5"})
    void shouldPageTheNewestTasksAsASearchOfAllWould(String offset, String limit) {
        var scene = new Scene();
        var agents = Stream.of("a", "b", "c", "d", "e", "f").map(scene::agent).toList();
        var framework = new FakeFramework(scene, "work").subscribe();
        for (int i = 0; i < 14; i++) {
            var agent = agents.get(i * 5 % agents.size());
            framework.runs("task" + i, agent);
            scene.advance(Duration.ofMillis(i % 3));
        }
        var tasks = new TaskSnapshot(
                new TaskSource(scene.state(), new ClusterHistory((history, event) -> {}), List.of()), Optional.empty());
        var viewer = new Viewer(scene.state(), Sight.ALL);
        var query = TaskRow.LIST.parse(Map.of("offset", List.of(offset), "limit", List.of(limit)));

        assertThat(query.selectsAllIn(TaskRow.NEWEST_FIRST)).isTrue();
        assertThat(tasks.page(viewer, query)).isEqualTo(query.page(tasks.rows(viewer), TaskRow::toJson));
    }

    private TaskRow rowAfter(Change... changes) {
        for (var change : changes) {
            state = ClusterAppliers.apply(state, change);
        }
        snapshot = Optional.of(new TaskSnapshot(
                new TaskSource(state, new ClusterHistory((history, event) -> {}), List.of()), snapshot));
        return snapshot.get().rows(new Viewer(state, Sight.ALL)).getFirst();
    }
}
