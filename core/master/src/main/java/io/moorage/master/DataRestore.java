package io.moorage.master;

import io.moorage.api.ClusterId;
import io.moorage.api.ClusterLineage;
import io.moorage.codec.DiskFiles;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.master.backup.BackupFile;
import io.moorage.master.backup.BackupManifest;
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.master.peers.Peers;
import io.moorage.registry.RegistryConfig;
import io.moorage.registry.RegistryImport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Creates the data directory of a single master from a backup. */
public final class DataRestore {
    private DataRestore() {}

    /** The backup that was restored, and the ID of the new cluster. */
    public record Restored(BackupManifest backup, ClusterId clusterId) {}

    /** Restores a backup into a missing or empty directory. After a failure the directory is still empty. */
    public static Restored restore(Path file, Path directory, Instant now) throws IOException, InterruptedException {
        var manifest = BackupFile.verify(file);
        manifest.checkSupported();
        requireEmpty(directory);
        var id = ClusterLineage.successor(
                manifest.clusterId(), now.isBefore(manifest.takenAt()) ? manifest.takenAt() : now);
        var staging = Files.createDirectory(directory.resolve(DataDirectory.RESTORING));
        try (var data = DataDirectory.open(staging)) {
            var self = new RegistryConfig.Member(
                    Peers.SINGLE,
                    "127.0.0.1",
                    data.holdPort(MasterConfig.in(directory).registryPort(), "registry")
                            .number());
            try (var registry = new RegistryImport(
                    RegistryConfig.among(data.registry(), self.name(), List.of(self), id),
                    new DecidedImage(new CborChangeCodec()))) {
                BackupFile.extract(file, registry::append, data.plugins());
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

    private static void requireEmpty(Path directory) throws IOException {
        try (var children = Files.list(Files.createDirectories(directory))) {
            if (children.anyMatch(child -> !child.endsWith("lost+found"))) {
                throw new IOException(
                        "'%s' is not empty. Use an empty master data directory; for 'moor up --data DIR', that is DIR/master."
                                .formatted(directory));
            }
        }
    }
}
