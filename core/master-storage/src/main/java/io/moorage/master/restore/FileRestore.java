package io.moorage.master.restore;

import io.moorage.codec.DiskFiles;
import io.moorage.master.DataDirectory;
import io.moorage.master.backup.EncryptedBackup;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/** Fills a master's data directory from an {@link EncryptedBackup}. */
public final class FileRestore {
    private FileRestore() {}

    /** Restores the registry, plugins and keys into a missing or empty directory. After a failure the directory is still empty. */
    public static DataRestore.Restored restore(Path file, RecoveryKey key, Path directory, Instant now)
            throws IOException, InterruptedException {
        if (EncryptedBackup.keyId(file).filter(key.id()::equals).isEmpty()) {
            throw new IOException("The recovery key is not the one that encrypted this backup.");
        }
        DataRestore.requireEmpty(directory);
        var staging = directory.resolve(DataDirectory.RESTORING);
        try {
            var state = StoreRestore.createFile(staging, "state");
            Map<String, byte[]> keys;
            try (var out = Files.newOutputStream(state)) {
                keys = EncryptedBackup.decrypt(file, key, out);
            }
            var data = staging.resolve("data");
            var restored = DataRestore.restore(state, data, now);
            for (var entry : keys.entrySet()) {
                Files.write(StoreRestore.createFile(data, entry.getKey()), entry.getValue());
            }
            DiskFiles.syncTree(data);
            try (var parts = Files.list(data)) {
                for (var part : parts.toList()) {
                    Files.move(part, directory.resolve(data.relativize(part)));
                }
            }
            return restored;
        } finally {
            DiskFiles.deleteTree(staging);
            DiskFiles.sync(directory);
        }
    }
}
