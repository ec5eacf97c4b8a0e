package io.moorage.agent.runtime.process;

import io.moorage.agent.runtime.HandedOver;
import io.moorage.agent.runtime.isolation.ShellEntry;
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

/** The first process of a task that has passed through all command wrappers, and so has all of its restrictions. */
record ConfinedProcess(ProcessHandle handle) {
    private static final Duration START_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration EXEC_POLL = Duration.ofMillis(1);

    /** Finds the process at or below the keeper's child. Waits while only wrappers run. */
    static ConfinedProcess below(long pid) throws IOException {
        var first = ProcessHandle.of(pid);
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (first.filter(ProcessHandle::isAlive).isPresent() && System.nanoTime() - deadline < 0) {
            var found = search(first.orElseThrow());
            if (found.isPresent()) {
                return found.get();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new IOException("the task's command is not running, or the agent may not inspect it");
    }

    private static Optional<ConfinedProcess> search(ProcessHandle from) {
        return Optional.of(new ConfinedProcess(from))
                .filter(ConfinedProcess::pastWrappers)
                .or(() ->
                        from.children().flatMap(child -> search(child).stream()).findFirst());
    }

    /** Wrappers and their children still have the task's variables in the packed form of {@code HandedOver}. */
    boolean pastWrappers() {
        try {
            var argv = strings("cmdline");
            return !argv.isEmpty()
                    && argv.indexOf("enter-cgroup") != 3
                    && strings("environ").stream().noneMatch(entry -> entry.startsWith(HandedOver.CARRIER))
                    && joinedCgroups()
                    && argv.equals(strings("cmdline"))
                    && handle.isAlive();
        } catch (IOException exited) {
            return false;
        }
    }

    private boolean joinedCgroups() throws IOException {
        var script = environment().get(ShellEntry.VARIABLE);
        return script == null
                || ShellEntry.finished(script, Files.readAllLines(directory().resolve("cgroup")));
    }

    /** Returns its initial environment, which includes what isolators added. */
    Map<String, String> environment() throws IOException {
        var environment = new TreeMap<String, String>();
        for (var entry : environmentEntries()) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                environment.put(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return environment;
    }

    /** During an exec, the kernel shows no command line, and an empty or partial environment. */
    private List<String> environmentEntries() throws IOException {
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (handle.isAlive() && System.nanoTime() - deadline < 0) {
            var argv = strings("cmdline");
            var entries = strings("environ");
            if (!argv.isEmpty() && argv.equals(strings("cmdline")) && entries.equals(strings("environ"))) {
                return entries;
            }
            LockSupport.parkNanos(EXEC_POLL.toNanos());
        }
        throw new IOException("the task's command is not running");
    }

    Path directory() {
        return Path.of("/proc/" + handle.pid());
    }

    List<String> strings(String file) throws IOException {
        var text = new String(Files.readAllBytes(directory().resolve(file)), StandardCharsets.UTF_8);
        return text.isEmpty() ? List.of() : List.of(text.split("\0", -1));
    }
}
