package io.moorage.agent.runtime.process;

import io.moorage.agent.runtime.HandedOver;
import io.moorage.agent.runtime.isolation.ExecWrapper;
import io.moorage.agent.runtime.isolation.ShellEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** The first process of a task that has passed through all command wrappers, and so has all of its restrictions. */
record ConfinedProcess(ProcessHandle handle) {
    private static final Duration START_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(20);

    /** Finds the process at or below the keeper's child. Waits while only wrappers run. */
    static ConfinedProcess below(long pid) throws IOException {
        return below(pid, any -> true);
    }

    /**
     * Likewise, but also passes a wrapper that creates namespaces, which may stay outside them as the command's parent.
     *
     * @param argv exactly the words that follow the wrappers, because a task could otherwise make a wrapper count as its command
     */
    static ConfinedProcess inNamespacesBelow(long pid, List<String> argv) throws IOException {
        long own = ExecWrapper.countTools(argv);
        return below(
                pid,
                process -> Invocation.of(process.handle.pid(), POLL)
                        .filter(started -> ExecWrapper.countTools(started.argv()) <= own)
                        .isPresent());
    }

    private static ConfinedProcess below(long pid, Predicate<ConfinedProcess> suits) throws IOException {
        var first = ProcessHandle.of(pid);
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (first.filter(ProcessHandle::isAlive).isPresent() && System.nanoTime() - deadline < 0) {
            var found = search(first.orElseThrow(), process -> process.pastWrappers() && suits.test(process));
            if (found.isPresent()) {
                return found.get();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new IOException("the task's command is not running, or the agent may not inspect it");
    }

    private static Optional<ConfinedProcess> search(ProcessHandle from, Predicate<ConfinedProcess> isCommand) {
        var own = new ConfinedProcess(from);
        if (isCommand.test(own)) {
            return Optional.of(own);
        }
        // The process may have become the command meanwhile. What was found is then only a child of it, which may exit
        // at once.
        return from.children()
                .flatMap(child -> search(child, isCommand).stream())
                .findFirst()
                .map(found -> isCommand.test(own) ? own : found);
    }

    /** Wrappers and their children still have the task's variables in the packed form of {@code HandedOver}. */
    boolean pastWrappers() {
        return Invocation.of(handle.pid(), POLL)
                .filter(started -> started.argv().indexOf("enter-cgroup") != 3
                        && started.entries().stream().noneMatch(entry -> entry.startsWith(HandedOver.CARRIER))
                        && joinedCgroups(started)
                        && handle.isAlive())
                .isPresent();
    }

    private boolean joinedCgroups(Invocation started) {
        var script = started.environment().get(ShellEntry.VARIABLE);
        try {
            return script == null
                    || ShellEntry.finished(
                            script, Files.readAllLines(directory().resolve("cgroup")));
        } catch (IOException exited) {
            return false;
        }
    }

    /** Returns its initial environment, which includes what isolators added. */
    Map<String, String> environment() throws IOException {
        return Invocation.of(handle.pid(), START_MAX)
                .filter(started -> handle.isAlive())
                .orElseThrow(() -> new IOException("the task's command is not running"))
                .environment();
    }

    Path directory() {
        return Path.of("/proc/" + handle.pid());
    }
}
