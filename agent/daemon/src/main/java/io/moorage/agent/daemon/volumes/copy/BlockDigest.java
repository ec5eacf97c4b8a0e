package io.moorage.agent.daemon.volumes.copy;

import io.moorage.trust.NativeCrypto;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * GMAC (NIST SP 800-38D) as a keyed digest, which is far faster than SHA-256. Nonces repeat, which is safe because neither the key
 * nor a digest leaves the agent. A CRC would miss changes to pages that contain their own CRC. Not thread-safe.
 */
final class BlockDigest {
    static final int BYTES = 16;
    private static final String TRANSFORMATION = "AES/GCM/NoPadding";

    private final SecretKey key;
    private final Cipher cipher;
    private final byte[] nonce = new byte[12];

    BlockDigest(SecretKey key) {
        this.key = key;
        var library = NativeCrypto.loadQuietly();
        try {
            cipher = library.isPresent()
                    ? Cipher.getInstance(TRANSFORMATION, library.get())
                    : Cipher.getInstance(TRANSFORMATION);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support AES-GCM.", e);
        }
    }

    static SecretKey newKey() {
        var bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return new SecretKeySpec(bytes, "AES");
    }

    /** Stores the digest of a chunk's block at its place in {@code digests}. */
    void compute(ByteBuffer data, int block, byte[] digests) {
        try {
            if (nonce[0] == block) {
                start(-1); // Providers reject the same nonce twice in a row.
            }
            start(block);
            cipher.updateAAD(data);
            cipher.doFinal(digests, block * BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot compute a digest.", e);
        }
    }

    private void start(int block) throws GeneralSecurityException {
        nonce[0] = (byte) block;
        cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(BYTES * Byte.SIZE, nonce));
    }
}
