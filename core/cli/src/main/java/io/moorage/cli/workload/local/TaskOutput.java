package io.moorage.cli.workload.local;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.tasks.client.RemoteFile;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.endpoints.TrimNotice;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Copies the new output of one task of a job, through all its attempts, to this process's streams. */
final class TaskOutput {
    /** A longer line is split, so that a progress bar without line breaks still shows. */
    private static final int LINE_BYTES_MAX = 4_096;

    private final List<Log> logs;
    private final byte[] prefix;
    private final Consumer<Sandbox> restarts;
    private Optional<Sandbox> current = Optional.empty();
    private String replaced = "";

    /**
     * Without a prefix, bytes pass unchanged and at once. With one, whole lines do.
     *
     * @param restarts receives each attempt that another one replaces, after its last output
     */
    TaskOutput(PrintStream out, PrintStream err, String prefix, Consumer<Sandbox> restarts) {
        this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
        this.restarts = restarts;
        logs = List.of(new Log("stdout", out), new Log("stderr", err));
    }

    /**
     * Returns false if there is no attempt that can be read now.
     *
     * @param waits whether the attempt has ended, and the task waits for its next one
     */
    boolean copy(Sandbox sandbox, boolean waits) {
        current.filter(earlier -> !earlier.taskId().equals(sandbox.taskId())).ifPresent(earlier -> {
            endAttempt(earlier);
            logs.forEach(log -> log.offset = 0);
        });
        current = Optional.of(sandbox);
        if (waits && !replaced.equals(sandbox.taskId())) {
            endAttempt(sandbox);
        }
        return !waits && read(sandbox);
    }

    private void endAttempt(Sandbox attempt) {
        var unused = read(attempt); // Its last lines tell why it failed.
        finish();
        if (!replaced.equals(attempt.taskId())) {
            replaced = attempt.taskId();
            restarts.accept(attempt);
        }
    }

    /** Prints unfinished lines. */
    void finish() {
        logs.stream().filter(log -> log.line.size() > 0).forEach(Log::printLine);
    }

    private boolean read(Sandbox sandbox) {
        try {
            logs.forEach(log -> log.copy(sandbox));
            return true;
        } catch (FailedException unavailable) {
            return false;
        }
    }

    private final class Log {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final String file;
        private final PrintStream out;
        private long offset;
        private byte previous;

        Log(String file, PrintStream out) {
            this.file = file;
            this.out = out;
        }

        void copy(Sandbox sandbox) {
            for (long end = Long.MAX_VALUE; offset < end; ) {
                var part = sandbox.file(file).read(offset, RemoteFile.PART_BYTES);
                write(TrimNotice.of(part.offset() - offset, offset > 0));
                write(part.data().toBytes());
                out.flush();
                offset = part.offset() + part.data().length();
                end = part.data().length() == 0 ? offset : Math.min(end, part.size());
            }
        }

        private void write(byte[] bytes) {
            if (prefix.length == 0) {
                out.writeBytes(bytes);
                return;
            }
            for (byte one : bytes) {
                // A progress bar starts each update with a carriage return.
                if (one != '\n' && previous == '\r' && line.size() > 1) {
                    printLine();
                }
                previous = one;
                if (one != '\n') {
                    line.write(one);
                }
                if (one == '\n' || line.size() == LINE_BYTES_MAX) {
                    printLine();
                }
            }
        }

        private void printLine() {
            line.write('\n');
            out.writeBytes(prefix);
            out.writeBytes(line.toByteArray());
            line.reset();
        }
    }
}
