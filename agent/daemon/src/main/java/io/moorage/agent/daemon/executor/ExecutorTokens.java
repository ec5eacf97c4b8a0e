package io.moorage.agent.daemon.executor;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Derives each executor's bearer token from its container ID and a key that survives agent restarts. */
final class ExecutorTokens {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int KEY_BYTES = 32;

    private final SecretKeySpec key;

    ExecutorTokens(Path file) throws IOException {
        if (!Files.exists(file) || Files.size(file) != KEY_BYTES) {
            var bytes = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(bytes);
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(file, bytes);
        }
        key = new SecretKeySpec(Files.readAllBytes(file), ALGORITHM);
    }

    String of(ContainerId id) {
        return token(id.value());
    }

    /** Returns the container that an Authorization header proves; empty if the token is invalid. */
    Optional<ContainerId> verify(String header) {
        var token = header.replaceFirst("(?i)^Bearer +", "");
        var id = token.substring(0, Math.max(0, token.lastIndexOf('.')));
        return MessageDigest.isEqual(token(id).getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8))
                ? Optional.of(new ContainerId(id))
                : Optional.empty();
    }

    private String token(String id) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return id + "." + HexFormat.of().formatHex(mac.doFinal(id.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime lacks " + ALGORITHM, e);
        }
    }
}
