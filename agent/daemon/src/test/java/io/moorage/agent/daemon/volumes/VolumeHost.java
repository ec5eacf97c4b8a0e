package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.restic.SnapshotRepository;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TerminalSize;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An agent's volumes on a real disk with real processes. The test acts as the master, and a directory as the store. */
final class VolumeHost implements TaskControl, AutoCloseable {
    static final AgentId AGENT = new AgentId("a1");

    final Path work;
    final Map<ContainerId, String> progress = new ConcurrentHashMap<>();
    final Map<ContainerId, Thread> launches = new ConcurrentHashMap<>();
    final List<Boolean> suspensions = new CopyOnWriteArrayList<>();
    final Map<ContainerId, Process> processes = new ConcurrentHashMap<>();
    volatile HostedVolumes volumes;
    volatile AgentVolumes reported = AgentVolumes.NONE;
    volatile HostedVolumes.Restore restore = (volume, source, directory) -> copy(stored(volume), directory);
    volatile boolean responding = true;
    volatile Consumer<ContainerId> onFreeze = container -> {};
    private volatile List<NamedVolume> orders = List.of();
    final List<ContainerConfig> known = new ArrayList<>();

    VolumeHost(Path work) throws IOException {
        this.work = work;
        volumes = create();
        begin();
    }

    private HostedVolumes create() throws IOException {
        return new HostedVolumes(
                work,
                this,
                new HostedVolumes.Remote(
                        (volume, directory) -> {
                            copy(directory, stored(volume));
                            return new SnapshotRepository.Stored("snapshot", 1);
                        },
                        (volume, source, directory) -> restore.into(volume, source, directory),
                        (order, side) -> {
                            throw new IOException("no relay");
                        }));
    }

    private void begin() {
        known.forEach(volumes::adopt);
        volumes.start("boot");
        processes.forEach((id, process) -> volumes.on(new ContainerEvent.Started(id, process.pid(), "")));
        volumes.registered(AGENT, message -> {
            var report = (ToMaster.VolumeReport) message;
            reported = report.volumes();
            respond(report.number());
        });
    }

    private synchronized void respond(long report) {
        if (responding) {
            volumes.ordered(new ToAgent.VolumeOrders(report, orders));
        }
    }

    void restart() throws IOException {
        volumes.close();
        reported = AgentVolumes.NONE;
        volumes = create();
        begin();
    }

    static NamedVolume volume(String digit, VolumeSettings settings) {
        return NamedVolume.create(digit.repeat(32), new Role("team"), "v" + digit, Instant.EPOCH, 16, settings)
                .edit()
                .holder(Optional.of(AGENT))
                .build();
    }

    void order(NamedVolume... next) {
        orders = List.of(next);
        respond(0);
    }

    VolumeCopy await(NamedVolume volume, Predicate<VolumeCopy> condition) {
        Predicate<VolumeCopy> matches = copy -> copy.volume().id().equals(volume.id()) && condition.test(copy);
        return Await.until(
                        "the copy is reported",
                        () -> reported.copies(),
                        all -> all.stream().anyMatch(matches))
                .stream()
                .filter(matches)
                .findFirst()
                .orElseThrow();
    }

    Path data(NamedVolume volume) throws IOException {
        await(volume, copy -> copy.state() == VolumeCopy.State.CURRENT && copy.generation() == volume.generation());
        return new CopyStore(work)
                .sizes().keySet().stream()
                        .filter(path -> path.toString().contains(volume.id()))
                        .findFirst()
                        .orElseThrow();
    }

    Path stored(NamedVolume volume) {
        return work.resolve("stored-" + volume.name());
    }

    void requestSnapshot(NamedVolume... all) {
        order(Stream.of(all)
                .map(volume -> volume.edit()
                        .snapshotRequest(Optional.of(new NamedVolume.SnapshotRequest("r", Instant.EPOCH, false)))
                        .build())
                .toArray(NamedVolume[]::new));
    }

    VolumeCopy.SnapshotResult snapshotOf(NamedVolume volume) {
        return await(volume, copy -> copy.snapshot().isPresent()).snapshot().orElseThrow();
    }

    /** Launches a script that finds each volume's path in the variable with its name. */
    ContainerId submit(String script, NamedVolume... mounted) {
        var id = new ContainerId(UUID.randomUUID().toString());
        var task = TaskInfo.builder(new TaskId("task"), AGENT)
                .command(CommandInfo.shell(script, Map.of()))
                .volumes(Stream.of(mounted)
                        .map(volume -> VolumeMount.of("w", volume.name(), volume.name(), 0)
                                .with(volume.settings())
                                .with(new VolumeMount.Binding(volume.id(), volume.generation())))
                        .toList())
                .build();
        known.add(new ContainerConfig(
                id,
                new FrameworkId("f"),
                task,
                work.toString(),
                new TreeMap<>(),
                UUID.randomUUID().toString()));
        var container = known.getLast();
        launches.put(id, Thread.startVirtualThread(() -> launch(container)));
        return id;
    }

    Process run(String script, NamedVolume... mounted) {
        var id = submit(script, mounted);
        return Await.until("the task starts", () -> Optional.ofNullable(processes.get(id)), Optional::isPresent)
                .orElseThrow();
    }

    private Process shell(ContainerConfig container, String script) {
        var builder = new ProcessBuilder("setsid", "sh", "-c", script).directory(work.toFile());
        builder.environment().put("MOORAGE_TASK_TOKEN", container.token());
        container.volumes().forEach(volume -> builder.environment().put(volume.containerPath(), volume.hostPath()));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copy(Path from, Path to) throws IOException, InterruptedException {
        if (new ProcessBuilder("cp", "-aT", from.toString(), to.toString())
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("the store is down");
        }
    }

    /** Without tasks in the image, only the watchdog enforces a lease, as for an agent whose engine hangs. */
    @Override
    public AgentImage image() {
        return AgentImage.EMPTY;
    }

    @Override
    public void offer(AgentInput input) {}

    /** Does what the agent's pipeline does. An interrupt stands for a kill. */
    private void launch(ContainerConfig waiting) {
        var id = waiting.containerId();
        try {
            var container = volumes.mount(waiting, cause -> progress.put(id, cause));
            var process = shell(container, container.task().command().value());
            volumes.on(new ContainerEvent.Started(id, process.pid(), ""));
            processes.put(id, process);
        } catch (IOException | InterruptedException e) {
            volumes.on(new ContainerEvent.Failed(id, e.toString()));
        }
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) {
        return new Command(shell(container, request.argv().getLast()));
    }

    @Override
    public void suspendChecks(ContainerId container, boolean suspended) {
        suspensions.add(suspended);
        if (suspended) {
            onFreeze.accept(container);
        }
    }

    @Override
    public void close() {
        launches.values().forEach(Thread::interrupt);
        volumes.close();
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    }

    private record Command(Process process) implements ExecProcess {
        @Override
        public long pid() {
            return process.pid();
        }

        @Override
        public ExitStatus await(Consumer<byte[]> stdout, Consumer<byte[]> stderr) {
            process.errorReader(StandardCharsets.UTF_8)
                    .lines()
                    .forEach(line -> stderr.accept(line.getBytes(StandardCharsets.UTF_8)));
            return new ExitStatus.Exited(process.onExit().join().exitValue());
        }

        @Override
        public void write(byte[] bytes) {}

        @Override
        public void closeInput() {}

        @Override
        public void resize(TerminalSize size) {}

        @Override
        public void signal(int signal) {
            process.toHandle().destroyForcibly();
        }
    }
}
