package io.moorage.agent.daemon.volumes.guard;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads {@code /proc} and signals processes. A file of a process that has exited reads as empty. */
public final class Proc {
    /** Positions in a {@code stat} file, counted from the end of the program's name. */
    static final int STATE = 0;

    static final int PARENT = 1;
    static final int SESSION = 3;
    static final int START_TIME = 19;

    private static final int COMMAND_SECONDS_MAX = 10;

    private Proc() {}

    /** Returns the time since the host started. Unlike {@link System#nanoTime}, it includes time in suspension. */
    public static Duration uptime() {
        return Duration.ofMillis(Math.round(
                1000 * Double.parseDouble(read(Path.of("/proc/uptime")).split(" ", -1)[0])));
    }

    static String read(long pid, String file) {
        return read(Path.of("/proc/" + pid, file));
    }

    static String read(Path file) {
        try (var in = new FileInputStream(file.toFile())) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException absent) {
            return "";
        }
    }

    /** Writes a control file. Unlike a channel, a stream works in an interrupted thread. */
    static void write(Path file, String text) throws IOException {
        try (var out = new FileOutputStream(file.toFile())) {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    static String stat(long pid, int field) {
        var stat = read(pid, "stat");
        var fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return field < fields.length ? fields[field] : "";
    }

    static List<Long> ids(String directory) {
        return Stream.ofNullable(Path.of(directory).toFile().list())
                .flatMap(Stream::of)
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .toList();
    }

    static void signal(String name, Collection<Long> pids) throws IOException {
        if (!pids.isEmpty()) {
            run(Stream.concat(
                            Stream.of("/bin/sh", "-c", "kill -s \"$0\" \"$@\"", name),
                            pids.stream().map(String::valueOf))
                    .toArray(String[]::new));
        }
    }

    /** Returns whether the command succeeded. An interrupt does not end it, because it may be a thaw. */
    static boolean run(String... command) throws IOException {
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return process.onExit()
                    .thenApply(exited -> exited.exitValue() == 0)
                    .completeOnTimeout(false, COMMAND_SECONDS_MAX, TimeUnit.SECONDS)
                    .join();
        } finally {
            process.destroyForcibly();
        }
    }
}
