package io.moorage.master.stores;

import io.moorage.trust.Keyring;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The format of an encrypted object: segments that each have the object's random salt, 64 KiB in AES-256-GCM, and a tag. The salt gives
 * the object its own key, and is repeated so that one request reads any range. The nonce is the segment's number, and the object's name
 * is authenticated. Only the last segment is shorter, and may be empty, so a truncation shows. This is the STREAM construction of Hoang,
 * Reyhanitabar, Rogaway and Vizár (CRYPTO 2015), with the length as the mark of the end.
 */
record ObjectCipher(Keyring keys, String keyId, String name) {
    static final int CONTENT_BYTES = 64 << 10;
    private static final int SALT_BYTES = 16;
    private static final int TAG_BYTES = 16;
    private static final int OVERHEAD_BYTES = SALT_BYTES + TAG_BYTES;
    static final int SEGMENT_BYTES = CONTENT_BYTES + OVERHEAD_BYTES;
    private static final SecureRandom RANDOM = new SecureRandom();

    static long storedSize(long contentSize) {
        return contentSize + (contentSize / CONTENT_BYTES + 1) * OVERHEAD_BYTES;
    }

    static long contentSize(long storedSize) {
        return storedSize / SEGMENT_BYTES * CONTENT_BYTES + Math.max(0, storedSize % SEGMENT_BYTES - OVERHEAD_BYTES);
    }

    /** Returns whether an object of this size ends with a last segment. */
    static boolean isWhole(long storedSize) {
        return storedSize % SEGMENT_BYTES >= OVERHEAD_BYTES;
    }

    InputStream encrypt(InputStream content, long length) {
        return new Encryption(content, length);
    }

    /** Returns the content of consecutive segments, of which {@code first} is the first one's number. */
    byte[] decrypt(byte[] segments, long first) throws IOException {
        var salt = Arrays.copyOf(segments, SALT_BYTES);
        var key = key(salt);
        var cipher = newCipher();
        var content = ByteBuffer.allocate((int) contentSize(segments.length));
        for (int at = 0; at < segments.length; at += SEGMENT_BYTES) {
            int size = Math.min(SEGMENT_BYTES, segments.length - at);
            if (size < OVERHEAD_BYTES || !Arrays.equals(salt, 0, SALT_BYTES, segments, at, at + SALT_BYTES)) {
                throw damaged();
            }
            try {
                begin(cipher, Cipher.DECRYPT_MODE, key, first + at / SEGMENT_BYTES);
                cipher.doFinal(ByteBuffer.wrap(segments, at + SALT_BYTES, size - SALT_BYTES), content);
            } catch (GeneralSecurityException e) {
                throw damaged();
            }
        }
        return content.array();
    }

    /** Damage counts as a loss, from which the readers know how to recover. */
    NoSuchFileException damaged() {
        return new NoSuchFileException(name, null, "its content is damaged");
    }

    private SecretKeySpec key(byte[] salt) {
        return new SecretKeySpec(keys.derive(keyId, salt), "AES");
    }

    private static Cipher newCipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support AES-GCM.", e);
        }
    }

    private void begin(Cipher cipher, int mode, SecretKeySpec key, long number) {
        var nonce = ByteBuffer.allocate(Integer.BYTES + Long.BYTES).putInt(0).putLong(number);
        try {
            cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce.array()));
            cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support AES-GCM.", e);
        }
    }

    private final class Encryption extends InputStream {
        private final InputStream content;
        private final long length;
        private final byte[] salt = new byte[SALT_BYTES];
        private final SecretKeySpec key;
        private final Cipher cipher = newCipher();
        /** The unread rest of the current segment, which is encrypted in place. */
        private final ByteBuffer segment;

        private long number;

        Encryption(InputStream content, long length) {
            this.content = content;
            this.length = length;
            RANDOM.nextBytes(salt);
            key = key(salt);
            segment = ByteBuffer.allocate((int) Math.min(CONTENT_BYTES, length) + OVERHEAD_BYTES)
                    .put(salt)
                    .limit(0);
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int count) throws IOException {
            if (count == 0) {
                return 0;
            }
            if (!segment.hasRemaining()) {
                if (number > length / CONTENT_BYTES) {
                    return -1;
                }
                encryptSegment();
                number++;
            }
            int some = Math.min(count, segment.remaining());
            segment.get(target, offset, some);
            return some;
        }

        private void encryptSegment() throws IOException {
            int size = (int) Math.min(CONTENT_BYTES, length - number * CONTENT_BYTES);
            if (content.readNBytes(segment.array(), SALT_BYTES, size) < size) {
                throw new EOFException("The content of '%s' ends before %d bytes.".formatted(name, length));
            }
            try {
                begin(cipher, Cipher.ENCRYPT_MODE, key, number);
                cipher.doFinal(
                        ByteBuffer.wrap(segment.array(), SALT_BYTES, size),
                        ByteBuffer.wrap(segment.array(), SALT_BYTES, size + TAG_BYTES));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Cannot encrypt '%s'.".formatted(name), e);
            }
            segment.clear().limit(size + OVERHEAD_BYTES);
        }
    }
}
