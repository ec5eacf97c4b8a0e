package io.moorage.agent.runtime.docker;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;

/** An entry of Docker's log: a line, or a 16 KiB part of a longer line. All parts of a line have the same time. */
record LogEntry(boolean stderr, Instant time, ByteBuffer text) {
    /** The length of the prefix {@code 2026-11-22T10:00:00.000000001Z} and its space. */
    static final int TIME_BYTES = 31;

    private static final int FRAME_BYTES_MAX = 1 << 20;
    private static final int PART_BYTES = 16 * 1024;
    private static final int FRAME_PADDING = 3;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;

    /** Reads one frame of a log response; empty at the end. docker-java's own reader hides the frame boundaries. */
    static Optional<LogEntry> read(DataInputStream in) throws IOException {
        int stream = in.read();
        if (stream < 0) {
            return Optional.empty();
        }
        if (Character.isDigit(stream)) {
            return Optional.of(parse(false, readUnframed(stream, in)));
        }
        in.skipNBytes(FRAME_PADDING);
        int length = in.readInt();
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw new IOException("invalid log entry size: %d bytes".formatted(length));
        }
        var frame = new byte[length];
        in.readFully(frame);
        if (stream != STDOUT && stream != STDERR) {
            throw new IOException(new String(frame, StandardCharsets.UTF_8).strip());
        }
        return Optional.of(parse(stream == STDERR, frame));
    }

    /** Reads an entry of a container with a terminal. Its log has no frames, so the entry starts with its time. */
    private static byte[] readUnframed(int first, DataInputStream in) throws IOException {
        var entry = new ByteArrayOutputStream();
        for (int next = first; next >= 0; next = in.read()) {
            entry.write(next);
            if (next == '\n' || entry.size() == TIME_BYTES + PART_BYTES || (next == '\r' && timeFollows(in))) {
                break;
            }
        }
        return entry.toByteArray();
    }

    /** Docker omits the newline after the last part of a long line, so only the next entry's time marks its end. */
    private static boolean timeFollows(DataInputStream in) throws IOException {
        in.mark(TIME_BYTES);
        boolean found = Character.isDigit(in.read())
                && new String(in.readNBytes(TIME_BYTES - 1), StandardCharsets.US_ASCII)
                        .matches("[\\d-]{9}T[\\d:.]{18}Z ");
        in.reset();
        return found;
    }

    private static LogEntry parse(boolean stderr, byte[] frame) throws IOException {
        int length = frame.length;
        int space = 0;
        while (space < length && frame[space] != ' ') {
            space++;
        }
        if (space == length) {
            throw new IOException("Docker log entry has no timestamp");
        }
        var time = parseTime(new String(frame, 0, space, StandardCharsets.US_ASCII));
        return new LogEntry(stderr, time, ByteBuffer.wrap(frame, space + 1, length - space - 1));
    }

    /** Runs once per line, so the usual fixed-width form bypasses the general parser. */
    private static Instant parseTime(String text) throws IOException {
        try {
            if (text.length() != TIME_BYTES - 1 || !text.endsWith("Z")) {
                return Instant.parse(text);
            }
            return LocalDateTime.of(
                            Integer.parseInt(text, 0, 4, 10),
                            Integer.parseInt(text, 5, 7, 10),
                            Integer.parseInt(text, 8, 10, 10),
                            Integer.parseInt(text, 11, 13, 10),
                            Integer.parseInt(text, 14, 16, 10),
                            Integer.parseInt(text, 17, 19, 10),
                            Integer.parseInt(text, 20, 29, 10))
                    .toInstant(ZoneOffset.UTC);
        } catch (DateTimeException | NumberFormatException e) {
            throw new IOException("Docker log entry has no timestamp", e);
        }
    }
}
