package io.moorage.agent.runtime.extension;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A runtime whose containers start at once and exit on any signal. */
class FakeRuntime implements Containerizer {
    private ContainerListener listener = event -> {};

    static ExtendedRuntime in(Path directory) {
        return new ExtendedRuntime(directory, Duration.ofSeconds(60), prepared -> new FakeRuntime());
    }

    @Override
    public String name() {
        return "fake";
    }

    @Override
    public boolean accepts(ContainerConfig config) {
        return true;
    }

    @Override
    public void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        known.forEach(this::launch);
    }

    @Override
    public void launch(ContainerConfig config) {
        listener.on(new ContainerEvent.Started(config.containerId(), 42, ""));
    }

    @Override
    public void signal(ContainerId containerId, int signal) {
        listener.on(new ContainerEvent.Exited(containerId, new ExitStatus.Signalled(signal), ""));
    }

    @Override
    public void remove(ContainerId containerId) {}

    @Override
    public void close() {}
}
