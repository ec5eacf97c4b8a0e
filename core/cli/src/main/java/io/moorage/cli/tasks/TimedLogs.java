package io.moorage.cli.tasks;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.tasks.client.RemoteFile;
import io.moorage.endpoints.LogMarks;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/** The logs of one task, with the times of what has been read from them. */
final class TimedLogs {
    /** This much of the known marks is read again, to notice that the agent has rewritten them. */
    private static final int OVERLAP_BYTES = 64;

    private final Function<String, RemoteFile> files;
    private final boolean timed;
    private String text = "";
    private LogMarks marks = LogMarks.NONE;

    /** Unless {@code timed}, it requests no marks and has no times. */
    TimedLogs(Function<String, RemoteFile> files, boolean timed) {
        this.files = files;
        this.timed = timed;
    }

    RemoteFile file(String log) {
        return (offset, length) -> {
            var part = files.apply(log).read(offset, length);
            if (timed && part.data().length() > 0) {
                refresh();
            }
            return part;
        };
    }

    /** Returns the time of the line that ends at an offset. */
    Optional<LogMarks.Time> timeOf(String log, long end) {
        return marks.timeOf(log, end);
    }

    private void refresh() {
        int from = Math.max(0, text.length() - OVERLAP_BYTES);
        var end = readMarks(from);
        if (!end.equals(text.substring(from))) {
            text = end.startsWith(text.substring(from)) ? text.substring(0, from) + end : readMarks(0);
            marks = LogMarks.parse(text);
        }
    }

    private String readMarks(int offset) {
        try {
            return new String(
                    files.apply(LogMarks.FILE)
                            .read(offset, RemoteFile.PART_BYTES)
                            .data()
                            .toBytes(),
                    StandardCharsets.ISO_8859_1);
        } catch (FailedException failed) {
            if (failed.exitCode() == ExitCode.UNREACHABLE) {
                throw failed;
            }
            return "";
        }
    }
}
