package io.moorage.master.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.engine.change.StoredSecret;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** Lets the compatibility tests decrypt a stored secret. */
public final class SecretValues {
    private SecretValues() {}

    public static String decrypt(StoredSecret secret, Path masterData) throws IOException {
        var key = Files.setPosixFilePermissions(
                masterData.resolve("secret"), PosixFilePermissions.fromString("rw-------"));
        var keys = new Keyring(ClusterSecret.read(key), Optional.empty(), masterData.resolve("secret-keys"));
        return new String(
                new SecretCipher(keys, Optional::empty)
                        .decrypt(secret)
                        .orElseThrow()
                        .toBytes(),
                UTF_8);
    }
}
