package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.SandboxUsage;
import io.moorage.agent.daemon.disk.TaskLog;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces {@link SandboxLimits} and reacts to disk pressure. Each check has its own thread, because measuring sandboxes can be slow. */
final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TRIM_INTERVAL = Duration.ofMillis(250);
    private static final Duration INTERVAL_MIN = Duration.ofMillis(10);
    private static final Duration EVICTION_WAIT = Duration.ofSeconds(30);
    private static final Duration MEASURE_INTERVAL = Duration.ofSeconds(5);

    /** Free space is checked again before a writer of this speed could exhaust it. */
    private static final long WRITE_BYTES_PER_MILLI = 4 << 20;

    private final Path workDirectory;
    private final SandboxLimits limits;
    private final DiskRelief relief;
    private final Supplier<AgentImage> image;
    private final Consumer<AgentInput> agent;
    private final Map<TaskLog, ContainerId> logs = new ConcurrentHashMap<>();
    private final Set<TaskLog> untrimmable = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads = new ArrayList<>();
    private Optional<ContainerId> evicted = Optional.empty();
    private long nextEvictionNanos = System.nanoTime();
    private boolean warned;

    /** A check, which returns the pause until its next run. */
    private interface Check {
        Duration run() throws IOException;
    }

    DiskWatch(
            Path workDirectory,
            SandboxLimits limits,
            OldSandboxes old,
            Supplier<AgentImage> image,
            Consumer<AgentInput> agent) {
        this.workDirectory = workDirectory;
        this.limits = limits;
        this.image = image;
        this.agent = agent;
        relief = new DiskRelief(workDirectory, old);
        running().forEach(this::launched);
    }

    void start() throws IOException {
        Files.createDirectories(workDirectory);
        repeat("disk-pressure", this::checkPressure);
        if (limits.logBytesMax().isPresent()) {
            repeat("task-log-limit", () -> {
                trimLogs();
                return TRIM_INTERVAL;
            });
        }
        if (limits.enforceQuota()) {
            repeat("disk-quota", this::checkQuotas);
        }
    }

    /** Registers a container, so that its logs are trimmed even if it exits between two checks. */
    void launched(ContainerConfig container) {
        if (limits.logBytesMax().isPresent()) {
            TaskLog.of(Path.of(container.sandbox())).forEach(log -> logs.put(log, container.containerId()));
        }
    }

    private synchronized void trimLogs() {
        logs.forEach((log, container) -> {
            boolean exited = !isRunning(container);
            try {
                log.trimTo(limits.logBytesMax().orElseThrow());
            } catch (IOException e) {
                if (untrimmable.add(log)) {
                    LOG.warn("Cannot apply --task-log-max to '{}': {}.", log.file(), e.getMessage());
                }
            }
            if (exited) {
                logs.remove(log);
                untrimmable.remove(log);
            }
        });
    }

    /** As in Mesos, a task without a disk resource has no quota. */
    private Duration checkQuotas() throws IOException {
        var limited = running().stream()
                .filter(container -> SandboxUsage.requestedBytes(container) > 0)
                .toList();
        for (var usage : SandboxUsage.measure(limited)) {
            if (usage.excessBytes() > 0 && exceedsQuotaOnceTrimmed(usage)) {
                kill(usage, "Disk limit exceeded");
            }
        }
        return limits.quotaInterval();
    }

    /** Output that is about to be trimmed must not count against the quota. Trimming pauses during the measurement. */
    private synchronized boolean exceedsQuotaOnceTrimmed(SandboxUsage usage) throws IOException {
        if (limits.logBytesMax().isEmpty()) {
            return true;
        }
        long max = limits.logBytesMax().get();

        var again = SandboxUsage.measure(List.of(usage.container()));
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
        if (DiskRelief.spareBytes(workDirectory) >= 0 || relief.free()) {
            warned = false;
            long millis = workDirectory.toFile().getUsableSpace() / WRITE_BYTES_PER_MILLI;
            return Duration.ofMillis(Math.clamp(millis, INTERVAL_MIN.toMillis(), INTERVAL.toMillis()));
        }
        if (System.nanoTime() - nextEvictionNanos >= 0) {
            evict();
        }
        return evicted.isPresent() ? TRIM_INTERVAL : INTERVAL;
    }

    private void evict() throws IOException {
        var victim = SandboxUsage.toEvict(
                SandboxUsage.measure(running()),
                -DiskRelief.spareBytes(workDirectory),
                DiskRelief.reserveBytes(workDirectory) / 10);
        victim.ifPresent(usage -> kill(usage, "Evicted because the agent's disk is nearly full"));
        evicted = victim.map(usage -> usage.container().containerId());
        nextEvictionNanos = System.nanoTime() + (victim.isPresent() ? EVICTION_WAIT : MEASURE_INTERVAL).toNanos();
        if (victim.isEmpty() && !warned) {
            warned = true;
            LOG.warn(
                    "The disk of '{}' is nearly full, and evicting tasks would not help. Free some space.",
                    workDirectory);
        }
    }

    private void kill(SandboxUsage usage, String cause) {
        var message = "%s: %s. Raise its disk resource or write less.".formatted(cause, usage.describe());
        agent.accept(new AgentInput.DiskExceeded(usage.container().containerId(), message));
        LOG.warn("{}", message);
    }

    private boolean isRunning(ContainerId id) {
        return image.get().runs(id);
    }

    private List<ContainerConfig> running() {
        return image.get().runningContainers();
    }

    private void repeat(String name, Check check) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                while (true) {
                    Thread.sleep(attempt(name, check));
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
