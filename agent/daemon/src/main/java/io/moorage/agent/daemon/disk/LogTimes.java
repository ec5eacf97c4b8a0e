package io.moorage.agent.daemon.disk;

import io.moorage.agent.engine.SandboxLayout;
import io.moorage.endpoints.LogMarks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Records the {@link LogMarks} of running tasks, in files beside their sandboxes. Thread-safe. */
public final class LogTimes {
    private static final String SUFFIX = ".times";

    /** An agent with more tasks pauses longer, so that recording takes about 1 % of a CPU. */
    private static final int TASKS_PER_SECOND_MAX = 500;

    /** After the agent's start, Docker's output from the downtime is expected to begin arriving within this time. */
    private static final long RECOVERY_MILLIS = 30_000;

    /** Once it has begun, it is expected to be complete within this time. */
    private static final long CATCH_UP_MILLIS = 3_000;

    private final InstantSource clock;
    private final Map<Path, Recorder> recorders = new ConcurrentHashMap<>();

    public LogTimes(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the file of a sandbox. That of a group's member is beside the group's sandbox, where no task can write. */
    public static Path file(Path sandbox) {
        var parent = sandbox.resolveSibling("");
        return parent.endsWith(SandboxLayout.NESTED)
                ? parent.resolveSibling("")
                        .resolveSibling(parent.resolveSibling("").getFileName() + "." + sandbox.getFileName() + SUFFIX)
                : sandbox.resolveSibling(sandbox.getFileName() + SUFFIX);
    }

    /** Deletes the files of a sandbox and of its members. */
    public static void delete(Path sandbox) throws IOException {
        Files.deleteIfExists(file(sandbox));
        var prefix = sandbox.getFileName() + ".";
        try (var siblings = Files.newDirectoryStream(sandbox.resolveSibling(""), "*" + SUFFIX)) {
            for (var sibling : siblings) {
                if (String.valueOf(sibling.getFileName()).startsWith(prefix)) {
                    Files.deleteIfExists(sibling);
                }
            }
        } catch (NoSuchFileException removed) {
            // The group's sandbox was removed with its members.
        }
    }

    /** Registers a sandbox before its launch, so that even the shortest task has times. */
    public void launching(String sandbox) {
        recorders.computeIfAbsent(Path.of(sandbox), path -> new Recorder(path, false));
    }

    /** Registers a sandbox whose task was running before the agent started. */
    public void recovered(String sandbox) {
        recorders.computeIfAbsent(Path.of(sandbox), path -> new Recorder(path, true));
    }

    /** Adds a mark now if the logs have changed, so that a reader finds a time for everything that it has read. */
    public void update(Path sandbox) {
        Optional.ofNullable(recorders.get(sandbox)).ifPresent(Recorder::sample);
    }

    /** Adds a mark for each sandbox whose logs have changed, and returns the pause until the next call. One thread calls it. */
    public Duration record(List<String> running) {
        for (var sandbox : running) {
            recorders.computeIfAbsent(Path.of(sandbox), path -> new Recorder(path, false)).absentRounds = 0;
        }
        recorders.values().forEach(Recorder::sample);
        // A task that has ended stays for its last output, and one that was just launched may not be listed yet.
        recorders.values().removeIf(recorder -> recorder.absentRounds++ > 1);
        return Duration.ofSeconds(1L + running.size() / TASKS_PER_SECOND_MAX);
    }

    private final class Recorder {
        private final Path sandbox;
        private final boolean recovered;
        private Optional<LogMarks.Mark> last = Optional.empty();

        /** Output without a mark was written after this time; 0 if unknown. */
        private long fromMillis = clock.millis();

        private long recoveryEndMillis;
        private int absentRounds;

        Recorder(Path sandbox, boolean recovered) {
            this.sandbox = sandbox;
            this.recovered = recovered;
            recoveryEndMillis = recovered ? fromMillis + RECOVERY_MILLIS : 0;
        }

        synchronized void sample() {
            if (last.isEmpty()) {
                last = Optional.of(lastMark(file(sandbox)));
                fromMillis = recovered ? last.orElseThrow().millis() : fromMillis;
            }
            var before = last.orElseThrow();
            long start = clock.millis();
            long stdout = size(sandbox.resolve("stdout"), before.stdout());
            long stderr = size(sandbox.resolve("stderr"), before.stderr());
            // Read after the sizes, so that no mark includes output from after its time.
            long now = clock.millis();
            if (stdout != before.stdout() || stderr != before.stderr()) {
                var mark = new LogMarks.Mark(now, stdout, stderr, fromMillis == 0 ? -1 : now - fromMillis);
                var first = before.equals(LogMarks.Mark.START) ? new LogMarks.Mark(fromMillis, 0, 0).line() : "";
                if (!append(file(sandbox), first + mark.line())) {
                    return;
                }
                last = Optional.of(mark);
                recoveryEndMillis = Math.min(recoveryEndMillis, now + CATCH_UP_MILLIS);
            }
            if (now >= recoveryEndMillis || now < fromMillis) {
                recoveryEndMillis = 0;
                fromMillis = start;
            }
        }
    }

    private static LogMarks.Mark lastMark(Path file) {
        try {
            var marks = read(file).marks();
            return marks.isEmpty() ? LogMarks.Mark.START : marks.getLast();
        } catch (IOException missing) {
            return LogMarks.Mark.START;
        }
    }

    private static LogMarks read(Path file) throws IOException {
        return LogMarks.parse(Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    /** A missing log keeps its size, so that the deletion of a sandbox adds no mark. */
    private static long size(Path log, long before) {
        try {
            return Files.readAttributes(log, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .size();
        } catch (IOException missing) {
            return before;
        }
    }

    /** Returns false if the disk is full, which is reported elsewhere. */
    private static boolean append(Path file, String lines) {
        try {
            if (file.toFile().length() > LogMarks.BYTES_MAX) {
                var thinned = file.resolveSibling(file.getFileName() + SUFFIX);
                Files.writeString(thinned, read(file).thinned());
                Files.move(thinned, file, StandardCopyOption.ATOMIC_MOVE);
            }
            Files.writeString(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
