package io.moorage.agent.runtime.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** The arguments and the initial environment of a process, as {@code /proc} shows them. */
record Invocation(List<String> argv, List<String> entries) {
    private static final Duration POLL = Duration.ofMillis(1);
    /** Field 26 of {@code stat} in proc(5), counted from the end of the name, which may contain spaces. */
    private static final int START_CODE = 23;

    /** Field 10, counted likewise. */
    private static final int MINOR_FAULTS = 7;

    /**
     * Reads both. During an exec, either can be empty or partial, so this reads until two results agree. Empty for a
     * process that has exited or may not be inspected, for a kernel thread, for a process without arguments, and on timeout.
     */
    static Optional<Invocation> of(long pid, Duration timeout) {
        return of(Path.of("/proc/" + pid), timeout);
    }

    static Optional<Invocation> of(Path directory, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (true) {
                var first = read(directory);
                if (!first.argv().isEmpty()
                        && faultsAfterExec(directory).isPresent()
                        && first.equals(read(directory))) {
                    return Optional.of(first);
                }
                // Zombies and kernel threads have no executable.
                if (!Files.exists(directory.resolve("exe"))
                        || (first.argv().isEmpty() && hasNoArguments(directory))
                        || System.nanoTime() - deadline >= 0) {
                    return Optional.empty();
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        } catch (IOException exitedOrForeign) {
            return Optional.empty();
        }
    }

    Map<String, String> environment() {
        var environment = new TreeMap<String, String>();
        for (var entry : entries) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                environment.put(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return environment;
    }

    /** Some processes unmap their arguments, such as those of User-mode Linux. An exec between the two readings would cause page faults. */
    private static boolean hasNoArguments(Path directory) throws IOException {
        var before = faultsAfterExec(directory);
        return before.isPresent()
                && strings(directory.resolve("cmdline")).isEmpty()
                && before.equals(faultsAfterExec(directory));
    }

    /**
     * Returns the number of page faults, or empty during an exec. That sets {@code startcode} after the environment, which tells an
     * unfinished environment from an empty one.
     */
    private static Optional<String> faultsAfterExec(Path directory) throws IOException {
        var stat = Files.readString(directory.resolve("stat"), StandardCharsets.ISO_8859_1);
        var fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return fields.length > START_CODE && !fields[START_CODE].equals("0")
                ? Optional.of(fields[MINOR_FAULTS])
                : Optional.empty();
    }

    private static Invocation read(Path directory) throws IOException {
        return new Invocation(strings(directory.resolve("cmdline")), strings(directory.resolve("environ")));
    }

    static List<String> strings(Path file) throws IOException {
        var text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return text.isEmpty() ? List.of() : List.of(text.split("\0", -1));
    }
}
