package io.moorage.api.bundle;

import io.moorage.api.Experimental;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The header of one entry of a bundle: a type byte, the path's length in 2 bytes, the path in UTF-8, and the content's length
 * in 8 bytes. Numbers are big-endian. The content follows, which for a link is its target.
 *
 * <p>A bundle is a sequence of entries, with each directory before its content. The type byte is {@code d} for a
 * directory, {@code f} for a file, {@code x} for an executable file and {@code l} for a link.
 *
 * @param path relative to the bundle, with forward slashes
 */
@Experimental
public record BundleEntry(Type type, String path, long size) {
    public static final int ENTRIES_MAX = 200_000;
    public static final int LINKS_MAX = 10_000;
    public static final int PATH_BYTES_MAX = 1_024;

    private static final int PART_BYTES_TYPICAL = 1 << 20;

    /** The type of an entry. */
    @Experimental
    public enum Type {
        DIRECTORY('d'),
        FILE('f'),
        EXECUTABLE('x'),
        LINK('l');

        private final char code;

        Type(char code) {
            this.code = code;
        }
    }

    public BundleEntry {
        if (!isInside(path)) {
            throw new IllegalArgumentException("the path '%.200s' is not inside the bundle".formatted(path));
        }
        if (path.getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX) {
            throw new IllegalArgumentException("the path '%.200s' exceeds %d bytes".formatted(path, PATH_BYTES_MAX));
        }
        if (size < 0 || (type == Type.DIRECTORY && size > 0) || (type == Type.LINK && size > PATH_BYTES_MAX)) {
            throw new IllegalArgumentException("'%.200s' cannot have %d bytes".formatted(path, size));
        }
    }

    public byte[] encode() {
        var name = path.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + Short.BYTES + name.length + Long.BYTES)
                .put((byte) type.code)
                .putShort((short) name.length)
                .put(name)
                .putLong(size)
                .array();
    }

    /**
     * Returns whether this entry should begin a new part. A large file has parts of its own, and a small one ends a part with a
     * probability that grows with its size. So a changed file leaves most parts as they are.
     */
    public boolean beginsPartAfter(BundleEntry previous) {
        var checksum = new CRC32();
        checksum.update(previous.path.getBytes(StandardCharsets.UTF_8));
        return encode().length + size >= PART_BYTES_TYPICAL
                || checksum.getValue() % PART_BYTES_TYPICAL < previous.encode().length + previous.size;
    }

    /** Reads the next header; empty at the end of the bundle. Throws an {@link IllegalArgumentException} if it is invalid. */
    public static Optional<BundleEntry> read(DataInputStream in) throws IOException {
        int code = in.read();
        if (code < 0) {
            return Optional.empty();
        }
        var type = Stream.of(Type.values())
                .filter(one -> one.code == code)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("an entry has the unknown type " + code));
        var path = new String(in.readNBytes(in.readUnsignedShort()), StandardCharsets.UTF_8);
        return Optional.of(new BundleEntry(type, path, in.readLong()));
    }

    /** Returns whether a path is relative and normalized. */
    public static boolean isInside(String path) {
        return path.indexOf('\0') < 0
                && Stream.of(path.split("/", -1))
                        .noneMatch(name -> name.isEmpty() || name.equals(".") || name.equals(".."));
    }

    /** Returns whether a path belongs to the agent: the logs and Moorage's own files at the top of a sandbox. */
    public static boolean isReserved(String path) {
        var top = path.split("/", 2)[0];
        return top.equals("stdout") || top.equals("stderr") || top.startsWith(".moorage-");
    }

    /**
     * Returns whether a link stays inside the tree. The target may go up only at its start, because after a name that is another
     * link, {@code ..} could lead anywhere. The link's own parents must not be links.
     */
    public static boolean staysInside(String link, String target) {
        var names = List.of(target.split("/", -1));
        int up = (int) names.stream().takeWhile(".."::equals).count();
        return up <= link.chars().filter(character -> character == '/').count()
                && (up == names.size()
                        || target.equals(".")
                        || isInside(String.join("/", names.subList(up, names.size()))));
    }
}
