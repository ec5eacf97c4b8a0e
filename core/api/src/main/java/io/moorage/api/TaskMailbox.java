package io.moorage.api;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/**
 * Two files in a sandbox, through which a scheduler exchanges data with a command task that has {@link #LABEL}. The task
 * needs no network or library: it reads {@link #INBOX} and appends to {@link #OUTBOX}.
 *
 * <p>The scheduler sends a {@link Request} as a message to the executor with the task's ID. The agent replaces the inbox,
 * then reads the outbox, and sends a {@link Reply}. Either message can be lost, and a request is safe to repeat. A request
 * cancels the previous one. The outbox can be read until the task's terminal status is acknowledged.
 */
@Experimental
public final class TaskMailbox {
    public static final String LABEL = "moorage.mailbox";
    public static final String INBOX = ".moorage-inbox";
    public static final String OUTBOX = ".moorage-outbox";
    public static final int READ_BYTES_MAX = 64 * 1024;

    private static final byte VERSION = 1;

    private TaskMailbox() {}

    public static boolean isRequestedBy(TaskInfo task) {
        return task.executor().isEmpty() && "true".equals(task.labels().get(LABEL));
    }

    /**
     * A request to write the inbox and to read the outbox.
     *
     * @param offset where to read the outbox
     * @param intervalMillis the pause before each read, in which data can gather
     * @param reads how many reads may find no data before the agent replies anyway
     * @param inbox the whole file. An empty one closes the inbox, which then stays empty
     */
    @Experimental
    public record Request(long id, long offset, int intervalMillis, int reads, Blob inbox) {
        public static final int READS_MAX = 100;

        public Request {
            if (offset < 0 || intervalMillis < 0 || intervalMillis > 60_000 || reads < 1 || reads > READS_MAX) {
                throw new IllegalArgumentException(
                        "A request needs an offset of 0 or more, an interval of up to a minute and 1 to %d reads."
                                .formatted(READS_MAX));
            }
        }

        public Blob encode() {
            return Blob.of(ByteBuffer.allocate(25 + inbox.length())
                    .put(VERSION)
                    .putLong(id)
                    .putLong(offset)
                    .putInt(intervalMillis)
                    .putInt(reads)
                    .put(inbox.toBytes())
                    .array());
        }

        /** Returns empty for a message that is not a request of this version. */
        public static Optional<Request> decode(Blob message) {
            return read(
                    message,
                    in -> new Request(in.getLong(), in.getLong(), in.getInt(), in.getInt(), take(in, in.remaining())));
        }
    }

    /**
     * The response to a request.
     *
     * @param running whether the task had not terminated when the request arrived
     * @param written whether the inbox was written or was closed already
     * @param size the size of the outbox, or -1 if it cannot be read
     * @param bootId identifies the host's boot. The outbox is not synced, so its end may be missing after a reboot
     * @param data up to {@link #READ_BYTES_MAX} bytes from the requested offset
     */
    @Experimental
    public record Reply(long id, boolean running, boolean written, long size, String bootId, Blob data) {
        public Blob encode() {
            var boot = Blob.utf8(bootId);
            return Blob.of(ByteBuffer.allocate(21 + boot.length() + data.length())
                    .put(VERSION)
                    .putLong(id)
                    .put((byte) (running ? 1 : 0))
                    .put((byte) (written ? 1 : 0))
                    .putLong(size)
                    .putChar((char) boot.length())
                    .put(boot.toBytes())
                    .put(data.toBytes())
                    .array());
        }

        /** Returns empty for a message that is not a reply of this version. */
        public static Optional<Reply> decode(Blob message) {
            return read(
                    message,
                    in -> new Reply(
                            in.getLong(),
                            in.get() != 0,
                            in.get() != 0,
                            in.getLong(),
                            take(in, in.getChar()).toUtf8(),
                            take(in, in.remaining())));
        }
    }

    private static <T> Optional<T> read(Blob message, Function<ByteBuffer, T> fields) {
        try {
            var in = ByteBuffer.wrap(message.toBytes());
            return in.get() == VERSION ? Optional.of(fields.apply(in)) : Optional.empty();
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Blob take(ByteBuffer in, int length) {
        var bytes = new byte[length];
        in.get(bytes);
        return Blob.of(bytes);
    }
}
