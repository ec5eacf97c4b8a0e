package io.moorage.engine.command.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.HealthResult;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusesTest {
    @Test
    void shouldKeepHealthResultsWhenSharingIds() {
        var taskId = new TaskId("t");
        var status = new TaskStatus(
                        new TaskId("t"),
                        TaskState.TASK_RUNNING,
                        StatusSource.EXECUTOR,
                        Optional.empty(),
                        "",
                        Optional.of(new AgentId("a")),
                        Instant.EPOCH,
                        Optional.empty(),
                        Optional.of(false),
                        Optional.empty())
                .withHealthResults(List.of(HealthResult.of(true), HealthResult.of(false)));

        var shared = Statuses.sharingIds(status, taskId, new AgentId("a"));

        assertThat(shared).isEqualTo(status);
        assertThat(shared.taskId()).isSameAs(taskId);
    }
}
