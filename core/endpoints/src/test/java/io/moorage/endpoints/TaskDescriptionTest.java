package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.wire.HiddenVariables;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TaskDescriptionTest {
    @Test
    void shouldTellHowFarATaskMayGoBeyondItsResources() {
        // given
        var task = TaskInfo.process(
                new TaskId("t"), "t", new AgentId("a"), Resources.of(1, 32, 0), CommandInfo.shell("run", Map.of()));

        // when
        var limited = described(task.with(new TaskLimits(Optional.of(1_500L), Optional.of(TaskLimits.UNBOUNDED))));

        // then
        assertThat(limited.entries("limits").get("cpus").decimal("value")).contains(1.5);
        assertThat(limited.entries("limits").get("mem").decimal("value")).contains(Double.POSITIVE_INFINITY);
        assertThat(described(task).has("limits")).isFalse();
    }

    @Test
    void shouldGiveTheValuesOfDockerVariablesOnlyToTheExecutor() {
        var parameters = List.of(new ContainerInfo.Parameter("env", "A=b"));
        var container =
                new ContainerInfo("image", ContainerInfo.Network.HOST, List.of(), List.of(), parameters, false, false);
        var command = CommandInfo.shell("run", Map.of());
        var plain = TaskInfo.process(new TaskId("t"), "t", new AgentId("a"), Resources.of(1, 32, 0), command);
        var task = plain.toBuilder().container(Optional.of(container)).build();
        var form = new ResourceMessages.Form(Optional.empty(), true);

        assertThat(parameter(TaskDescription.forExecutor(new FrameworkId("f"), task, form)))
                .contains("A=b");
        assertThat(parameter(described(task))).contains("A=" + HiddenVariables.PLACEHOLDER);
    }

    private static Optional<String> parameter(Message task) {
        return task.message("container")
                .flatMap(container -> container.message("docker"))
                .flatMap(docker -> docker.messages("parameters").getFirst().text("value"));
    }

    private static Message described(TaskInfo task) {
        return TaskDescription.describe(Message.builder(Schema.mesosV1().message("Task")), task)
                .build();
    }
}
