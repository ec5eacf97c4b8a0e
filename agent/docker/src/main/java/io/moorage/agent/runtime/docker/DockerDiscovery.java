package io.moorage.agent.runtime.docker;

import io.moorage.agent.runtime.Turns;
import io.moorage.agent.runtime.account.ImageUsers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.api.ContainerId;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Docker runtime of a host whose engine may start late or stop. It probes while the engine is unavailable, creates
 * the real runtime at the first response, and reports each change. A connected engine is not probed, so a slow one
 * stays available.
 */
public final class DockerDiscovery implements Containerizer, ImageUsers {
    private static final Logger LOG = LoggerFactory.getLogger(DockerDiscovery.class);
    private static final Duration PROBE_EVERY = Duration.ofSeconds(2);

    private final Supplier<DockerEngine.Probe> probe;
    private final Supplier<DockerContainerizer> factory;
    private final Turns turns = new Turns("docker-discovery");
    private Optional<DockerContainerizer> runtime;
    private RuntimeStatus status;
    private ContainerListener listener = event -> {};
    private Consumer<RuntimeStatus> subscriber = changed -> {};
    private Optional<String> idleProblem = Optional.empty();
    private boolean idleChecked;
    private boolean closed;

    /**
     * Probes once.
     *
     * @param usedBefore whether containers may exist; if so, the runtime waits for the engine to recover them
     */
    public DockerDiscovery(
            Supplier<DockerEngine.Probe> probe, Supplier<DockerContainerizer> factory, boolean usedBefore) {
        this.probe = probe;
        this.factory = factory;
        status = statusOf(probe.get());
        runtime = usedBefore || status.available() ? Optional.of(factory.get()) : Optional.empty();
        log(status);
    }

    /** Returns the runtime while its engine is available. */
    public synchronized Optional<DockerContainerizer> connected() {
        return runtime.filter(docker -> !closed && status.available());
    }

    public synchronized RuntimeStatus status() {
        return status;
    }

    /**
     * Returns why revocable containers cannot be limited to idle CPU, and the fix, as part of a sentence. Never waits for
     * the engine: the result is that of a background check.
     */
    public synchronized Optional<String> idleProblem() {
        return idleProblem;
    }

    /** Reports the current status, and then each change of availability. */
    public synchronized void subscribe(Consumer<RuntimeStatus> changes) {
        subscriber = changes;
        changes.accept(status);
    }

    @Override
    public String name() {
        return RuntimeStatus.DOCKER;
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        runtime.ifPresentOrElse(docker -> docker.recover(known, events), () -> known.forEach(this::reject));
        turns.post(this::checkIdlePriority);
        turns.later(PROBE_EVERY, this::check);
    }

    @Override
    public synchronized void launch(ContainerConfig config) {
        runtime.ifPresentOrElse(docker -> docker.launch(config), () -> reject(config));
    }

    @Override
    public synchronized void signal(ContainerId containerId, int signal) {
        runtime.ifPresent(docker -> docker.signal(containerId, signal));
    }

    @Override
    public synchronized void remove(ContainerId containerId) {
        runtime.ifPresent(docker -> docker.remove(containerId));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            runtime.ifPresent(DockerContainerizer::close);
        }
        turns.close();
    }

    private synchronized void reject(ContainerConfig config) {
        listener.on(new ContainerEvent.Failed(
                config.containerId(),
                "Cannot start task '%s'. %s".formatted(config.task().taskId().value(), status.warning())));
    }

    private void check() {
        if (needsProbe()) {
            update(statusOf(probe.get()));
        }
        checkIdlePriority();
        turns.later(PROBE_EVERY, this::check);
    }

    /** Checks once per connection, because an engine has to restart to be reconfigured. */
    private void checkIdlePriority() {
        DockerContainerizer docker;
        synchronized (this) {
            idleChecked &= status.available();
            if (idleChecked || !status.available()) {
                return;
            }
            docker = runtime.orElseThrow();
        }
        try {
            docker.disk().findRoot();
            var problem = docker.idleProblem();
            synchronized (this) {
                idleProblem = problem;
                idleChecked = true;
            }
        } catch (EngineUnavailableException e) {
            LOG.debug("Cannot check idle priority for Docker yet: {}", e.getMessage());
        }
    }

    private synchronized boolean needsProbe() {
        return !status.available() || runtime.orElseThrow().disconnected();
    }

    private synchronized void update(RuntimeStatus probed) {
        if (closed || probed.available() == status.available()) {
            return;
        }
        var next = probed;
        if (runtime.isEmpty()) {
            try {
                var docker = factory.get();
                docker.recover(List.of(), listener);
                runtime = Optional.of(docker);
            } catch (RuntimeException e) {
                next = new RuntimeStatus(name(), false, "Cannot start the Docker runtime: " + e.getMessage());
            }
        }
        if (!next.equals(status)) {
            status = next;
            log(next);
            subscriber.accept(next);
        }
    }

    private static RuntimeStatus statusOf(DockerEngine.Probe probe) {
        return switch (probe) {
            case DockerEngine.Probe.Present present -> new RuntimeStatus(RuntimeStatus.DOCKER, true, "");
            case DockerEngine.Probe.Absent absent -> new RuntimeStatus(RuntimeStatus.DOCKER, false, absent.sentence());
        };
    }

    private static void log(RuntimeStatus status) {
        if (status.available()) {
            LOG.info("The Docker runtime is available.");
        } else {
            LOG.warn("{} The agent keeps checking.", status.warning());
        }
    }

    @Override
    public synchronized void grow(ContainerConfig grown, Runnable done) {
        runtime.ifPresentOrElse(docker -> docker.grow(grown, done), done);
    }

    @Override
    public Optional<UserIds> userOf(ContainerConfig container, Consumer<String> progress)
            throws IOException, InterruptedException {
        return docker().userOf(container, progress);
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        return docker().exec(container, pid, request);
    }

    @Override
    public void signalMain(ContainerConfig container, long pid, int signal) throws IOException {
        docker().signalMain(container, pid, signal);
    }

    private synchronized DockerContainerizer docker() throws IOException {
        return runtime.orElseThrow(() -> new IOException("Docker is not available"));
    }
}
