package io.moorage.workload.supervisor;

import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;

/** The paused workloads, for which no task is started or stopped. */
final class Pauses {
    private final StateTable<Pause> table;

    /** A stored pause, and whether a restart waits for its end. */
    record Pause(boolean restartDue) {}

    Pauses(StateStore store) {
        table = store.table("moorage.pauses", Pause.class);
    }

    boolean has(String id) {
        return table.get(id).isPresent();
    }

    void begin(String id) {
        table.put(id, new Pause(false));
    }

    void deferRestart(String id) {
        table.put(id, new Pause(true));
    }

    /** Ends a pause, and returns whether a restart was deferred. */
    boolean end(String id) {
        boolean restartDue = table.get(id).filter(Pause::restartDue).isPresent();
        table.remove(id);
        return restartDue;
    }
}
