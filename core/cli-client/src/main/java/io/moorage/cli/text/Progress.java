package io.moorage.cli.text;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Reports a long transfer on standard error: in one line that a terminal redraws, or else in a line every ten seconds. Thread-safe. */
public final class Progress implements AutoCloseable {
    private static final long FIRST_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long REDRAW_NANOS = Duration.ofMillis(250).toNanos();
    private static final long LINE_NANOS = Duration.ofSeconds(10).toNanos();
    private static final double MEBIBYTE = 1 << 20;

    private final PrintStream err;
    private final String action;
    private final long total;
    private final LongSupplier nanos;
    private final BooleanSupplier isTerminal;
    private final long startNanos;
    private Optional<Boolean> redraws = Optional.empty();
    private long dueNanos = FIRST_NANOS;
    private long done;
    private int drawn;

    /** Takes a word such as "Uploading", and the bytes that are expected. */
    public Progress(PrintStream err, String action, long total) {
        this(err, action, total, System::nanoTime, TerminalText::showsErrors);
    }

    Progress(PrintStream err, String action, long total, LongSupplier nanos, BooleanSupplier isTerminal) {
        this.err = err;
        this.action = action;
        this.total = total;
        this.nanos = nanos;
        this.isTerminal = isTerminal;
        startNanos = nanos.getAsLong();
    }

    public synchronized void add(long bytes) {
        done += bytes;
        long elapsed = nanos.getAsLong() - startNanos;
        if (elapsed < dueNanos || done >= total) {
            return;
        }
        if (redraws.isEmpty()) {
            redraws = Optional.of(isTerminal.getAsBoolean());
        }
        var line = String.format(
                Locale.ROOT,
                "%s: %.0f of %.0f MiB (%d%%), %.1f MiB/s",
                action,
                done / MEBIBYTE,
                total / MEBIBYTE,
                done * 100 / total,
                done / MEBIBYTE / (elapsed / 1e9));
        if (redraws.get()) {
            draw(line);
        } else if (elapsed >= LINE_NANOS) {
            err.println(line);
        }
        dueNanos = redraws.get() ? elapsed + REDRAW_NANOS : (elapsed / LINE_NANOS + 1) * LINE_NANOS;
    }

    /** Leaves the cursor at the start, so that other messages replace the line. */
    private void draw(String line) {
        err.print(line + " ".repeat(Math.max(0, drawn - line.length())) + "\r");
        err.flush();
        drawn = line.length();
    }

    /** Returns a stream that reports what is read from it, and that closes this object. */
    public InputStream counting(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int count = super.read(target, offset, length);
                add(Math.max(0, count));
                return count;
            }

            @Override
            public void close() throws IOException {
                Progress.this.close();
                super.close();
            }
        };
    }

    @Override
    public synchronized void close() {
        if (drawn > 0) {
            draw("");
        }
    }
}
