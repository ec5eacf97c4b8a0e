package io.moorage.master.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskLimits;
import io.moorage.api.TaskState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordedTaskTest {
    @Test
    void shouldKeepLimitsButNotDataOfACompletedTask() {
        // given
        var limits = new TaskLimits(Optional.of(2_000L), Optional.empty());
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .limits(limits)
                .data(Blob.utf8("x"))
                .build();

        // when
        var story = RecordedTask.of(
                        new TaskKey(new FrameworkId("f"), task.taskId()),
                        task,
                        Role.DEFAULT,
                        task.agentId(),
                        TaskState.TASK_FINISHED)
                .over();

        // then
        assertThat(story.info().limits()).isEqualTo(limits);
        assertThat(story.info().data()).isEqualTo(Blob.EMPTY);
    }
}
