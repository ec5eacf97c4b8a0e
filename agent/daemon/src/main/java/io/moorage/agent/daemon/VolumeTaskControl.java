package io.moorage.agent.daemon;

import io.moorage.agent.daemon.volumes.TaskControl;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Connects the named volumes to the agent's engine, runtimes and checks. */
record VolumeTaskControl(
        Supplier<AgentImage> images, Consumer<AgentInput> engine, Containerizer runtimes, HealthWatch health)
        implements TaskControl {
    @Override
    public AgentImage image() {
        return images.get();
    }

    @Override
    public void offer(AgentInput input) {
        engine.accept(input);
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        return runtimes.exec(container, pid, request);
    }

    @Override
    public void suspendChecks(ContainerId container, boolean suspended) {
        health.suspend(container, suspended);
    }
}
