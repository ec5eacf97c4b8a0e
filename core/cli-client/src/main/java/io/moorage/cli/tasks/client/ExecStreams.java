package io.moorage.cli.tasks.client;

import io.moorage.api.TerminalSize;
import io.moorage.cli.client.FailedException;
import io.moorage.link.ExecFrame;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Connects local streams to an exec session. */
public final class ExecStreams {
    /** What a shell reports for a command that SIGPIPE killed. */
    private static final int BROKEN_PIPE = 141;

    /** Java has no supported way to receive SIGWINCH. */
    private static final Duration SIZE_POLL = Duration.ofMillis(300);

    private final Semaphore window = new Semaphore(ExecFrame.WINDOW);
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().daemon().name("exec-input").factory());
    private final ExecSocket socket;
    private final Optional<InputStream> input;
    private final Optional<LocalTerminal> terminal;
    private Optional<TerminalSize> size = Optional.empty();

    /** Without {@code input}, the command's standard input stays open. */
    public ExecStreams(ExecSocket socket, Optional<InputStream> input, Optional<LocalTerminal> terminal) {
        this.socket = socket;
        this.input = input;
        this.terminal = terminal;
    }

    /** Copies until the command exits, and returns its exit code. */
    public int run(PrintStream out, PrintStream err) throws InterruptedException {
        try {
            while (true) {
                var frame = socket.receive();
                switch (frame.type()) {
                    case STARTED -> startSending();
                    case STDOUT, STDERR -> {
                        var stream = frame.type() == ExecFrame.Type.STDOUT ? out : err;
                        stream.writeBytes(frame.payload().toBytes());
                        if (stream.checkError()) {
                            return BROKEN_PIPE;
                        }
                        socket.send(ExecFrame.of(ExecFrame.Type.ACK));
                    }
                    case ACK -> window.release();
                    case EXIT -> {
                        return Byte.toUnsignedInt(frame.payload().toBytes()[0]);
                    }
                    case ERROR ->
                        throw FailedException.refused(
                                "The exec session failed.",
                                frame.payload().toUtf8(),
                                "Check the task with 'moor ps --tasks'.");
                    case HEARTBEAT, STDIN, RESIZE -> {}
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void startSending() {
        input.ifPresent(in -> threads.execute(() -> copyInput(in)));
        repeat(ExecFrame.HEARTBEAT_INTERVAL, () -> socket.send(ExecFrame.of(ExecFrame.Type.HEARTBEAT)));
        terminal.ifPresent(local -> repeat(SIZE_POLL, () -> {
            var now = local.size();
            if (!now.equals(size)) {
                size = now;
                now.map(ExecFrame::resize).ifPresent(socket::send);
            }
        }));
    }

    private void repeat(Duration interval, Runnable action) {
        var unused = threads.scheduleWithFixedDelay(action, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void copyInput(InputStream in) {
        var buffer = new byte[ExecFrame.PAYLOAD_BYTES_MAX];
        try {
            int count;
            do {
                window.acquire();
                count = Math.max(0, in.read(buffer));
                socket.send(ExecFrame.of(ExecFrame.Type.STDIN, Arrays.copyOf(buffer, count)));
            } while (count > 0);
        } catch (IOException e) {
            socket.fail("Cannot read standard input: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
