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
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.master.history.ClusterHistory;
import io.moorage.workload.TurnScheduler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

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

    private TaskRow rowAfter(Change... changes) {
        for (var change : changes) {
            state = ClusterAppliers.apply(state, change);
        }
        snapshot = Optional.of(new TaskSnapshot(
                new TaskSource(state, new ClusterHistory((history, event) -> {}), List.of()), snapshot));
        return snapshot.get().rows(new Viewer(state, Sight.ALL)).iterator().next();
    }
}
