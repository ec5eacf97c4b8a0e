package io.moorage.agent.runtime;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import java.util.List;
import java.util.function.Consumer;

/** Tells what reaches a runtime: the configuration of each launch, and signals by their numbers. */
public final class RecordingContainerizer implements Containerizer {
    private final Consumer<Object> orders;
    private volatile ContainerListener listener = event -> {};

    public RecordingContainerizer(Consumer<Object> orders) {
        this.orders = orders;
    }

    @Override
    public String name() {
        return "recording";
    }

    @Override
    public boolean accepts(ContainerConfig config) {
        return true;
    }

    @Override
    public void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
    }

    /** Reports a container's successful exit. */
    public void exit(ContainerId id) {
        listener.on(new ContainerEvent.Exited(id, new ExitStatus.Exited(0), ""));
    }

    @Override
    public void launch(ContainerConfig config) {
        orders.accept(config);
    }

    @Override
    public void signal(ContainerId containerId, int signal) {
        orders.accept(signal);
    }

    @Override
    public void remove(ContainerId containerId) {}

    @Override
    public void close() {}
}
