package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.TaskFiles;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.IOException;
import java.nio.file.Path;

/** The step that puts a task's files into its sandbox, and archives its outputs before its exit is reported. */
public record FetchStep(Fetcher fetcher, HostUsers users) implements LaunchStep {
    @Override
    public String name() {
        return "fetch";
    }

    @Override
    public boolean appliesTo(ContainerConfig config) {
        return hasInputs(config) || !TaskOutputs.of(config).isEmpty();
    }

    private static boolean hasInputs(ContainerConfig config) {
        return !config.task().command().uris().isEmpty()
                || !TaskInputs.of(config).isEmpty();
    }

    @Override
    public Change prepare(StepContext context) throws IOException, InterruptedException {
        var config = context.config();
        context.progress(() -> "Fetching the task's files.");
        try {
            if (hasInputs(config)) {
                var user = users.fetching(config.task());
                Sandbox.create(Path.of(config.sandbox()), user);
                fetcher.fetchBundles(config, user);
                fetcher.inputs().extractAll(config, user);
                context.noteOutput(fetcher.fetch(config, user));
            }
            return Change.NONE;
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(e.getMessage() + ". Fix the error and launch the task again", e);
        }
    }

    @Override
    public ContainerEvent ended(StepContext context, ContainerEvent event) throws InterruptedException {
        if (TaskOutputs.of(context.config()).isEmpty()
                || !(event instanceof ContainerEvent.Exited exited)
                || !context.wasLaunched()) {
            return event;
        }
        return StepContext.onPlatformThread(
                () -> new TaskOutputs(users, TaskFiles.ARCHIVE_BYTES_MAX).archive(context.config(), exited));
    }
}
