package io.moorage.trust;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/** The first bytes of a stream, whose SHA-256 is known. If it differs, the last read fails, so that no reader has all of them. */
public final class VerifiedStream extends InputStream {
    private final InputStream content;
    private final String sha256;
    private final MessageDigest digest;
    private long left;
    private volatile Optional<String> mismatch = Optional.empty();

    /** Takes the digest in lower-case hexadecimal. */
    public VerifiedStream(InputStream content, long size, String sha256) {
        this.content = content;
        this.sha256 = sha256;
        digest = NativeCrypto.sha256(size);
        left = size;
    }

    /** Returns the actual digest if it has turned out to differ. */
    public Optional<String> mismatch() {
        return mismatch;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (left == 0) {
            return checked(-1);
        }
        int count = content.read(target, offset, (int) Math.min(length, left));
        if (count < 0) {
            throw new EOFException("object '%s' ended %d bytes early".formatted(sha256, left));
        }
        digest.update(target, offset, count);
        left -= count;
        if (left == 0) {
            mismatch = Optional.of(HexFormat.of().formatHex(digest.digest())).filter(actual -> !actual.equals(sha256));
        }
        return checked(count);
    }

    private int checked(int count) throws IOException {
        if (mismatch.isPresent()) {
            throw new IOException("object '%s' is damaged".formatted(sha256));
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
