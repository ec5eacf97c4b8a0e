package io.moorage.cli.tasks;

import io.moorage.cli.tasks.client.RemoteFile;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.endpoints.LogMarks;
import io.moorage.endpoints.TrimNotice;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Reads what is added to one log of a task. It reads by offset, so a failed read repeats and drops nothing. */
final class LogTail {
    /** A longer line is split. */
    static final int LINE_CHARS_MAX = 1 << 20;

    /** Receives a line, or the start of one if {@code complete} is false. */
    interface Output {
        void print(LogTail from, String text, boolean complete);
    }

    private final Sandbox sandbox;
    private final String log;
    private final Output output;
    private final TimedLogs files;
    private final StringBuilder line;
    private final CharsetDecoder decoder =
            StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private ByteBuffer undecoded = ByteBuffer.allocate(0);
    private long offset;

    /** The offset after the line that is being printed; 0 for a notice. */
    private long lineEnd;

    private boolean midLine;
    private boolean afterReturn;

    LogTail(Sandbox sandbox, TimedLogs files, String log, MergedLogs.Rest start, Output output) {
        this.sandbox = sandbox;
        this.files = files;
        this.log = log;
        this.output = output;
        line = new StringBuilder(start.text());
        midLine = !line.isEmpty();
        offset = start.offset();
        lineEnd = offset;
    }

    Sandbox sandbox() {
        return sandbox;
    }

    String log() {
        return log;
    }

    /** Prints the complete lines up to the log's current end. */
    void read() {
        for (long end = Long.MAX_VALUE; offset < end; ) {
            var part = files.file(log).read(offset, RemoteFile.PART_BYTES);
            if (part.offset() > offset) {
                finish();
                lineEnd = 0;
                accept(TrimNotice.of(part.offset() - offset, false));
            }
            acceptLines(part.offset(), part.data().toBytes());
            offset = part.offset() + part.data().length();
            end = part.data().length() == 0 ? offset : Math.min(end, part.size());
        }
    }

    private void acceptLines(long start, byte[] bytes) {
        int from = 0;
        for (int to = 1; to <= bytes.length; to++) {
            if (to == bytes.length || bytes[to - 1] == '\n' || bytes[to - 1] == '\r') {
                lineEnd = start + to;
                accept(Arrays.copyOfRange(bytes, from, to));
                from = to;
            }
        }
    }

    /** Returns the time of the line that is being printed. */
    Optional<LogMarks.Time> time() {
        return files.timeOf(log, lineEnd);
    }

    /** Prints the start of a line whose end has not been written yet. */
    void flush() {
        if (!line.isEmpty()) {
            output.print(this, line.toString(), false);
            line.setLength(0);
        }
    }

    /** Ends the last line. */
    void finish() {
        if (midLine) {
            endLine();
        }
    }

    void accept(byte[] bytes) {
        undecoded = ByteBuffer.allocate(undecoded.remaining() + bytes.length)
                .put(undecoded)
                .put(bytes)
                .flip();
        var text = CharBuffer.allocate(undecoded.remaining());
        decoder.decode(undecoded, text, false);
        text.flip().chars().forEach(next -> accept((char) next));
    }

    /** A carriage return also ends a line, so that progress bars show. */
    private void accept(char next) {
        if (next == '\r' || (next == '\n' && !afterReturn)) {
            endLine();
        } else if (next != '\n') {
            line.append(next);
            midLine = true;
            if (line.length() >= LINE_CHARS_MAX && !Character.isHighSurrogate(next)) {
                endLine();
            }
        }
        afterReturn = next == '\r';
    }

    private void endLine() {
        output.print(this, line.toString(), true);
        line.setLength(0);
        midLine = false;
    }
}
