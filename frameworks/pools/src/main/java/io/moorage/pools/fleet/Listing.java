package io.moorage.pools.fleet;

import io.moorage.api.machine.Machine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A provider's list of one pool's machines, by ID. It says nothing about events after {@code requestedAt}. */
record Listing(Instant requestedAt, Map<String, Machine> machines) {
    static final Listing NONE = new Listing(Instant.MIN, Map.of());

    static Listing of(Instant requestedAt, List<Machine> machines) {
        var byId = new TreeMap<String, Machine>();
        machines.forEach(machine -> byId.merge(
                machine.id(), machine, (one, other) -> one.state() == Machine.State.TERMINATED ? other : one));
        return new Listing(requestedAt, byId);
    }

    boolean received() {
        return requestedAt.isAfter(Instant.MIN);
    }

    boolean shows(String id, Machine.State state) {
        var machine = machines.get(id);
        return machine != null && machine.state() == state;
    }

    boolean showsAlive(String id) {
        return machines.containsKey(id) && !shows(id, Machine.State.TERMINATED);
    }

    /** Returns a sentence with the provider's reason for ending the machine, if it gave one. */
    Optional<String> reason(String id) {
        return Optional.ofNullable(machines.get(id)).flatMap(Listing::reason);
    }

    static Optional<String> reason(Machine machine) {
        return Optional.of(machine.reason()).filter(text -> !text.isBlank()).map(" The provider reports: "::concat);
    }

    boolean notBefore(Instant time) {
        return !requestedAt.isBefore(time);
    }
}
