package io.moorage.agent.runtime.model;

import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.agent.runtime.launch.StepFailedException;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskModel;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** The step that downloads a task's models, mounts them, and keeps them from eviction while the task runs. */
record ModelStep(TaskModels models, ModelMounts mounts) implements LaunchStep {
    @Override
    public String name() {
        return "models";
    }

    @Override
    public boolean appliesTo(ContainerConfig config) {
        return !config.task().models().isEmpty();
    }

    @Override
    public void recover(List<StepContext> known) {
        models.recover(known.stream().map(StepContext::config).toList());
    }

    @Override
    public Change prepare(StepContext context) throws IOException, InterruptedException {
        models.retain(context.config());
        var directories = new LinkedHashMap<TaskModel, Path>();
        for (var model : context.config().task().models()) {
            try {
                directories.put(model, models.provide(context.config(), model, context::progress));
            } catch (IOException | RuntimeException e) {
                throw new StepFailedException(
                        "Cannot download the model '%s': %s."
                                .formatted(model.source().label(), e.getMessage()),
                        e);
            }
        }
        // Mount points are in the sandbox, which belongs to the fetcher until the stage ends.
        return config -> {
            var volumes = new ArrayList<ContainerInfo.Volume>();
            for (var entry : directories.entrySet()) {
                volumes.add(mounts.of(config, entry.getKey(), entry.getValue()));
            }
            return config.withTask(HostVolumes.added(config.task(), volumes));
        };
    }

    @Override
    public ContainerEvent ended(StepContext context, ContainerEvent event) {
        models.release(context.id());
        return event;
    }
}
