package io.moorage.plugin.podman;

import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.api.containerizer.RuntimeContext;
import io.moorage.api.containerizer.RuntimeFeatures;
import io.moorage.api.isolation.Limits;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.pf4j.Extension;

/** Runs the tasks with {@code runtime: podman}. Each container has a thread, so no call waits for Podman. */
@Extension
public final class PodmanRuntime implements Containerizer, Configurable {
    private static final Setting<List<String>> OPTIONS = Setting.list(
                    "options", "further options of every podman command, such as --root=/data/podman")
            .withDefault("");

    private final Map<ContainerId, PodmanContainer> containers = new ConcurrentHashMap<>();
    private List<String> options = List.of();
    private Podman podman = new Podman(List.of(), new RuntimeContext("", ""));
    private ContainerListener listener = event -> {};
    private volatile boolean works;

    @Override
    public String name() {
        return "podman";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(OPTIONS);
    }

    @Override
    public void configure(Settings settings) {
        options = settings.get(OPTIONS);
    }

    @Override
    public void open(RuntimeContext context) {
        podman = new Podman(options, context);
    }

    @Override
    public Set<String> features() {
        var features = new HashSet<>(RunOptions.PARAMETERS);
        features.addAll(List.of(
                RuntimeFeatures.IMAGE,
                RuntimeFeatures.MOUNTS,
                RuntimeFeatures.OWN_NETWORK,
                RuntimeFeatures.PRIVILEGED));
        return features;
    }

    /** Podman has no daemon that could stop, so it is asked only until it has worked once. */
    @Override
    public Optional<String> problem() {
        try {
            if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
                return Optional.of("Podman needs an agent that runs as root.");
            }
            if (!works) {
                podman.containerNames();
                works = true;
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "Cannot run Podman: %s. Check that the package podman is installed.".formatted(e.getMessage()));
        }
    }

    @Override
    public void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        known.forEach(config -> add(config).ifPresent(PodmanContainer::adopt));
        // Listed now, so that no container of a later launch counts as unknown.
        var unknown = new HashSet<>(podman.recordedNames());
        known.forEach(config -> unknown.remove(podman.nameOf(config.containerId())));
        unknown.forEach(podman::removeLater);
    }

    @Override
    public void launch(ContainerConfig config) {
        add(config).ifPresent(PodmanContainer::launch);
    }

    private Optional<PodmanContainer> add(ContainerConfig config) {
        var container = new PodmanContainer(podman, config, listener);
        return containers.putIfAbsent(config.containerId(), container) == null
                ? Optional.of(container)
                : Optional.empty();
    }

    @Override
    public void grow(ContainerConfig config, Runnable done) {
        var arguments = new ArrayList<>(List.of("update"));
        arguments.addAll(RunOptions.limits(Limits.of(config.task())));
        arguments.add(podman.nameOf(config.containerId()));
        Podman.inBackground("change the limits of a container", () -> {
            try {
                podman.run(arguments);
            } finally {
                done.run();
            }
        });
    }

    @Override
    public void signal(ContainerId containerId, int signal) {
        Optional.ofNullable(containers.get(containerId)).ifPresent(container -> container.signal(signal));
    }

    @Override
    public void remove(ContainerId containerId) {
        Optional.ofNullable(containers.remove(containerId)).ifPresent(PodmanContainer::remove);
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        var unused = running(container);
        return new PodmanExec(podman, podman.nameOf(container.containerId()), request);
    }

    @Override
    public void signalMain(ContainerConfig container, long pid, int signal) throws IOException {
        ContainerSignals.sendToMain(running(container), container.task().command(), signal);
    }

    private ProcessHandle running(ContainerConfig config) throws IOException {
        return Optional.ofNullable(containers.get(config.containerId()))
                .flatMap(PodmanContainer::firstProcess)
                .orElseThrow(() -> new IOException("the container is not running"));
    }

    @Override
    public void close() {
        containers.values().forEach(PodmanContainer::stopWatching);
    }
}
