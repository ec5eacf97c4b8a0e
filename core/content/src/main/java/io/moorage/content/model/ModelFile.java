package io.moorage.content.model;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * One file of a model.
 *
 * @param path relative to the model's directory
 * @param bytes negative if unknown
 * @param expected the checksum in hexadecimal, or the tag of an S3 object
 */
public record ModelFile(String path, long bytes, URI url, Check check, String expected) {
    /** How the content is verified. */
    public enum Check {
        SHA256,
        /** The SHA-1 of a Git blob, which starts with the size. */
        GIT_BLOB,
        /** The server compares the tag. It is also the content's MD5, unless the upload had parts or was encrypted with a key. */
        ENTITY_TAG
    }

    /** Returns a digest that is ready for the content. */
    public MessageDigest newDigest() {
        try {
            var digest = MessageDigest.getInstance(
                    switch (check) {
                        case SHA256 -> "SHA-256";
                        case GIT_BLOB -> "SHA-1";
                        case ENTITY_TAG -> "MD5";
                    });
            if (check == Check.GIT_BLOB) {
                digest.update(("blob " + bytes + "\0").getBytes(StandardCharsets.US_ASCII));
            }
            return digest;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether {@link #expected} is the checksum of the content that came with the response. */
    public boolean hasChecksum(ModelTransport.Response response) {
        return check != Check.ENTITY_TAG
                || (expected.matches("[0-9a-f]{32}")
                        && response.header("x-amz-server-side-encryption")
                                .orElse("AES256")
                                .equals("AES256"));
    }
}
