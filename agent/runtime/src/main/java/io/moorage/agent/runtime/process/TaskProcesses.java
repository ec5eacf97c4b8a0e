package io.moorage.agent.runtime.process;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tracks the processes of a stopping task without cgroups. A process stays tracked after its parent has exited. */
final class TaskProcesses {
    private final String token;
    private final long session;
    private final Optional<ProcessHandle> leader;
    private List<ProcessHandle> known;

    /**
     * Starts tracking.
     *
     * @param session the pid of the task's first process; 0 if unknown
     * @param leaderRunning whether that pid still belongs to the first process
     */
    TaskProcesses(String token, long session, boolean leaderRunning) {
        this.token = token;
        this.session = session;
        leader = leaderRunning && session > 1 ? ProcessHandle.of(session) : Optional.empty();
        known = leader.stream().toList();
    }

    /** Returns the task's processes in the snapshot, and remembers them. */
    List<ProcessTable.Entry> update(ProcessTable table) {
        var holder = ProcessHandle.of(session);
        boolean reused = holder.isPresent() && !holder.equals(leader);
        var found = table.find(Set.of(token), reused ? Set.of() : Set.of(session), known);
        known = found.stream().map(ProcessTable.Entry::handle).toList();
        return found;
    }

    /** Sends SIGKILL to the processes of the last update. */
    void kill() {
        known.forEach(ProcessHandle::destroyForcibly);
    }
}
