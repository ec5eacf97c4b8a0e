package io.moorage.cli.tasks;

import io.moorage.cli.tasks.client.RemoteFile;
import io.moorage.endpoints.LogMarks;
import io.moorage.endpoints.TrimNotice;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Reads the two logs of a task in the order of their {@link LogMarks}. Between two marks, stdout comes first. */
final class MergedLogs {
    /** Receives a line and the offset after it, which is 0 for a notice. */
    interface Lines {
        void accept(String log, String line, long end);
    }

    private final Lines lines;
    private final Log stdout;
    private final Log stderr;

    MergedLogs(Function<String, RemoteFile> files, ToLongFunction<String> start, Lines lines) {
        this.lines = lines;
        stdout = new Log("stdout", files.apply("stdout"), start.applyAsLong("stdout"));
        stderr = new Log("stderr", files.apply("stderr"), start.applyAsLong("stderr"));
    }

    /** Reads both logs to their current ends. */
    void read(LogMarks marks) {
        for (var mark : marks.marks()) {
            stdout.readTo(mark.stdout());
            stderr.readTo(mark.stderr());
        }
        stdout.readTo(Long.MAX_VALUE);
        stderr.readTo(Long.MAX_VALUE);
    }

    /** Returns what has been read of a log after its last line break, and the offset that follows. */
    Rest rest(String log) {
        var one = log.equals("stdout") ? stdout : stderr;
        return new Rest(one.line.toString(StandardCharsets.UTF_8), one.offset);
    }

    record Rest(String text, long offset) {}

    private final class Log {
        private final String name;
        private final RemoteFile file;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private byte[] part = new byte[0];
        private int used;
        private long offset;
        private long size = Long.MAX_VALUE;

        Log(String name, RemoteFile file, long offset) {
            this.name = name;
            this.file = file;
            this.offset = offset;
        }

        void readTo(long end) {
            while (offset < Math.min(end, size)) {
                if (used == part.length) {
                    fetch();
                } else {
                    offset++;
                    accept(part[used++], offset);
                }
            }
        }

        private void fetch() {
            var next = file.read(offset, RemoteFile.PART_BYTES);
            for (byte notice : TrimNotice.of(next.offset() - offset, line.size() > 0)) {
                accept(notice, 0);
            }
            part = next.data().toBytes();
            used = 0;
            offset = next.offset();
            size = part.length == 0 ? offset : Math.min(size, next.size());
        }

        private void accept(byte next, long end) {
            if (next == '\n') {
                lines.accept(name, line.toString(StandardCharsets.UTF_8).replaceFirst("\r$", ""), end);
                line.reset();
            } else {
                line.write(next);
            }
        }
    }
}
