package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.copy.MoveReceiver;
import io.moorage.agent.daemon.volumes.copy.MoveSender;
import io.moorage.agent.daemon.volumes.copy.VolumeDirectories;
import io.moorage.agent.daemon.volumes.restic.SnapshotRepository;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.api.tenancy.Environment;
import io.moorage.link.volume.VolumeSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds, sends, receives and deletes copies. The methods block, and end early on an interrupt. Thread-safe. */
final class VolumeJobs {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeJobs.class);
    private static final int ERROR_LENGTH_MAX = 800;
    private static final String MODE = "unix:mode";
    private static final int OWNER_WRITE = 0200;

    private record Attempt(String directory, String moveId) {
        Attempt(LocalCopy copy) {
            this(copy.directory(), copy.moveId());
        }
    }

    private final CopyStore store;
    private final CopyMeter meter;
    private final TaskControl control;
    private final HostedVolumes.Remote remote;

    /** The senders that have copied ahead, and wait for the last pass. */
    private final Map<Attempt, MoveSender> senders = new ConcurrentHashMap<>();

    VolumeJobs(CopyStore store, CopyMeter meter, TaskControl control, HostedVolumes.Remote remote) {
        this.store = store;
        this.meter = meter;
        this.control = control;
        this.remote = remote;
    }

    void build(LocalCopy copy) throws IOException, InterruptedException {
        var source = copy.volume().source().orElseThrow();
        if (source instanceof VolumeSource.Adopted adopted) {
            new Adoption(store.root().resolveSibling(""), adopted).into(copy, store, control.image());
        } else if (source instanceof VolumeSource.Snapshot snapshot) {
            restore(copy, snapshot);
        } else {
            createEmpty(store.data(copy));
        }
    }

    void receive(LocalCopy copy, LongConsumer bytes) throws IOException, InterruptedException {
        fill(copy, store.data(copy), data -> MoveReceiver.receive(remote.moves(), copy.volume(), data, bytes));
    }

    /** restic can write to the directory around the data, so that must not be the one with the copy's record. */
    private void restore(LocalCopy copy, VolumeSource.Snapshot snapshot) throws IOException, InterruptedException {
        VolumeDirectories.delete(store.data(copy));
        store.deleteStaging(copy);
        CopyStore.createPrivate(store.staging(copy));
        var staged = store.staging(copy).resolve(SnapshotRepository.DATA);
        try {
            fill(copy, staged, data -> remote.restore().into(copy.volume(), snapshot, data));
            if (Environment.of(copy.volume().role()).isPresent()
                    && !snapshot.volumeId().equals(copy.volume().id())) {
                CopiedOwners.replace(staged, copy.volume().role());
            }
            // Only root can move a read-only directory.
            int mode = (int) Files.getAttribute(staged, MODE);
            Files.setAttribute(staged, MODE, mode | OWNER_WRITE);
            Files.move(staged, store.data(copy), StandardCopyOption.ATOMIC_MOVE);
            Files.setAttribute(store.data(copy), MODE, mode);
            VolumeDirectories.sync(store.home(copy));
        } finally {
            store.deleteStaging(copy);
        }
    }

    private interface Filler {
        void fill(Path data) throws IOException, InterruptedException;
    }

    private void fill(LocalCopy copy, Path data, Filler filler) throws IOException, InterruptedException {
        createEmpty(data);
        var room = meter.claim(data, copy.volume().sizeMib() << 20, "the volume");
        try {
            filler.fill(data);
        } finally {
            room.release();
        }
    }

    private static void createEmpty(Path data) throws IOException {
        VolumeDirectories.delete(data);
        VolumeDirectories.create(data);
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        CopyStore.sync(data);
        CopyStore.sync(data.resolveSibling(""));
    }

    void sendAhead(LocalCopy copy, LongConsumer bytes) throws IOException {
        var scratch = store.moveScratch(copy);
        CopyStore.createPrivate(scratch);
        var sender = MoveSender.open(remote.moves(), copy.volume(), store.data(copy), scratch, bytes);
        try {
            sender.copyAhead();
            senders.put(new Attempt(copy), sender);
        } catch (IOException | RuntimeException e) {
            close(sender);
            throw e;
        }
    }

    void sendLast(LocalCopy copy) throws IOException {
        try (var sender = Optional.ofNullable(senders.remove(new Attempt(copy)))
                .orElseThrow(() -> new IOException("the connection to the target was closed"))) {
            sender.sendLast();
        }
    }

    /** Closes the waiting senders of all moves but those that these copies still have. */
    void retainSenders(List<LocalCopy> copies) {
        var active = copies.stream()
                .filter(copy -> copy.volume().move().isPresent())
                .map(Attempt::new)
                .toList();
        senders.forEach((attempt, sender) -> {
            if (!active.contains(attempt) && senders.remove(attempt, sender)) {
                Thread.ofPlatform().daemon().start(() -> close(sender));
            }
        });
    }

    private static void close(AutoCloseable sender) {
        try {
            sender.close();
        } catch (Exception e) {
            LOG.warn("Cannot clean up after a move: {}", e.toString());
        }
    }

    /** Returns the cause of a failure for the team; never an empty string. */
    static String describe(Throwable failure) {
        if (failure instanceof InterruptedException
                || failure instanceof ClosedByInterruptException
                || failure.getClass() == InterruptedIOException.class) {
            return "it was interrupted, because a task or the agent had to stop";
        }
        var message = Objects.requireNonNullElse(failure.getMessage(), "");
        var text = failure instanceof IOException && !(failure instanceof FileSystemException) && !message.isBlank()
                ? message
                : failure.toString();
        return text.substring(0, Math.min(text.length(), ERROR_LENGTH_MAX));
    }
}
