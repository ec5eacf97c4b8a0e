package io.moorage.agent.runtime;

import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import java.util.Optional;

/**
 * A runtime whose tasks have no more processors than they ask for, also while nobody else wants any, unless they name a limit of their own. What
 * was launched before keeps what it was given.
 */
public final class CappedContainerizer extends ForwardingContainerizer {

    public CappedContainerizer(Containerizer runtime) {
        super(runtime);
    }

    @Override
    public void launch(ContainerConfig config) {
        runtime.launch(config.withTask(capped(config.task())));
    }

    private static TaskInfo capped(TaskInfo task) {
        var asked = Optional.of(task.resources().flattened().thousandths(Resources.CPUS))
                .filter(thousandths -> thousandths > 0);
        return task.with(new TaskLimits(
                task.limits().cpuThousandths().or(() -> asked), task.limits().memBytes()));
    }

    @Override
    public void grow(ContainerConfig grown, Runnable done) {
        runtime.grow(grown.withTask(capped(grown.task())), done);
    }
}
