package io.moorage.hosting.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The child process of an operator in another language. It prints a declaration, and then one line for each line that it reads. A
 * process that exits or misses the timeout is killed, and the next call starts another. So no call gets the response to an earlier one.
 */
public final class OperatorProcess implements AutoCloseable {
    /** Well below the master's deadline for one event of a scheduler, whose thread waits for the response. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final int LINE_BYTES_MAX = 8 * 1024 * 1024;

    private final List<String> command;
    private final Duration timeout;
    private final String declaration;
    private volatile @Nullable Run run;

    private record Run(Process process, Future<String> firstLine, long startNanos) {}

    /** Starts the program, and waits for its declaration. Its standard error is that of this process. */
    public OperatorProcess(List<String> command, Duration timeout) throws IOException {
        this.command = List.copyOf(command);
        this.timeout = timeout;
        var first = start(this.command);
        try {
            declaration = await(first.firstLine(), first.startNanos() + START_TIMEOUT.toNanos());
        } catch (IOException e) {
            kill(first.process());
            throw e;
        } catch (TimeoutException e) {
            kill(first.process());
            throw new IOException("it printed no declaration within %d s".formatted(START_TIMEOUT.toSeconds()), e);
        }
        run = first;
    }

    public String declaration() {
        return declaration;
    }

    /** Sends a line, and returns the response within the timeout. Calls must not overlap. */
    public String call(String line) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var current = run;
        if (current == null || !current.process().isAlive()) {
            current = start(command);
            run = current;
        }
        var process = current.process();
        boolean sent = false;
        try {
            if (!await(current.firstLine(), deadline).equals(declaration)) {
                throw new IOException("its declaration has changed, so 'moor plugin host' must be restarted");
            }
            sent = true;
            return await(inBackground(() -> exchange(process, line)), deadline);
        } catch (IOException e) {
            close();
            throw e;
        } catch (TimeoutException e) {
            // A slow start continues, so that a later call finds the program ready.
            if (sent || System.nanoTime() - current.startNanos() > START_TIMEOUT.toNanos()) {
                close();
            }
            throw new IOException(
                    sent ? "it did not respond within %d ms".formatted(timeout.toMillis()) : "it is still starting", e);
        }
    }

    /** Kills the current process, from any thread. */
    @Override
    public void close() {
        var current = run;
        run = null;
        if (current != null) {
            kill(current.process());
        }
    }

    private static Run start(List<String> command) throws IOException {
        var process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new Run(process, inBackground(() -> readLine(process)), System.nanoTime());
    }

    /** Unlike {@link Process#destroyForcibly}, a handle does not wait for a thread that is blocked on a pipe. */
    private static void kill(Process process) {
        var descendants = process.descendants().toList();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private static String exchange(Process process, String line) throws IOException, InterruptedException {
        process.getOutputStream().write((line + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
        var response = readLine(process);
        if (process.getInputStream().available() > 0) {
            throw new IOException("it printed more than one line; logs belong on standard error");
        }
        return response;
    }

    private static String readLine(Process process) throws IOException, InterruptedException {
        var line = new ByteArrayOutputStream();
        var output = process.getInputStream();
        for (int next = output.read(); next != '\n'; next = output.read()) {
            if (next < 0) {
                throw new IOException("it exited with code " + process.waitFor());
            }
            if (line.size() == LINE_BYTES_MAX) {
                throw new IOException("it printed a line of more than %d bytes".formatted(LINE_BYTES_MAX));
            }
            line.write(next);
        }
        return line.toString(UTF_8);
    }

    /** Reads and writes of a pipe have no timeout. */
    private static Future<String> inBackground(Callable<String> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("operator-pipe").start(task);
        return task;
    }

    private static String await(Future<String> result, long deadlineNanos) throws IOException, TimeoutException {
        try {
            return result.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the wait for it was interrupted", e);
        }
    }
}
