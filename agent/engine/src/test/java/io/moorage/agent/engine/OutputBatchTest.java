package io.moorage.agent.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToMaster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OutputBatchTest {
    private final OutputBatch batch = new OutputBatch();

    @Test
    void shouldMergeUpdatesWithoutReorderingMessages() {
        // given
        var a = update("a", TaskState.TASK_RUNNING);
        var repeated = new ToMaster.StatusUpdate(a.frameworkId(), a.status(), TaskState.TASK_FINISHED);
        var finished = update("a", TaskState.TASK_FINISHED);
        var b = update("b", TaskState.TASK_RUNNING);
        var pong = new AgentOutput.Send(1, new ToMaster.Pong(7, Optional.empty()));

        // when
        List.of(send(1, a), send(1, b), send(1, repeated), send(1, finished), pong, send(1, b), send(2, b))
                .forEach(batch::add);

        // then
        assertThat(batch.finish())
                .containsExactly(send(1, repeated, b), send(1, finished), pong, send(1, b), send(2, b));
    }

    @Test
    void shouldStartANewMessageAtTheLimit() {
        // when
        for (int i = 0; i <= LinkProtocol.UPDATES_MAX; i++) {
            batch.add(send(1, update("t" + i, TaskState.TASK_RUNNING)));
        }

        // then
        assertThat(batch.finish())
                .hasSize(2)
                .endsWith(send(1, update("t" + LinkProtocol.UPDATES_MAX, TaskState.TASK_RUNNING)));
    }

    @Test
    void shouldResizeEachContainerOnceBeforeItsFirstDelivery() {
        // given
        var delivery = new AgentOutput.Note("delivery");

        // when
        List.of(resize("a", 32), delivery, resize("b", 16), resize("a", 64), delivery)
                .forEach(batch::add);

        // then
        assertThat(batch.finish()).containsExactly(resize("a", 64), delivery, resize("b", 16), delivery);
    }

    private static AgentOutput resize(String id, int mem) {
        var task = TaskInfo.process(
                new TaskId(id), id, new AgentId("agent"), Resources.of(1, mem, 0), CommandInfo.shell(":", Map.of()));
        return new AgentOutput.Resize(
                new ContainerConfig(new ContainerId(id), new FrameworkId("f"), task, "/sandbox", new TreeMap<>(), id));
    }

    private static AgentOutput send(long link, ToMaster.StatusUpdate... updates) {
        return new AgentOutput.Send(link, new ToMaster.StatusUpdates(List.of(updates)));
    }

    private static ToMaster.StatusUpdate update(String task, TaskState state) {
        var status = new TaskStatus(
                new TaskId(task),
                state,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.empty(),
                Instant.EPOCH,
                Optional.of(new StatusUuid(task + state)),
                Optional.empty(),
                Optional.empty());
        return new ToMaster.StatusUpdate(new FrameworkId("f"), status, state);
    }
}
