package io.moorage.link;

import io.moorage.api.Blob;
import io.moorage.api.TerminalSize;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;

/**
 * One binary WebSocket message between an exec client and an agent: a type byte and a payload.
 *
 * <p>A ticket works once and replaces the Authorization header, which browsers cannot set on a WebSocket. For a
 * forwarded port, STDIN and STDOUT carry the bytes of one TCP connection.
 */
public record ExecFrame(Type type, Blob payload) {
    /** Where the client and the agent connect to the master, each with its own {@code ticket} parameter. */
    public static final String PATH = "/moorage/v1/exec";

    public static final int PAYLOAD_BYTES_MAX = 64 * 1024;

    /** The number of STDIN, STDOUT and STDERR frames that a sender may have unacknowledged. */
    public static final int WINDOW = 16;

    public static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);
    public static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    /** The meaning of a frame. */
    public enum Type {
        /** From the client. An empty payload ends the input, which is Ctrl-D on a terminal. */
        STDIN(0),
        STDOUT(1),
        STDERR(2),
        /** The server's last frame, with the exit code in one byte. */
        EXIT(3),
        /** From the client: rows and columns, 16 bits each, big-endian. */
        RESIZE(4),
        /** Each side sends one, without a payload, for each STDIN, STDOUT or STDERR frame that it has consumed. */
        ACK(5),
        /** From the server, without a payload. The client must send nothing before it. */
        STARTED(6),
        /** The server's last frame after a failure, with UTF-8 text. */
        ERROR(7),
        /** Each side sends one at every heartbeat interval, without a payload. */
        HEARTBEAT(8);

        private final int code;

        Type(int code) {
            this.code = code;
        }
    }

    public ExecFrame {
        int length = payload.length();
        if (length > PAYLOAD_BYTES_MAX || (type == Type.RESIZE && length != 4) || (type == Type.EXIT && length != 1)) {
            throw new IllegalArgumentException("A %s frame cannot have %d bytes.".formatted(type, length));
        }
    }

    public static ExecFrame of(Type type, byte... payload) {
        return new ExecFrame(type, Blob.of(payload));
    }

    public static ExecFrame error(String message) {
        return new ExecFrame(Type.ERROR, Blob.utf8(message));
    }

    public static ExecFrame resize(TerminalSize size) {
        return of(
                Type.RESIZE,
                ByteBuffer.allocate(4)
                        .putChar((char) size.rows())
                        .putChar((char) size.columns())
                        .array());
    }

    /** Returns the payload of a RESIZE frame. */
    public TerminalSize size() {
        var bytes = ByteBuffer.wrap(payload.toBytes());
        return new TerminalSize(bytes.getChar(), bytes.getChar());
    }

    /** Parses a message; throws {@link IllegalArgumentException} if it is malformed. */
    public static ExecFrame decode(byte[] message) {
        for (var type : Type.values()) {
            if (message.length > 0 && message[0] == type.code) {
                return of(type, Arrays.copyOfRange(message, 1, message.length));
            }
        }
        throw new IllegalArgumentException("A frame must start with a known type byte.");
    }

    public byte[] encode() {
        return ByteBuffer.allocate(1 + payload.length())
                .put((byte) type.code)
                .put(payload.toBytes())
                .array();
    }
}
