package io.moorage.cli.client;

import java.io.ByteArrayInputStream;
import java.io.InputStream;

/**
 * The bytes of a sandbox file as they arrive. The receiver closes them.
 *
 * @param offset of the first byte; greater than the requested offset if that output was trimmed
 * @param size of the whole file
 */
public record FileStream(long offset, long size, InputStream data) {
    public static FileStream of(FilePart part) {
        return new FileStream(
                part.offset(), part.size(), new ByteArrayInputStream(part.data().toBytes()));
    }
}
