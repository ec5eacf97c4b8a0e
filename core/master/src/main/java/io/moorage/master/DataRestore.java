package io.moorage.master;

import io.moorage.api.ClusterId;
import io.moorage.api.ClusterLineage;
import io.moorage.codec.DiskFiles;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.master.backup.BackupFile;
import io.moorage.master.backup.BackupManifest;
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.master.peers.Peers;
import io.moorage.registry.LogEnd;
import io.moorage.registry.RegistryConfig;
import io.moorage.registry.RegistryImport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the registry of a single master from a backup, or from a registry that has lost changes. */
public final class DataRestore {
    private static final Logger LOG = LoggerFactory.getLogger(DataRestore.class);

    private DataRestore() {}

    /** The backup that was restored, and the ID of the new cluster. */
    public record Restored(BackupManifest backup, ClusterId clusterId) {}

    /** Restores a backup into a missing or empty directory. After a failure the directory is still empty. */
    public static Restored restore(Path file, Path directory, Instant now) throws IOException, InterruptedException {
        return restore(file, directory, now, Optional.empty());
    }

    /** The same, with the markers of tokens that have ended since the backup, if all are known. */
    static Restored restore(Path file, Path directory, Instant now, Optional<List<IssuedToken>> ended)
            throws IOException, InterruptedException {
        var manifest = BackupFile.verify(file);
        manifest.checkSupported();
        requireEmpty(directory);
        var id = ClusterLineage.successor(
                manifest.clusterId(), now.isBefore(manifest.takenAt()) ? manifest.takenAt() : now);
        var staging = Files.createDirectory(directory.resolve(DataDirectory.RESTORING));
        try (var data = DataDirectory.open(staging)) {
            try (var registry = open(data.registry(), id, new DecidedImage(new CborChangeCodec()))) {
                BackupFile.extract(file, registry::append, data.plugins());
                for (var command : ended.stream()
                        .flatMap(markers -> BackupCommands.ending(markers, new CborChangeCodec()))
                        .toList()) {
                    registry.append(command);
                }
            }
            for (var part : List.of(data.plugins(), data.registry())) {
                Files.move(part, directory.resolve(staging.relativize(part)));
            }
        } finally {
            DiskFiles.deleteTree(staging);
        }
        DiskFiles.sync(directory);
        return new Restored(manifest, id);
    }

    /**
     * Treats a single master's registry that has lost changes as a backup, and restores it. The cluster then gets a new ID
     * and is on hold. The old registry stays beside the new one. After a crash, the next call completes the work.
     */
    static void holdIfOutdated(Path registry, LastCommit lastCommit, Instant now) throws IOException {
        var restored = registry.resolveSibling("registry.restored");
        if (!Files.exists(restored)) {
            var log = lastCommit.isKnown() ? LogEnd.ofSoleMember(registry) : Optional.<LogEnd>empty();
            if (log.filter(lastCommit::isAheadOf).isEmpty()) {
                return;
            }
            if (lastCommit.isShared()) {
                // Agents would follow the restored cluster, and reject the other masters.
                throw new IOException(
                        "'%s' is older than the masters that were added to this cluster. Move the whole data directory aside, and add this master again or restore a backup."
                                .formatted(registry));
            }
            rebuild(registry, log.orElseThrow().clusterId(), restored, now);
        }
        var outdated = Files.move(registry, registry.resolveSibling("registry.outdated-" + now.toEpochMilli()));
        Files.move(restored, registry);
        DiskFiles.sync(registry.resolveSibling("."));
        LOG.warn(
                "The registry lacks changes that this master has acknowledged. It was restored like a backup, and the original is in '{}'. {}",
                outdated,
                RestoreHold.MESSAGE);
    }

    private static void rebuild(Path registry, ClusterId id, Path target, Instant now) throws IOException {
        var staging = registry.resolveSibling("registry.staging");
        DiskFiles.deleteTree(staging);
        // Opening a registry appends to its log, which could hide the loss from the next start.
        var copy = Files.createDirectory(staging).resolve("copy");
        try (var data = DataDirectory.open(staging)) {
            try (var files = Files.walk(registry)) {
                for (var file : files.toList()) {
                    Files.copy(file, copy.resolve(registry.relativize(file)));
                }
            }
            var codec = new CborChangeCodec();
            var image = new DecidedImage(codec);
            try (var source = open(copy, id, image)) {
                source.awaitReplay();
            }
            var commands = BackupCommands.of(ClusterAppliers.begin(image.decided()), RestoreHold.NO_BACKUP, codec);
            try (var rebuilt = open(data.registry(), ClusterLineage.successor(id, now), new DecidedImage(codec))) {
                for (var command : commands.toList()) {
                    rebuilt.append(command);
                }
            }
            Files.move(data.registry(), target);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The restore of '%s' was interrupted.".formatted(registry), e);
        } finally {
            DiskFiles.deleteTree(staging);
        }
    }

    /** A sole member opens no port, and gets its address at each start. */
    private static RegistryImport open(Path registry, ClusterId id, DecidedImage image) throws IOException {
        var self = new RegistryConfig.Member(
                Peers.SINGLE, "127.0.0.1", MasterConfig.in(registry).registryPort());
        return new RegistryImport(RegistryConfig.among(registry, self.name(), List.of(self), id), image);
    }

    static void requireEmpty(Path directory) throws IOException {
        try (var children = Files.list(Files.createDirectories(directory))) {
            if (children.anyMatch(child -> !child.endsWith("lost+found"))) {
                throw new IOException(
                        "'%s' is not empty. Move the whole directory aside or use another; for 'moor up --data DIR', the master's is DIR/master."
                                .formatted(directory));
            }
        }
    }
}
