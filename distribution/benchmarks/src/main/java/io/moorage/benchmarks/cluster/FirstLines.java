package io.moorage.benchmarks.cluster;

import io.moorage.cli.client.FailedException;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A named pipe into which every task writes a line as the first thing it does: when it came is when the task ran, told by the
 * task itself and by nothing of ours.
 */
public final class FirstLines implements AutoCloseable {
    private static final Duration LINE_MAX = Duration.ofSeconds(30);

    private final Path pipe;
    private final RandomAccessFile file;
    private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();

    /**
     * The first line of a task.
     *
     * @param atNanos when it was read, on the clock of {@link System#nanoTime}
     */
    public record Line(int number, long pid, long atNanos) {}

    public FirstLines(Path folder) throws IOException, InterruptedException {
        // A root agent runs tasks as another user, with a /tmp of their own.
        var run = Path.of("/run");
        pipe = (Files.isWritable(run) ? run : folder).resolve("moor-bench-" + UUID.randomUUID());
        if (new ProcessBuilder("mkfifo", "-m", "622", pipe.toString())
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw FailedException.refused(
                    "Cannot create a named pipe.",
                    "'mkfifo %s' failed.".formatted(pipe),
                    "Use a different --data directory.");
        }
        // For writing too, so that neither side ever waits for the other to open it.
        file = new RandomAccessFile(pipe.toFile(), "rw");
        Thread.ofPlatform().daemon().name("first-lines").start(this::read);
    }

    /** A shell command that tells of its own start, and then sleeps for a time that tells one task from another. */
    public String command(int number) {
        return "echo %d $$ > '%s'; exec sleep %s".formatted(number, pipe, nap(number));
    }

    private static String nap(int number) {
        return "86413." + number;
    }

    public Line await(int number) throws InterruptedException {
        long until = System.nanoTime() + LINE_MAX.toNanos();
        while (System.nanoTime() < until) {
            Line line = lines.poll(until - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line != null && line.number() == number) {
                return line;
            }
        }
        throw FailedException.refused(
                "Task %d did not run.".formatted(number),
                "The task produced no output within %d s.".formatted(LINE_MAX.toSeconds()),
                "Check up.log in the data directory (use --data DIR to keep it).");
    }

    /** The process of a task, which is killed only if it still is what was started. */
    public static ProcessHandle process(Line line) {
        return ProcessHandle.of(line.pid())
                .filter(handle -> handle.info()
                        .commandLine()
                        .filter(command -> command.endsWith(nap(line.number())))
                        .isPresent())
                .orElseThrow(() -> FailedException.refused(
                        "The process of task %d exited unexpectedly.".formatted(line.number()),
                        "It was running a moment ago.",
                        "Run the benchmark again."));
    }

    private void read() {
        try (var text = new BufferedReader(
                new InputStreamReader(new FileInputStream(file.getFD()), StandardCharsets.US_ASCII))) {
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                String[] words = line.split(" ", -1);
                lines.add(new Line(Integer.parseInt(words[0]), Long.parseLong(words[1]), System.nanoTime()));
            }
        } catch (IOException closed) {
            // Nobody waits for a line any more.
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
        Files.deleteIfExists(pipe);
    }
}
