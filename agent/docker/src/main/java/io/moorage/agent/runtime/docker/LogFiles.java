package io.moorage.agent.runtime.docker;

import io.moorage.trust.files.TaskFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A container's stdout and stderr in its sandbox, and a file outside the sandbox that records their position in Docker's log. Opening cuts off
 * output written after the recorded position, so a crash or a failed write repeats nothing. Used by one thread; reopen it after any failure.
 */
final class LogFiles implements AutoCloseable {
    private static final int VERSION = 1;

    /** Docker splits longer lines into parts of this size. */
    private static final int PART_BYTES = 16 << 10;

    /** An optional byte follows, which is 1 if the last entry went to stderr. */
    private static final int POSITION_BYTES = 4 + 2 * (8 + 4 + 4 + 8);

    /** The most that is written ahead of the position: one full entry and its newline. */
    private static final int BATCH_BYTES_MAX = PART_BYTES + 1;

    private final FileChannel position;
    private final Output stdout;
    private final Output stderr;
    private final ByteBuffer buffer = ByteBuffer.allocate(POSITION_BYTES + 1);
    private boolean lastToStderr;

    /** Identifies the {@code count}th entry of a stream that has the given time. */
    record Position(boolean stderr, Instant time, int count) {
        boolean matches(LogEntry entry) {
            return entry.stderr() == stderr && entry.time().equals(time);
        }
    }

    private LogFiles(FileChannel position, Output stdout, Output stderr) {
        this.position = position;
        this.stdout = stdout;
        this.stderr = stderr;
    }

    static LogFiles open(Path sandbox, Path positionFile) throws IOException {
        Files.createDirectories(positionFile.toAbsolutePath().getParent());
        var position = FileChannel.open(
                positionFile, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileChannel stdout = null;
        FileChannel stderr = null;
        try {
            stdout = openOutput(sandbox.resolve("stdout"));
            stderr = openOutput(sandbox.resolve("stderr"));
            var files = new LogFiles(position, new Output(stdout), new Output(stderr));
            files.resume();
            files.flush();
            return files;
        } catch (IOException e) {
            for (var opened : new FileChannel[] {position, stdout, stderr}) {
                if (opened != null) {
                    opened.close();
                }
            }
            throw e;
        }
    }

    /** A task may replace its output file with a link or a pipe. */
    private static FileChannel openOutput(Path path) throws IOException {
        try {
            return FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND);
        } catch (FileAlreadyExistsException e) {
            return TaskFile.OPENER.write(path, StandardOpenOption.APPEND);
        }
    }

    private void resume() throws IOException {
        if (position.read(buffer.clear(), 0) >= POSITION_BYTES) {
            int version = buffer.flip().getInt();
            if (version > VERSION) {
                throw new IOException(
                        "the log position file has version %d and was written by a newer agent; run the newer agent"
                                .formatted(version));
            }
            stdout.resume(buffer);
            stderr.resume(buffer);
            lastToStderr = buffer.hasRemaining() ? buffer.get() == 1 : stderr.time.isAfter(stdout.time);
        }
    }

    /** The last appended entry, if any. */
    Optional<Position> last() {
        var output = lastToStderr ? stderr : stdout;
        return output.count == 0
                ? Optional.empty()
                : Optional.of(new Position(lastToStderr, output.time, output.count));
    }

    /** Buffers an entry until the batch is full or {@link #flush} is called. */
    void append(LogEntry entry) throws IOException {
        var output = entry.stderr() ? stderr : stdout;
        if (output.batch.size() + entry.text().remaining() >= BATCH_BYTES_MAX) {
            flush();
        }
        output.add(entry.text());
        output.count = entry.time().equals(output.time) ? output.count + 1 : 1;
        output.time = entry.time();
        if (output.count > 1
                && entry.text().remaining() < PART_BYTES
                && (output.midLine || !entry.text().hasRemaining())) {
            // Docker 20.10's local driver drops the newline after the last part of a long line.
            output.add(StandardCharsets.UTF_8.encode("\n"));
        }
        lastToStderr = entry.stderr();
    }

    /** Marks a gap and discards the position, which Docker's log no longer contains. */
    void restart(String notice) throws IOException {
        mark(notice);
        stdout.count = 0;
        stderr.count = 0;
    }

    /** Buffers a notice for both streams, because lost entries may have belonged to either. */
    void mark(String notice) throws IOException {
        flush();
        for (var output : List.of(stdout, stderr)) {
            output.add(StandardCharsets.UTF_8.encode((output.midLine ? "\n" : "") + "[moorage: " + notice + "]\n"));
        }
    }

    void flush() throws IOException {
        buffer.clear().putInt(VERSION);
        stdout.flush(buffer);
        stderr.flush(buffer);
        position.write(buffer.put((byte) (lastToStderr ? 1 : 0)).flip(), 0);
    }

    @Override
    public void close() throws IOException {
        stdout.file.close();
        stderr.file.close();
        position.close();
    }

    /** One stream, with the time of its last entry and the number of entries that have that time. */
    private static final class Output {
        private final FileChannel file;
        private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
        private Instant time = Instant.EPOCH;
        private int count;
        private boolean midLine;

        Output(FileChannel file) {
            this.file = file;
        }

        void resume(ByteBuffer position) throws IOException {
            time = Instant.ofEpochSecond(position.getLong(), position.getInt());
            count = position.getInt();
            long length = position.getLong();
            long excess = file.size() - length;
            if (excess > 0 && excess <= BATCH_BYTES_MAX) {
                file.truncate(length);
            }
        }

        void add(ByteBuffer text) {
            if (text.hasRemaining()) {
                batch.write(text.array(), text.arrayOffset() + text.position(), text.remaining());
                midLine = text.get(text.limit() - 1) != '\n';
            }
        }

        void flush(ByteBuffer position) throws IOException {
            var bytes = ByteBuffer.wrap(batch.toByteArray());
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            batch.reset();
            position.putLong(time.getEpochSecond())
                    .putInt(time.getNano())
                    .putInt(count)
                    .putLong(file.size());
        }
    }
}
