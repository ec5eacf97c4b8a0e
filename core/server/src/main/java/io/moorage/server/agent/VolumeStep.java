package io.moorage.server.agent;

import io.moorage.agent.daemon.volumes.HostedVolumes;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The step that waits until a task's named volumes can be mounted, and adds their paths. */
final class VolumeStep implements LaunchStep {
    private final CompletableFuture<HostedVolumes> volumes = new CompletableFuture<>();

    /** The agent calls this before it recovers its containers. */
    void connect(HostedVolumes hosted) {
        volumes.complete(hosted);
    }

    @Override
    public String name() {
        return "volumes";
    }

    @Override
    public boolean appliesTo(ContainerConfig config) {
        return !config.task().volumes().isEmpty();
    }

    @Override
    public Change prepare(StepContext context) throws IOException, InterruptedException {
        var mounted = volumes.resultNow().mount(context.config(), cause -> context.progress(() -> cause));
        return config -> mounted;
    }

    @Override
    public ContainerConfig restore(ContainerConfig config) {
        return volumes.resultNow().adopt(config);
    }
}
