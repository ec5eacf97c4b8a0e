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

    /**
     * Reads both. During an exec, the kernel shows no command line and an empty or partial environment, so this reads until
     * two results agree. Empty for a process that has exited or may not be inspected, for a kernel thread, and on timeout.
     */
    static Optional<Invocation> of(long pid, Duration timeout) {
        var directory = Path.of("/proc/" + pid);
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (true) {
                var first = read(directory);
                if (!first.argv().isEmpty() && first.equals(read(directory))) {
                    return Optional.of(first);
                }
                // Zombies and kernel threads have no executable.
                if (!Files.exists(directory.resolve("exe")) || System.nanoTime() - deadline >= 0) {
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

    private static Invocation read(Path directory) throws IOException {
        return new Invocation(strings(directory.resolve("cmdline")), strings(directory.resolve("environ")));
    }

    static List<String> strings(Path file) throws IOException {
        var text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return text.isEmpty() ? List.of() : List.of(text.split("\0", -1));
    }
}
