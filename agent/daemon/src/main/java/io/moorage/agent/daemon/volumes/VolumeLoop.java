package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.copy.VolumeDirectories;
import io.moorage.agent.daemon.volumes.guard.Freeze;
import io.moorage.agent.daemon.volumes.guard.GuardedTask;
import io.moorage.agent.daemon.volumes.guard.Leases;
import io.moorage.agent.daemon.volumes.guard.Proc;
import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.agent.engine.volumes.VolumeEffects;
import io.moorage.agent.engine.volumes.VolumeJob;
import io.moorage.agent.engine.volumes.VolumeReconciler;
import io.moorage.api.AgentId;
import io.moorage.api.VolumeMount.Binding;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the {@link VolumeReconciler} and performs its effects. It is confined to one thread, and each job gets another. */
final class VolumeLoop implements VolumeEffects {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeLoop.class);
    private static final Duration MEASURE_EVERY = Duration.ofSeconds(10);
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(2);

    /** With many files the pause is longer, so that measuring takes about 2 % of the time. */
    private static final int MEASURE_PAUSE_FACTOR = 50;

    /** The thread-safe parts that the loop shares with {@link HostedVolumes}. */
    record Parts(CopyStore store, CopyMeter meter, VolumeTasks tasks, TaskControl control) {}

    private record Running(Thread thread, AtomicLong bytes) {}

    private final Parts parts;
    private final Consumer<Runnable> inbox;
    private final boolean clones;
    private final VolumeJobs jobs;
    private final Snapshots snapshots;
    private final Leases leases;
    private final VolumeReconciler reconciler;
    private final MountAdmission admission;
    private final Map<VolumeJob, Running> running = new HashMap<>();
    private final CompletableFuture<Void> cleanup;
    private Consumer<ToMaster> master = report -> {};
    private Optional<Duration> measureAt = Optional.of(Duration.ZERO);
    private Duration progressAt = Duration.ZERO;
    private String lastProblem = "";

    /** @param inbox runs its argument on the loop's thread, followed by a {@link #step} */
    VolumeLoop(
            Parts parts, HostedVolumes.Remote remote, List<LocalCopy> stored, String bootId, Consumer<Runnable> inbox) {
        this.parts = parts;
        this.inbox = inbox;
        var store = parts.store();
        clones = store.clones();
        jobs = new VolumeJobs(store, parts.meter(), parts.control(), remote);
        snapshots = new Snapshots(store, parts.meter(), parts.tasks(), parts.control(), remote.backup());
        leases = new Leases(store.root(), bootId, this::processesOf);
        var deadlines = stored.stream()
                .filter(copy -> !copy.lease().isZero())
                .map(LocalCopy::directory)
                .collect(Collectors.toMap(name -> name, leases::stored));
        reconciler = new VolumeReconciler(this, clones, stored, deadlines);
        admission = new MountAdmission(reconciler, parts.tasks(), store, leases);
        deadlines.forEach((name, until) -> attempt("enforce a lease", () -> leases.set(name, Optional.of(until))));
        cleanup = CompletableFuture.runAsync(
                () -> stored.forEach(this::cleanUp),
                Thread.ofPlatform().daemon().name("volume-cleanup")::start);
    }

    /** A snapshot that was cut off leaves a staging copy, and frozen tasks if its watchdog died too. */
    private void cleanUp(LocalCopy copy) {
        try {
            if (Files.exists(parts.store().staging(copy))) {
                parts.tasks().using(List.of(copy.binding())).forEach(task -> Freeze.thaw(task.processes()));
                parts.store().deleteStaging(copy);
            }
            VolumeDirectories.delete(parts.store().moveScratch(copy));
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "Cannot delete the temporary files of volume '{}': {}",
                    copy.volume().name(),
                    e.toString());
        }
    }

    private List<GuardedTask> processesOf(String directory) {
        var bindings = reconciler.copies().stream()
                .filter(copy -> copy.directory().equals(directory))
                .map(LocalCopy::binding)
                .toList();
        return parts.tasks().using(bindings).stream()
                .map(VolumeTasks.Mounted::processes)
                .toList();
    }

    VolumeReconciler reconciler() {
        return reconciler;
    }

    void registered(AgentId agentId, Consumer<ToMaster> link) {
        master = link;
        reconciler.registered(agentId);
    }

    /** Returns whether time alone can require another step. */
    boolean step() {
        var uptime = Proc.uptime();
        if (uptime.compareTo(progressAt) >= 0) {
            progressAt = uptime.plus(PROGRESS_EVERY);
            running.forEach(
                    (job, state) -> reconciler.progressed(job, state.bytes().get()));
        }
        applySizes();
        reconciler.step(parts.control().image().volumesInUse(), Instant.now(), uptime);
        applySizes(); // A copy that has just become current needs its limit before a task starts.
        admission.run(Proc.uptime());
        attempt("enforce a lease", leases::refresh);
        var copies = reconciler.copies();
        jobs.retainSenders(copies);
        boolean measurable = !copies.isEmpty() || !parts.meter().byKind().isEmpty();
        if (measurable && measureAt.filter(at -> at.compareTo(uptime) <= 0).isPresent()) {
            measureAt = Optional.empty();
            Thread.ofPlatform().daemon().name("volume-usage").start(() -> measure(copies));
        }
        return measurable || !parts.tasks().waiting().isEmpty();
    }

    private void applySizes() {
        var meter = parts.meter();
        reconciler
                .copies()
                .forEach(copy -> reconciler.measured(
                        copy.directory(),
                        meter.usedBytes(copy),
                        meter.enforce(copy),
                        CopyMeter.warning(copy.volume(), clones)));
    }

    private void measure(List<LocalCopy> copies) {
        var start = Proc.uptime();
        try {
            parts.meter().measureAll(copies, clones);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot measure the named volumes: {}", e.toString());
        }
        var pause = MEASURE_EVERY.plus(Proc.uptime().minus(start).multipliedBy(MEASURE_PAUSE_FACTOR));
        inbox.accept(() -> {
            measureAt = Optional.of(start.plus(pause));
            reconciler.copies().stream()
                    .filter(copy -> Files.notExists(parts.store().data(copy)))
                    .forEach(copy -> reconciler.vanished(copy.directory()));
        });
    }

    @Override
    public boolean save(LocalCopy copy) {
        return attempt("save the record of a volume", () -> parts.store().save(copy));
    }

    @Override
    public boolean enforceLease(LocalCopy copy, Optional<Duration> until) {
        return attempt("enforce a lease", () -> leases.set(copy.directory(), until));
    }

    @Override
    public void start(VolumeJob job, List<LocalCopy> copies) {
        var bytes = new AtomicLong();
        var subject = "%s of volume '%s' in '%s'"
                .formatted(
                        job.kind(),
                        copies.getFirst().volume().name(),
                        parts.store().home(copies.getFirst()));
        running.put(
                job,
                new Running(
                        Thread.ofPlatform().daemon().name("volume-job").start(() -> {
                            var error = run(job, copies, bytes);
                            LOG.info("{} {}", subject, error.isEmpty() ? "finished." : "failed: " + error);
                            inbox.accept(() -> {
                                running.remove(job);
                                measureAt = measureAt.map(at -> Duration.ZERO);
                                reconciler.finished(job, bytes.get(), error, Proc.uptime());
                            });
                        }),
                        bytes));
    }

    private String run(VolumeJob job, List<LocalCopy> copies, AtomicLong bytes) {
        var first = copies.getFirst();
        try {
            cleanup.join();
            switch (job.kind()) {
                case BUILD -> jobs.build(first);
                case SEND_AHEAD -> jobs.sendAhead(first, bytes::set);
                case SEND_LAST -> jobs.sendLast(first);
                case RECEIVE -> jobs.receive(first, bytes::set);
                case SNAPSHOT ->
                    snapshots.take(
                            copies,
                            (copy, result) -> inbox.accept(() -> reconciler.snapshotTaken(copy.directory(), result)));
                case DELETE -> parts.store().delete(first);
            }
            return "";
        } catch (IOException | InterruptedException e) {
            return VolumeJobs.describe(e);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            LOG.error("Internal error in {}.", job, e);
            return VolumeJobs.describe(e);
        }
    }

    @Override
    public void cancel(VolumeJob job) {
        Optional.ofNullable(running.get(job)).ifPresent(state -> state.thread().interrupt());
    }

    @Override
    public void stopTasks(Binding binding, boolean graceful, String cause) {
        parts.control().offer(new AgentInput.ReleaseVolume(binding, graceful, cause));
    }

    @Override
    public void send(ToMaster.VolumeReport report) {
        master.accept(report);
    }

    /** Ends the jobs, and waits for them until the thread is interrupted. */
    void close() {
        running.keySet().forEach(this::cancel);
        jobs.retainSenders(List.of());
        leases.close();
        try {
            for (var state : running.values()) {
                state.thread().join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Action {
        void run() throws IOException;
    }

    /** The next step repeats a failed action, so the same failure is logged once. */
    private boolean attempt(String what, Action action) {
        try {
            action.run();
            return true;
        } catch (IOException e) {
            if (!e.toString().equals(lastProblem)) {
                lastProblem = e.toString();
                LOG.error("Cannot {}: {}", what, lastProblem);
            }
            return false;
        }
    }
}
