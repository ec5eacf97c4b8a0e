package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.copy.MoveConnector;
import io.moorage.agent.daemon.volumes.restic.SnapshotRepository;
import io.moorage.agent.engine.VolumeLayout;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The named volumes of an agent. The methods are thread-safe, and only {@link #retain} and {@link #mount} block: the work is done by a {@link VolumeLoop}. */
public final class HostedVolumes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HostedVolumes.class);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration CLOSING_MAX = Duration.ofSeconds(5);
    private static final Set<Integer> KILL_SIGNALS = Set.of(9, 15);

    /** Stores a snapshot of a directory. */
    public interface Backup {
        SnapshotRepository.Stored store(NamedVolume volume, Path directory) throws IOException, InterruptedException;
    }

    /** Fills an empty directory from a snapshot, and syncs it. */
    public interface Restore {
        void into(NamedVolume volume, VolumeSource.Snapshot source, Path directory)
                throws IOException, InterruptedException;
    }

    /** The ways in which data leaves and reaches this host. */
    public record Remote(Backup backup, Restore restore, MoveConnector moves) {}

    private final Path workDirectory;
    private final Remote remote;
    private final VolumeLoop.Parts parts;
    private final List<LocalCopy> stored;

    /** Holds a few entries for each job, task and report. Each gets its own step, so that no order is skipped. */
    private final BlockingQueue<Consumer<VolumeLoop>> inbox = new LinkedBlockingQueue<>();

    private volatile Optional<Thread> thread = Optional.empty();
    private volatile Set<Path> adopting = Set.of();
    private volatile boolean hasCopies;
    private volatile boolean closed;

    /** Reads the records of the copies. */
    public HostedVolumes(Path workDirectory, TaskControl control, Remote remote) throws IOException {
        this.workDirectory = workDirectory;
        this.remote = remote;
        var store = new CopyStore(workDirectory);
        parts = new VolumeLoop.Parts(store, new CopyMeter(store), new VolumeTasks(control), control);
        stored = store.load();
        hasCopies = !stored.isEmpty();
    }

    /** Takes over a launched container of the agent's previous run, and returns it with its mounts. Precedes {@link #start}. */
    public ContainerConfig adopt(ContainerConfig config) {
        var mounted = VolumeTasks.withPaths(
                config,
                binding -> stored.stream()
                        .filter(copy -> copy.state() == VolumeCopy.State.CURRENT
                                && copy.binding().equals(binding))
                        .findFirst()
                        .map(parts.store()::data));
        parts.tasks().adopt(mounted);
        return mounted;
    }

    /** Starts the loop. Called once. */
    public void start(String bootId) {
        thread = Optional.of(Thread.ofPlatform().daemon().name("named-volumes").start(() -> run(bootId)));
    }

    private void run(String bootId) {
        var loop = new VolumeLoop(parts, remote, stored, bootId, work -> inbox.add(unused -> work.run()));
        boolean ticking = hasCopies;
        while (!closed) {
            try {
                var next = ticking ? inbox.poll(TICK.toMillis(), TimeUnit.MILLISECONDS) : inbox.take();
                ticking = true;
                if (next != null) {
                    next.accept(loop);
                }
                ticking = loop.step();
                hasCopies = !loop.reconciler().copies().isEmpty();
            } catch (InterruptedException e) {
                closed = true;
            } catch (RuntimeException e) {
                LOG.error("Internal error in the named volumes. This is a bug.", e);
            }
        }
        loop.close();
    }

    public void registered(AgentId agentId, Consumer<ToMaster> link) {
        inbox.add(loop -> loop.registered(agentId, link));
    }

    public void disconnected() {
        inbox.add(loop -> loop.reconciler().disconnected());
    }

    public void ordered(ToAgent.VolumeOrders orders) {
        adopting = orders.volumes().stream()
                .flatMap(order -> order.source().stream())
                .flatMap(source -> source instanceof VolumeSource.Adopted adopted
                        ? VolumeLayout.volumes(workDirectory.toString(), adopted.persistentVolume()).stream()
                        : Stream.empty())
                .map(Path::of)
                .collect(Collectors.toSet());
        inbox.add(loop -> loop.reconciler().ordered(orders));
    }

    public void delete(ToAgent.DeleteVolumeCopy order) {
        inbox.add(loop -> loop.reconciler().delete(order));
    }

    /** Renames the directory of a destroyed persistent volume into a kept copy on its disk. Blocks until that is durable. */
    public void retain(Path directory, Path disk, Role role, long sizeMib) throws IOException {
        var copy = LocalCopy.ofPersistent(
                UUID.randomUUID().toString().replace("-", ""),
                role,
                String.valueOf(directory.getFileName()),
                sizeMib,
                Instant.now());
        parts.store().takeOver(directory, disk, copy);
        hasCopies = true;
        LOG.info(
                "Volume '{}' was destroyed. Its data is kept for a day as volume {}.",
                directory,
                copy.volume().id());
        inbox.add(loop -> loop.reconciler().retained(copy));
    }

    /** Returns whether the directory of a persistent volume is about to become a named volume. */
    public boolean isAdopting(Path directory) {
        return adopting.contains(directory);
    }

    /**
     * Waits until a container's named volumes are ready, and returns it with their paths. After any outcome, the volumes may count as
     * mounted until {@link #on} receives the container's end.
     *
     * @param progress receives a sentence that tells what the container waits for, and must not block
     * @throws IOException with the cause as part of a sentence
     */
    public ContainerConfig mount(ContainerConfig config, Consumer<String> progress)
            throws IOException, InterruptedException {
        var waiting = new VolumeTasks.Waiting(config, progress, new CompletableFuture<>());
        progress.accept("Waiting for the task's volumes.");
        parts.tasks().enqueue(waiting);
        wake();
        try {
            return waiting.result().get();
        } catch (ExecutionException e) {
            throw new IOException(waiting.result().exceptionNow().getMessage(), e);
        } finally {
            parts.tasks().dequeue(config.containerId());
        }
    }

    /** Returns the journal's description of a container with its named volumes added. */
    public ContainerConfig mounted(ContainerConfig config) {
        return parts.tasks()
                .find(config.containerId())
                .map(VolumeTasks.Mounted::config)
                .orElse(config);
    }

    /** Call this before the runtime gets the signal. */
    public void signalled(ContainerId id, int signal) {
        if (KILL_SIGNALS.contains(signal)) {
            parts.tasks().killed(id);
        }
    }

    public void on(ContainerEvent event) {
        if (parts.tasks().on(event)) {
            wake();
        }
    }

    /** Returns the bytes for the disk account. */
    public Map<String, Long> bytesByKind() {
        return parts.meter().byKind();
    }

    /** Returns what an operator must know before emptying the data directory, after a space; or an empty string. */
    public String rejoinAdvice() {
        return hasCopies
                ? " Keep '%s' in place: its copies of volumes may have data that no snapshot has, and the new agent will report them."
                        .formatted(parts.store().root())
                : "";
    }

    private void wake() {
        inbox.add(loop -> {});
    }

    @Override
    public void close() {
        closed = true;
        wake();
        try {
            if (thread.isPresent() && !thread.get().join(CLOSING_MAX)) {
                thread.get().interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
