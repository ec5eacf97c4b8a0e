package io.moorage.link;

import io.moorage.api.Blob;
import io.moorage.api.TerminalSize;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;

/** One binary WebSocket message between an exec client and an agent: a type byte and a payload. See docs/workloads/exec.md. */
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
        STDIN(0),
        STDOUT(1),
        STDERR(2),
        EXIT(3),
        RESIZE(4),
        ACK(5),
        STARTED(6),
        ERROR(7),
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
