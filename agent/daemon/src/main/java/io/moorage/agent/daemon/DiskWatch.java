package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.disk.LaunchSpace;
import io.moorage.agent.daemon.disk.LogTimes;
import io.moorage.agent.daemon.disk.SandboxUsage;
import io.moorage.agent.daemon.disk.TaskLog;
import io.moorage.agent.daemon.disk.VolumeUsage;
import io.moorage.agent.daemon.volumes.CopyStore;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.api.ContainerId;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces {@link SandboxLimits} and reacts to disk pressure. Each check has its own thread, because measuring sandboxes can be slow. */
final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    static final String WRITE_LESS = "Raise its disk resource or write less.";
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TRIM_INTERVAL = Duration.ofMillis(250);
    private static final Duration INTERVAL_MIN = Duration.ofMillis(10);
    static final Duration EVICTION_WAIT = Duration.ofSeconds(30);
    static final Duration MEASURE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration LAUNCH_WAIT_MAX = Duration.ofSeconds(1);

    /** Free space is checked again before a writer of this speed could exhaust it. */
    private static final long WRITE_BYTES_PER_MILLI = 4 << 20;

    private static final long INODES_PER_MILLI = 100;

    private final Path workDirectory;
    private final SandboxLimits limits;
    private final DiskRelief relief;
    private final Supplier<AgentImage> image;
    private final Consumer<AgentInput> agent;
    private final Map<TaskLog, ContainerConfig> logs = new ConcurrentHashMap<>();
    private final Set<TaskLog> untrimmable = ConcurrentHashMap.newKeySet();
    private final Set<ContainerId> starting = ConcurrentHashMap.newKeySet();
    private final LogTimes times = new LogTimes(InstantSource.system());
    private final Semaphore checkNow = new Semaphore(0);
    private final Semaphore relieved = new Semaphore(0);
    private final DiskWarning warning;
    private final LaunchSpace launchSpace;
    private final DiskEvictions evictions;
    private final List<Thread> threads = new ArrayList<>();
    private Optional<ContainerId> evicted = Optional.empty();
    private long nextEvictionNanos = System.nanoTime();
    private boolean warned;

    /** Whether launches should not wait for space, because the last attempt to free some failed or is slow. */
    private volatile boolean stuck;

    /** A check, which returns the pause until its next run. */
    private interface Check {
        Duration run() throws IOException;
    }

    DiskWatch(
            Path workDirectory,
            SandboxLimits limits,
            DiskRelief relief,
            Supplier<AgentImage> image,
            Consumer<AgentInput> agent,
            DiskWarning warning) {
        this.workDirectory = workDirectory;
        this.limits = limits;
        this.image = image;
        this.agent = agent;
        this.warning = warning;
        this.relief = relief;
        launchSpace = new LaunchSpace(() -> DiskSpace.read(workDirectory));
        evictions = new DiskEvictions(workDirectory, relief.managedFiles());
        running().forEach(relief::spareOutputs);
        running().forEach(this::watchLogs);
        running().forEach(container -> times.recovered(container.sandbox()));
    }

    LogTimes logTimes() {
        return times;
    }

    void start(LogRotation rotation, Path dataDirectory) throws IOException {
        Files.createDirectories(workDirectory);
        repeat(
                "task-log-times",
                new Semaphore(0),
                () -> times.record(
                        running().stream().map(ContainerConfig::sandbox).toList()));
        repeat("disk-pressure", checkNow, this::checkPressure);
        if (limits.logBytesMax().isPresent()) {
            repeat("task-log-limit", new Semaphore(0), () -> {
                trimLogs(rotation);
                return TRIM_INTERVAL;
            });
        }
        var quotas = DiskQuotas.open(
                relief.managedFiles(),
                limits.enforceQuota() && limits.manageDisk(),
                dataDirectory.resolve("sandbox-quotas"),
                image.get().liveContainers());
        if (limits.enforceQuota()) {
            repeat("disk-quota", new Semaphore(0), () -> checkQuotas(quotas));
        }
    }

    /** Starts the checks of the account and of Docker's disk. */
    void startAccount(DiskAccounting accounting) {
        repeat("disk-use", new Semaphore(0), accounting::measure);
        repeat("disk-space", new Semaphore(0), () -> {
            accounting.readSpace();
            return INTERVAL;
        });
        if (limits.manageDisk()) {
            var docker = new DockerDiskCheck(workDirectory, relief.managedFiles(), warning);
            repeat("docker-disk", new Semaphore(0), () -> {
                docker.run(this::running).ifPresent(eviction -> kill(eviction.container(), eviction.message()));
                return TRIM_INTERVAL;
            });
        }
    }

    /** Called before a launch. Under disk pressure it waits briefly for space, which a burst would exhaust between two checks. */
    void beforeLaunch(ContainerConfig container) {
        times.launching(container.sandbox());
        watchLogs(container);
        relief.spareOutputs(container);
        starting.add(container.containerId());
        if (launchSpace.admits(starting.size(), System.nanoTime())) {
            return;
        }
        relieved.drainPermits();
        checkNow.release();
        try {
            if (!stuck && !relieved.tryAcquire(LAUNCH_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                stuck = true;
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Called when a container has started, failed or exited, and so needs no more files from the agent. */
    void afterLaunch(ContainerId container) {
        starting.remove(container);
    }

    /** Registers a container, so that its logs are trimmed even if it exits between two checks. */
    private void watchLogs(ContainerConfig container) {
        if (limits.logBytesMax().isPresent()) {
            TaskLog.of(Path.of(container.sandbox())).forEach(log -> logs.put(log, container));
        }
    }

    private synchronized void trimLogs(LogRotation rotation) {
        logs.forEach((log, container) -> {
            boolean done = !isRunning(container.containerId());
            var task = new TaskKey(container.frameworkId(), container.task().taskId());
            try {
                done &= log.trimTo(limits.logBytesMax().orElseThrow(), wanted -> rotation.trimmable(task, log, wanted));
            } catch (IOException e) {
                if (untrimmable.add(log)) {
                    LOG.warn("Cannot apply --task-log-max to '{}': {}.", log.file(), e.getMessage());
                }
            }
            if (done) {
                rotation.forget(log);
                logs.remove(log);
                untrimmable.remove(log);
            }
        });
    }

    private Duration checkQuotas(DiskQuotas quotas) throws IOException {
        for (var usage : quotas.measure(running())) {
            if (usage.excessBytes() > 0 && exceedsQuotaOnceTrimmed(usage, quotas)) {
                kill(usage.container(), "Disk limit exceeded: %s. %s".formatted(usage.describe(), WRITE_LESS));
            }
        }
        if (limits.manageDisk()) {
            var volumes =
                    VolumeUsage.measure(workDirectory, image.get().converted(), new CopyStore(workDirectory).sizes());
            quotas.forVolumes(volumes, running()).forEach(writer -> kill(writer.container(), writer.message()));
        }
        return limits.quotaInterval();
    }

    /** Output that is about to be trimmed must not count against the quota. Trimming pauses during the measurement. */
    private synchronized boolean exceedsQuotaOnceTrimmed(SandboxUsage usage, DiskQuotas quotas) throws IOException {
        if (limits.logBytesMax().isEmpty()) {
            return true;
        }
        long max = limits.logBytesMax().get();

        var container = usage.container();
        var group = running().stream()
                .filter(other -> other.containerId().equals(container.containerId())
                        || (other.parent().isPresent() && other.parent().equals(container.parent())))
                .toList();
        var again = quotas.measure(group).stream()
                .filter(now -> now.container().containerId().equals(container.containerId()))
                .toList();
        long pending = TaskLog.of(Path.of(usage.container().sandbox())).stream()
                .filter(log -> !untrimmable.contains(log))
                .mapToLong(log -> Math.max(0, log.keptBytes() - max))
                .sum();
        return again.stream().anyMatch(now -> now.excessBytes() > pending);
    }

    private Duration checkPressure() throws IOException {
        // Checked first: the sandbox of an evicted task must be deleted before another task is considered.
        if (evicted.isPresent() && !isRunning(evicted.get())) {
            evicted = Optional.empty();
            nextEvictionNanos = System.nanoTime();
        }
        starting.removeIf(container -> !isRunning(container));
        boolean enough = DiskSpace.read(workDirectory).hasRoomFor(starting.size()) || relief.free(starting::size);
        if (!enough && System.nanoTime() - nextEvictionNanos >= 0) {
            evict(DiskSpace.read(workDirectory));
        }
        enough = enough || (evicted.isEmpty() && relief.deleteOutputs(starting::size));
        stuck = !enough;
        relieved.drainPermits();
        relieved.release();
        var space = DiskSpace.read(workDirectory);
        if (enough) {
            warned = false;
            evictions.pressureEnded();
            warning.clear();
            return pause(space);
        }
        if (evicted.isEmpty()) {
            warn(space);
        }
        return evicted.isPresent() ? TRIM_INTERVAL : INTERVAL;
    }

    private static Duration pause(DiskSpace space) {
        long millis = Math.min(
                space.freeBytes() / WRITE_BYTES_PER_MILLI,
                space.inodes().limited() ? space.inodes().free() / INODES_PER_MILLI : Long.MAX_VALUE);
        return Duration.ofMillis(Math.clamp(millis, INTERVAL_MIN.toMillis(), INTERVAL.toMillis()));
    }

    private void evict(DiskSpace space) throws IOException {
        evicted = evictions.choose(image.get(), space).map(eviction -> kill(eviction.container(), eviction.message()));
        nextEvictionNanos = System.nanoTime() + (evicted.isPresent() ? EVICTION_WAIT : MEASURE_INTERVAL).toNanos();
    }

    private void warn(DiskSpace space) {
        warning.diskChanged(space, evictions.oversizedVolume());
        if (!warned) {
            warned = true;
            LOG.warn(
                    "The disk of '{}' is nearly full, and evicting tasks would not help. Free some {}.",
                    workDirectory,
                    space.missingBytes() > 0 ? "space" : "inodes by deleting files");
        }
    }

    private ContainerId kill(ContainerConfig container, String message) {
        relief.discardOutputs(container);
        agent.accept(new AgentInput.DiskExceeded(container.containerId(), message));
        LOG.warn("{}", message);
        return container.containerId();
    }

    private boolean isRunning(ContainerId id) {
        return image.get().runs(id);
    }

    private List<ContainerConfig> running() {
        return image.get().runningContainers();
    }

    private void repeat(String name, Semaphore wakeUp, Check check) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                while (true) {
                    if (wakeUp.tryAcquire(attempt(name, check).toMillis(), TimeUnit.MILLISECONDS)) {
                        wakeUp.drainPermits();
                    }
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private static Duration attempt(String name, Check check) {
        try {
            return check.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn("The {} check failed.", name, e);
            return MEASURE_INTERVAL;
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
