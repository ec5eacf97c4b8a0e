package io.moorage.master.restore;

import io.moorage.api.ClusterId;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.codec.DiskFiles;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.master.DataDirectory;
import io.moorage.master.RegistryRestore;
import io.moorage.master.backup.BackupFile;
import io.moorage.master.backup.BackupManifest;
import io.moorage.master.loop.CborChangeCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates the registry of a single master from a backup. */
public final class DataRestore {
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
            try (var registry = RegistryRestore.open(data.registry(), id, new DecidedImage(new CborChangeCodec()))) {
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
