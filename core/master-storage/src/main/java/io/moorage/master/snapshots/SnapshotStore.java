package io.moorage.master.snapshots;

import io.moorage.api.store.ObjectStore;
import io.moorage.engine.change.RotatedKey;
import io.moorage.master.secrets.SecretCipher;
import io.moorage.trust.RecoveryKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The store of snapshots, with what a master needs to use it.
 *
 * @param shareKey starts to send a key of secrets to the other masters
 * @param scratch a local directory for restic's temporary files
 */
public record SnapshotStore(
        ObjectStore objects,
        Supplier<SnapshotConfig> config,
        RecoveryKey recoveryKey,
        SecretCipher cipher,
        Consumer<String> shareKey,
        Path scratch,
        InstantSource clock) {
    String firstPassword(String volumeId) {
        return HexFormat.of()
                .formatHex(recoveryKey.derive("volume password", volumeId.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the keys that encrypt new copies of records. */
    Set<String> keyIds() {
        return Stream.concat(Stream.of(cipher.keys().currentId()), cipher.rotated().get().map(RotatedKey::id).stream())
                .filter(cipher.keys()::has)
                .collect(Collectors.toSet());
    }
}
