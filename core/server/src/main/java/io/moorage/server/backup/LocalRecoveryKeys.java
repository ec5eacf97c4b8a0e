package io.moorage.server.backup;

import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.SavedConnection;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The recovery keys that this user has on this host. A saved one lets a backup file outlive {@code moor down --purge}. */
record LocalRecoveryKeys(Invocation invocation) {
    Optional<RecoveryKey> find(String id) throws IOException {
        if (Files.exists(file(id))) {
            return Optional.of(RestoreFromStore.readKey(file(id).toString()));
        }
        for (var secret : SavedConnection.readableSecrets(invocation)) {
            var key = RecoveryKey.of(ClusterSecret.read(secret));
            if (key.id().equals(id)) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }

    /** Saves the key with this ID if it follows from a secret on this host, and returns its file. */
    Optional<Path> save(String id) throws IOException {
        var key = find(id);
        if (key.isPresent()) {
            key.get().writeTo(file(id));
        }
        return key.map(found -> file(id));
    }

    private Path file(String id) {
        return invocation.moorHome().resolve("recovery-keys").resolve(id);
    }
}
