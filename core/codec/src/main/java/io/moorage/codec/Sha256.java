package io.moorage.codec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** SHA-256, which every Java runtime has. */
public final class Sha256 {
    private Sha256() {}

    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime does not support SHA-256.", e);
        }
    }

    /** Returns the checksum of a file in hex. */
    public static String of(Path file) throws IOException {
        return copy(file, OutputStream.nullOutputStream());
    }

    /** Copies a file to a stream, which stays open, and returns the checksum of the copied bytes in hex. */
    public static String copy(Path file, OutputStream out) throws IOException {
        var digest = newDigest();
        Files.copy(file, new DigestOutputStream(out, digest));
        return HexFormat.of().formatHex(digest.digest());
    }
}
