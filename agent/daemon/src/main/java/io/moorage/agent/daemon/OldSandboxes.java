package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.disk.GroupSandbox;
import io.moorage.agent.daemon.disk.LogTimes;
import io.moorage.agent.daemon.disk.Subdirectories;
import io.moorage.agent.engine.AgentImage;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.UploadDirectory;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the sandboxes of tasks that are long over. When a task is first seen to be over, an empty file beside its sandbox says since
 * when, for the agent may die meanwhile. It runs on its own thread.
 */
final class OldSandboxes implements AutoCloseable {
    static final String OVER = ".over";

    private static final Logger LOG = LoggerFactory.getLogger(OldSandboxes.class);

    private final Path workDirectory;
    private final SandboxRetention retention;
    private final Supplier<AgentImage> image;
    private final InstantSource clock;
    private final ScheduledThreadPoolExecutor thread;
    private final AtomicLong removed = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile Look last;
    private volatile Predicate<Path> valuable = run -> false;
    private volatile Consumer<BooleanSupplier> freeOtherFiles = enough -> {};

    /** Finished sandboxes, oldest first. Listing them again for every launch would take too long on a large disk. */
    private final Deque<Path> removable = new ArrayDeque<>();

    /** One look through all sandboxes; written by the thread that looks until it is the last one. */
    private static final class Look {
        /** How long a sandbox may stay. */
        private final Duration allowed;

        private final Instant oldest;
        /** Sandboxes of tasks that are over and may stay. */
        private long waiting;

        Look(Duration allowed, Instant now) {
            this.allowed = allowed;
            oldest = now.minus(allowed);
        }
    }

    /** @param image the newest; a container is in it before its sandbox is made */
    OldSandboxes(Path workDirectory, SandboxRetention retention, Supplier<AgentImage> image, InstantSource clock) {
        this.workDirectory = workDirectory;
        this.retention = retention;
        this.image = image;
        this.clock = clock;
        last = new Look(retention.allowed(0), clock.instant()); // nobody has looked at the disk yet
        thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("old-sandboxes").factory());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    void start() {
        lookAfter(retention.every());
    }

    private void lookAfter(Duration pause) {
        thread.schedule(this::lookAndGoOn, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void lookAndGoOn() {
        var pause = check(() -> DiskSpace.read(workDirectory).usage(), System::nanoTime);
        if (!thread.isShutdown()) {
            lookAfter(pause);
        }
    }

    /** Removes expired sandboxes and returns the pause before the next check, even if this one fails. */
    Duration check(DoubleSupplier diskUsage, LongSupplier nanos) {
        long from = nanos.getAsLong();
        double usage = 1; // An unreadable disk counts as full, which gives the shortest pause.
        try {
            usage = diskUsage.getAsDouble();
            if (usage >= 1 - retention.diskHeadroom()) {
                freeOtherFiles.accept(() -> diskUsage.getAsDouble() <= DockerDiskCheck.USAGE_MAX);
                usage = diskUsage.getAsDouble();
            }
            look(usage);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Failed to clean up old sandboxes in '{}'.", workDirectory, e);
        }
        return retention.pauseAfter(Duration.ofNanos(nanos.getAsLong() - from), retention.allowed(usage));
    }

    /** Once through all sandboxes, those of earlier ids of this agent, too. Removal under disk pressure continues meanwhile. */
    void look(double diskUsage) throws IOException {
        var look = new Look(retention.allowed(diskUsage), clock.instant());
        for (var run : all()) {
            synchronized (this) {
                if (isOver(run) && Files.exists(run) && isExpired(run, look) && !isSpared(run)) {
                    remove(run);
                }
            }
        }
        last = look;
    }

    /** Removes the sandboxes of finished tasks regardless of their age, oldest first, and returns whether that was enough. */
    synchronized boolean removeOldestUntil(BooleanSupplier enough, Predicate<Path> spared) throws IOException {
        boolean done = removeListedUntil(enough, spared);
        if (!done) {
            all().stream()
                    .filter(this::isOver)
                    .map(run -> Map.entry(run, finishedMillis(run)))
                    .sorted(Map.Entry.comparingByValue())
                    .forEach(run -> removable.add(run.getKey()));
            done = removeListedUntil(enough, spared);
        }
        var look = new Look(last.allowed, clock.instant());
        look.waiting = removable.size();
        last = look;
        return done;
    }

    private boolean removeListedUntil(BooleanSupplier enough, Predicate<Path> spared) {
        while (!enough.getAsBoolean()) {
            var run = removable.poll();
            if (run == null) {
                return false;
            }
            if (!spared.test(run) && Files.exists(run)) {
                remove(run);
            }
        }
        return true;
    }

    /** Sets what frees space, until its argument is true, before a full disk makes all sandboxes expire. */
    void freeFirst(Consumer<BooleanSupplier> removal) {
        freeOtherFiles = removal;
    }

    /** Keeps these sandboxes for the whole delay, although it shrinks for others as the disk fills. */
    void spare(Predicate<Path> test) {
        valuable = test;
    }

    private boolean isSpared(Path run) {
        return valuable.test(run) && !finishedLongerAgo(run, retention.allowed(0));
    }

    boolean finishedLongerAgo(Path run, Duration age) {
        return finishedMillis(run) < clock.millis() - age.toMillis();
    }

    /** A sandbox without a mark finished after all marked ones. */
    private static long finishedMillis(Path run) {
        return Files.exists(mark(run))
                ? mark(run).toFile().lastModified()
                : Long.MAX_VALUE / 2 + run.toFile().lastModified();
    }

    private static Path mark(Path run) {
        return run.resolveSibling(run.getFileName() + OVER);
    }

    /** Every sandbox, whether or not its task is running. */
    List<Path> all() throws IOException {
        var runs = new ArrayList<Path>();
        for (var agent : Subdirectories.of(workDirectory.resolve("slaves"))) {
            for (var framework : Subdirectories.of(agent.resolve("frameworks"))) {
                for (var task : Subdirectories.of(framework.resolve("executors"))) {
                    runs.addAll(Subdirectories.of(task.resolve("runs")));
                }
            }
        }
        // The members of a running group expire one by one. Those of a finished group are removed with it.
        for (var executor : image.get().heldExecutors()) {
            if (!executor.info().custom()) {
                runs.addAll(new GroupSandbox(Path.of(executor.container().sandbox())).members());
            }
        }
        return runs;
    }

    /** By the names that Mesos has for them; from any thread. */
    SortedMap<String, Double> metrics() {
        var look = last;
        var metrics = new TreeMap<String, Double>();
        metrics.put("gc/path_removals_succeeded", removed.doubleValue());
        metrics.put("gc/path_removals_failed", failed.doubleValue());
        metrics.put("gc/path_removals_pending", (double) look.waiting);
        metrics.put("slave/executor_directory_max_allowed_age_secs", look.allowed.toMillis() / 1000.0);
        return metrics;
    }

    private void remove(Path run) {
        try {
            if (Files.exists(UploadDirectory.of(run))) {
                FolderRemoval.remove(UploadDirectory.of(run));
            }
            FolderRemoval.remove(run);
            Files.deleteIfExists(mark(run));
            LogTimes.delete(run);
            Files.deleteIfExists(GroupSandbox.marker(run));
            removed.incrementAndGet();
            removeEmptyParents(run);
        } catch (IOException e) {
            LOG.warn("Cannot remove old sandbox '{}': {}", run, e.toString());
            failed.incrementAndGet();
        }
    }

    /** Keeps a framework's directories while a starting task may be creating its sandbox in them. */
    private void removeEmptyParents(Path run) throws IOException {
        // The depth of slaves/AGENT/frameworks/FRAMEWORK.
        int frameworkDepth = workDirectory.resolve("slaves").getNameCount() + 3;
        var parent = run.resolveSibling("");
        try {
            while (parent.getNameCount() >= frameworkDepth
                    && (parent.getNameCount() > frameworkDepth + 1 || isUnused(parent))) {
                Files.deleteIfExists(parent);
                parent = parent.resolveSibling("");
            }
        } catch (DirectoryNotEmptyException others) {
            LOG.debug("Keeping '{}': it contains other sandboxes.", parent, others);
        }
    }

    private boolean isUnused(Path directory) {
        var prefix = directory + "/";
        return image.get().runningContainers().stream()
                .noneMatch(container -> container.sandbox().startsWith(prefix));
    }

    private boolean isOver(Path run) {
        try {
            return !image.get().runs(new ContainerId(String.valueOf(run.getFileName())));
        } catch (IllegalArgumentException notOurs) {
            return false;
        }
    }

    private boolean isExpired(Path run, Look look) {
        var mark = mark(run);
        try {
            if (!Files.exists(mark)) {
                Files.createFile(mark);
                Files.setLastModifiedTime(mark, FileTime.from(clock.instant()));
                look.waiting++;
                return false;
            }
            if (Files.getLastModifiedTime(mark).toInstant().isAfter(clock.instant())) {
                // The clock was set back, so the age counts from now.
                Files.setLastModifiedTime(mark, FileTime.from(clock.instant()));
            }
            if (Files.getLastModifiedTime(mark).toInstant().isAfter(look.oldest)) {
                look.waiting++;
                return false;
            }
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot determine the age of sandbox '{}': {}", run, e.toString());
            failed.incrementAndGet();
            return false;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
