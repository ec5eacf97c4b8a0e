package io.moorage.agent.runtime.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.RecordingContainerizer;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CpuCapStepTest {
    private static final TaskInfo TASK = TaskInfo.process(
            new TaskId("t"), "t", new AgentId("a"), Resources.of(0.5, 32, 0), CommandInfo.shell("true", Map.of()));

    private final List<Object> orders = new ArrayList<>();

    private OptionalLong cap(TaskInfo task) {
        LaunchPipeline.of(new RecordingContainerizer(orders::add), new CpuCapStep())
                .launch(new ContainerConfig(
                        new ContainerId("c"), new FrameworkId("f"), task, "/sandbox", new TreeMap<>(), "token"));
        return Limits.of(((ContainerConfig) orders.getLast()).task()).cpuThousandths();
    }

    @Test
    void shouldGiveATaskTheProcessorsThatItAsksForAndNoMore() {
        assertThat(cap(TASK)).hasValue(500);
    }

    @Test
    void shouldLeaveALimitOfItsOwnToATask() {
        assertThat(cap(TASK.with(new TaskLimits(Optional.of(2_000L), Optional.empty()))))
                .hasValue(2_000);
        assertThat(cap(TASK.with(new TaskLimits(Optional.of(TaskLimits.UNBOUNDED), Optional.empty()))))
                .isEmpty();
    }
}
