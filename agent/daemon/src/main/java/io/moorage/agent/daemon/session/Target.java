package io.moorage.agent.daemon.session;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.HeldExecutor;
import io.moorage.agent.engine.HeldTask;
import io.moorage.api.ContainerId;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchTerms;
import java.util.Optional;

/**
 * The container of a task or executor.
 *
 * @param pid 0 if it has no process: it is starting, or belongs to the built-in executor
 * @param parent the built-in executor's container, for a member of a task group
 */
public record Target(ContainerConfig config, LaunchTerms terms, long pid, Optional<ContainerId> parent) {
    public static Optional<Target> find(AgentImage image, ContainerId id) {
        var executor = image.executors().get(id);
        if (executor != null) {
            return Optional.of(new Target(executor.container(), executor.terms(), executor.pid(), Optional.empty()));
        }
        return Optional.ofNullable(image.containers().get(id))
                .map(task -> new Target(
                        task.container().orElseThrow(),
                        task.terms(),
                        task.pid().orElse(0L),
                        task.executorKey().flatMap(image::executor).map(HeldExecutor::containerId)));
    }

    /** Returns the container that runs a task: its own, or its custom executor's. */
    static Optional<Target> ofTask(AgentImage image, TaskKey key) {
        return image.task(key.frameworkId(), key.taskId())
                .filter(HeldTask::live)
                .flatMap(HeldTask::container)
                .flatMap(config -> find(image, config.containerId()));
    }

    public ContainerId id() {
        return config.containerId();
    }
}
