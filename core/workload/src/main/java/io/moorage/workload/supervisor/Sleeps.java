package io.moorage.workload.supervisor;

import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The workloads that sleep because they were idle. After a failover, they stay asleep, and the others' idle times start again. */
final class Sleeps {
    /** How long and how many requests and connections wait for a workload that wakes. */
    static final ConnectionQueue QUEUE = new ConnectionQueue(300, 1_000);

    private final StateTable<Asleep> asleep;
    private final Alarms<String> idleAt = new Alarms<>();
    private final Set<String> watched = new HashSet<>();

    /** The stored record of a sleeping workload. */
    record Asleep(String workload) {}

    Sleeps(StateStore store) {
        asleep = store.table("moorage.asleep", Asleep.class);
    }

    boolean has(String id) {
        return asleep.get(id).isPresent();
    }

    /** Starts a workload's idle time, unless it runs already or the workload sleeps. */
    void watch(String id, Instant until) {
        if (!has(id) && !watched.contains(id)) {
            stayAwake(id, until);
        }
    }

    /** Starts a workload's idle time again, and returns whether that has woken it. */
    boolean stayAwake(String id, Instant until) {
        boolean woken = has(id);
        asleep.remove(id);
        watched.add(id);
        idleAt.set(id, Optional.of(until));
        return woken;
    }

    void begin(String id) {
        forget(id);
        asleep.put(id, new Asleep(id));
    }

    /** Wakes a workload, and ends its idle time. */
    void forget(String id) {
        asleep.remove(id);
        watched.remove(id);
        idleAt.set(id, Optional.empty());
    }

    /** Returns a workload whose idle time has passed. It stays due until another method is called for it. */
    Optional<String> due(Instant now) {
        return idleAt.due(now);
    }

    Instant wakeAt() {
        return idleAt.first().orElse(Instant.MAX);
    }
}
