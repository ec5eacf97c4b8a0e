package io.moorage.agent.runtime.process;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Kills the remaining processes of containers that have no cgroup, found by session, token or ancestry. */
public final class StrayProcesses {
    /** A process can fork between a scan and the kill, so the scan is repeated up to this many times. */
    private static final int PASSES_MAX = 10;

    private StrayProcesses() {}

    /** Sends SIGKILL to every process that has one of these values in that environment variable. */
    public static void kill(String variable, Set<String> values) {
        kill(variable, values, Set.of());
    }

    /**
     * As {@link #kill(String, Set)}, and to every process of these sessions.
     *
     * @param endedLeaders pids of session leaders that have exited; a pid that is in use again names another session
     */
    static void kill(String variable, Set<String> values, Set<Long> endedLeaders) {
        var sessions = endedLeaders.stream()
                .filter(leader -> ProcessHandle.of(leader).isEmpty())
                .collect(Collectors.toSet());
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            var found = ProcessTable.read(variable).find(values, sessions, List.of());
            found.forEach(entry -> entry.handle().destroyForcibly());
            if (found.isEmpty()) {
                return;
            }
        }
    }
}
