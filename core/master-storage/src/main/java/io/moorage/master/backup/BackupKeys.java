package io.moorage.master.backup;

import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The keys that every backup includes, and the one that encrypts it.
 *
 * @param data the master's data directory
 */
public record BackupKeys(Path data, Optional<ClusterSecret> clusterSecret, RecoveryKey recoveryKey) {
    /** Returns the keys by their paths in a backup. Call it after taking the state, so that none of its keys is missing. */
    Map<String, byte[]> read() throws IOException {
        var keys = new TreeMap<String, byte[]>();
        clusterSecret.ifPresent(
                secret -> keys.put(BackupIndex.CLUSTER_SECRET, secret.encoded().getBytes(StandardCharsets.US_ASCII)));
        if (Files.exists(data.resolve("secret"))) {
            keys.put("secret", Files.readAllBytes(data.resolve("secret")));
        }
        for (var directory : List.of("secret-keys", BackupIndex.STORE_KEYS)) {
            if (Files.isDirectory(data.resolve(directory))) {
                try (var files = Files.newDirectoryStream(data.resolve(directory), "*.key")) {
                    for (var file : files) {
                        keys.put(directory + "/" + file.getFileName(), Files.readAllBytes(file));
                    }
                }
            }
        }
        return keys;
    }
}
