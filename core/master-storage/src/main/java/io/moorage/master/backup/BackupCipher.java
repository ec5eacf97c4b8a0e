package io.moorage.master.backup;

import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The format of a backup's objects: {@code MOORBAK}, a version byte, a random salt, and the deflated content in AES-256-GCM. The
 * salt gives each object its own key. The header and the object's name are authenticated, so no object can stand in for another.
 */
public record BackupCipher(RecoveryKey key) {
    private static final byte[] MAGIC = "MOORBAK".getBytes(StandardCharsets.US_ASCII);
    private static final byte VERSION = 1;
    private static final int SALT_BYTES = 32;
    private static final int HEADER_BYTES = MAGIC.length + 1 + SALT_BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final SecureRandom RANDOM = new SecureRandom();

    public byte[] encrypt(String name, byte[] content) throws IOException {
        var salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        var deflater = new Deflater(Deflater.BEST_SPEED);
        try (var in = new DeflaterInputStream(new ByteArrayInputStream(content), deflater, BUFFER_BYTES)) {
            var deflated = in.readAllBytes();
            var object = ByteBuffer.allocate(HEADER_BYTES + deflated.length + TAG_BYTES)
                    .put(MAGIC)
                    .put(VERSION)
                    .put(salt)
                    .array();
            cipher(Cipher.ENCRYPT_MODE, name, object).doFinal(deflated, 0, deflated.length, object, HEADER_BYTES);
            return object;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support AES-GCM.", e);
        } finally {
            deflater.end();
        }
    }

    public byte[] decrypt(String name, byte[] object) throws IOException {
        if (object.length < HEADER_BYTES + TAG_BYTES || !Arrays.equals(MAGIC, Arrays.copyOf(object, MAGIC.length))) {
            throw new DamagedBackupException(name, "is damaged or truncated", null);
        }
        if (object[MAGIC.length] != VERSION) {
            throw new DamagedBackupException(name, "is damaged or needs a newer version of Moorage", null);
        }
        try (var in = new InflaterInputStream(new ByteArrayInputStream(cipher(Cipher.DECRYPT_MODE, name, object)
                .doFinal(object, HEADER_BYTES, object.length - HEADER_BYTES)))) {
            return in.readAllBytes();
        } catch (GeneralSecurityException e) {
            throw new DamagedBackupException(name, "is damaged or truncated", e);
        }
    }

    /** The nonce can be zero, because the key is used once. */
    private Cipher cipher(int mode, String name, byte[] object) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(key.derive("object", Arrays.copyOf(object, HEADER_BYTES)), "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[NONCE_BYTES]));
        cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
