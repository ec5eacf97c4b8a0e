package io.moorage.agent.runtime;

import io.moorage.agent.runtime.account.ImageUsers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A runtime that wraps another and forwards every call that a subclass does not override. */
public abstract class ForwardingContainerizer implements Containerizer, ImageUsers {
    protected final Containerizer runtime;

    protected ForwardingContainerizer(Containerizer runtime) {
        this.runtime = runtime;
    }

    @Override
    public String name() {
        return runtime.name();
    }

    @Override
    public boolean accepts(ContainerConfig config) {
        return runtime.accepts(config);
    }

    @Override
    public void recover(List<ContainerConfig> known, ContainerListener listener) {
        runtime.recover(known, listener);
    }

    @Override
    public void launch(ContainerConfig config) {
        runtime.launch(config);
    }

    @Override
    public Optional<UserIds> userOf(ContainerConfig container, Consumer<String> progress)
            throws IOException, InterruptedException {
        return runtime instanceof ImageUsers images ? images.userOf(container, progress) : Optional.empty();
    }

    @Override
    public void grow(ContainerConfig config, Runnable done) {
        runtime.grow(config, done);
    }

    @Override
    public void signal(ContainerId containerId, int signal) {
        runtime.signal(containerId, signal);
    }

    @Override
    public void remove(ContainerId containerId) {
        runtime.remove(containerId);
    }

    @Override
    public void close() {
        runtime.close();
    }

    @Override
    public ExecProcess exec(ContainerConfig config, long pid, ExecRequest request) throws IOException {
        return runtime.exec(config, pid, request);
    }

    @Override
    public void signalMain(ContainerConfig container, long pid, int signal) throws IOException {
        runtime.signalMain(container, pid, signal);
    }
}
