package io.moorage.plugin.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An agent's process, which an earlier master may have started.
 *
 * @param started its start time in clock ticks, which distinguishes it from a later process with the same pid
 */
record AgentProcess(long pid, String started) {
    private static final Duration STOP_MAX = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** The position of the start time among the fields that follow the name in /proc/PID/stat. */
    private static final int START_FIELD = 19;

    /** Returns the process with this pid, unless it has exited. */
    static Optional<AgentProcess> find(long pid) {
        try {
            var stat = Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
            var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return fields[0].matches("[ZX]")
                    ? Optional.empty()
                    : Optional.of(new AgentProcess(pid, fields[START_FIELD]));
        } catch (IOException exited) {
            return Optional.empty();
        }
    }

    /** Returns the process that a file names, if it still runs. */
    static Optional<AgentProcess> read(Path file) throws IOException {
        try {
            var fields = Files.readString(file).strip().split(" ", -1);
            return fields.length == 2 && fields[0].matches("\\d{1,10}")
                    ? find(Long.parseLong(fields[0])).filter(process -> process.started.equals(fields[1]))
                    : Optional.empty();
        } catch (NoSuchFileException deleted) {
            return Optional.empty();
        }
    }

    void write(Path file) throws IOException {
        Files.writeString(file, pid + " " + started + "\n");
    }

    void stop() throws IOException, InterruptedException {
        if (!signal(ProcessHandle::destroy) && !signal(ProcessHandle::destroyForcibly)) {
            throw new IOException("process %d does not exit".formatted(pid));
        }
    }

    /** Returns whether the process has exited. */
    private boolean signal(Consumer<ProcessHandle> signal) throws InterruptedException {
        ProcessHandle.of(pid).filter(handle -> runs()).ifPresent(signal);
        long deadline = System.nanoTime() + STOP_MAX.toNanos();
        while (runs() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_INTERVAL);
        }
        return !runs();
    }

    private boolean runs() {
        return find(pid).equals(Optional.of(this));
    }
}
