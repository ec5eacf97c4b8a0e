package io.moorage.agent.daemon.volumes.copy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One name in a directory, as the index stores it and a move sends it.
 *
 * @param name empty for the volume's own directory
 * @param size 0 unless it is a regular file
 * @param target the text of a symbolic link; for a hard link, the path of the file's first name within the volume
 */
record TreeEntry(FileType type, String name, long size, String target, FileMetadata metadata) {
    static final int DEPTH_MAX = 256;
    private static final int TEXT_BYTES_MAX = FileMetadata.VALUE_BYTES_MAX;

    /** The type of a file, with its code in the stream. */
    enum FileType {
        DIRECTORY('d'),
        FILE('f'),
        SYMBOLIC_LINK('l'),
        HARD_LINK('h'),
        FIFO('p'),
        /** A device or a socket. */
        OMITTED('-');

        private final char code;

        FileType(char code) {
            this.code = code;
        }

        private static FileType of(int code) throws IOException {
            for (var type : values()) {
                if (type.code == code) {
                    return type;
                }
            }
            throw new IOException("the stream has the unknown file type " + code);
        }
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeByte(type.code);
        writeText(out, name);
        out.writeLong(size);
        writeText(out, target);
        out.writeInt(metadata.user());
        out.writeInt(metadata.group());
        out.writeInt(metadata.mode());
        for (var time : List.of(metadata.accessed(), metadata.modified())) {
            out.writeLong(time.seconds());
            out.writeInt(time.nanos());
        }
        for (var attribute : metadata.attributes().entrySet()) {
            writeText(out, attribute.getKey());
            writeText(out, attribute.getValue());
        }
        writeText(out, "");
    }

    static TreeEntry readFrom(DataInputStream in) throws IOException {
        return new TreeEntry(
                FileType.of(in.readByte()),
                readText(in),
                in.readLong(),
                readText(in),
                new FileMetadata(
                        in.readInt(), in.readInt(), in.readInt(), readTime(in), readTime(in), readAttributes(in)));
    }

    private static FileMetadata.Time readTime(DataInputStream in) throws IOException {
        return new FileMetadata.Time(in.readLong(), in.readInt());
    }

    private static Map<String, String> readAttributes(DataInputStream in) throws IOException {
        var attributes = new HashMap<String, String>();
        int total = 0;
        for (var name = readText(in); !name.isEmpty(); name = readText(in)) {
            var value = readText(in);
            total += name.length() + value.length();
            if (total > FileMetadata.ATTRIBUTE_BYTES_MAX) {
                throw new IOException("the stream has too many extended attributes for one file");
            }
            attributes.put(name, value);
        }
        return attributes;
    }

    static void writeText(DataOutputStream out, String text) throws IOException {
        out.writeInt(text.length());
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static String readText(DataInputStream in) throws IOException {
        var bytes = new byte[readLength(in, TEXT_BYTES_MAX)];
        in.readFully(bytes);
        return FileCalls.text(bytes, bytes.length);
    }

    static int readLength(DataInputStream in, int max) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > max) {
            throw new IOException("the stream has a field of %d bytes (limit %d)".formatted(length, max));
        }
        return length;
    }
}
