package io.moorage.master.taskindex;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import org.junit.jupiter.api.Test;

class AgentTasksTest {
    private final Scene scene = new Scene();
    private final FakeAgent first = scene.agent("host1");
    private final FakeAgent second = scene.agent("host2");
    private final FakeFramework framework =
            new FakeFramework(scene, "work").in("red").subscribe();

    @Test
    void shouldVisitOnlyTheTasksOfAnAgentThatHasChanged() {
        framework.runs("one", first);
        framework.runs("two", second);
        var ofFirst = AgentTasks.of(live("host1"));
        assertThat(AgentTasks.of(live("host2")).count(TaskState.TASK_RUNNING)).isOne();

        second.says(framework.id(), new TaskId("two"), TaskState.TASK_KILLED);

        assertThat(AgentTasks.of(live("host1"))).isSameAs(ofFirst);
        assertThat(AgentTasks.of(live("host2")).count(TaskState.TASK_RUNNING)).isZero();
        assertThat(AgentTasks.uses(live("host2"))).isEmpty();
    }

    @Test
    void shouldSumTheUsesOfAFrameworkInARole() {
        framework.runs("one", first);
        framework.runs("two", first);

        assertThat(AgentTasks.uses(live("host1"))).hasSize(1);
        assertThat(Holdings.of(scene.state(), AgentTasks::uses)).isEqualTo(Holdings.of(scene.state()));
    }

    private LiveAgent live(String hostname) {
        return scene.state().agents().stream()
                .filter(agent -> agent.info().hostname().equals(hostname))
                .findFirst()
                .orElseThrow();
    }
}
