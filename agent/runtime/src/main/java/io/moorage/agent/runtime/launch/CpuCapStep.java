package io.moorage.agent.runtime.launch;

import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.Optional;

/** The step that limits a task to the CPUs that it requests, unless it has a limit of its own. Running tasks keep theirs. */
public final class CpuCapStep implements LaunchStep.NonBlocking {
    @Override
    public String name() {
        return "cpu-cap";
    }

    @Override
    public Change prepare(StepContext context) {
        return config -> resize(context, config);
    }

    @Override
    public ContainerConfig resize(StepContext context, ContainerConfig config) {
        return config.withTask(capped(config.task()));
    }

    private static TaskInfo capped(TaskInfo task) {
        var asked = Optional.of(task.resources().flattened().thousandths(Resources.CPUS))
                .filter(thousandths -> thousandths > 0);
        return task.with(new TaskLimits(
                task.limits().cpuThousandths().or(() -> asked), task.limits().memBytes()));
    }
}
