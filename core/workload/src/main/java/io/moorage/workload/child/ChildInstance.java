package io.moorage.workload.child;

import io.moorage.api.AgentId;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A task of an operator's child that has not terminated. Only services report an index, addresses and planned stops.
 *
 * @param index the number that stays with an instance's own volumes, from 0
 * @param host the address at which other tasks reach the ports; empty if it is not known
 * @param ports the ports at that address, in the order of the definition
 * @param ready whether it passes its checks, and its owner has not allowed it to stop
 * @param stop present while its scheduler wants to stop it
 */
@Stable(since = "0.6")
public record ChildInstance(
        TaskId task,
        AgentId agent,
        TaskState state,
        Optional<Integer> index,
        String host,
        List<Port> ports,
        boolean ready,
        Optional<Stop> stop) {
    public ChildInstance {
        ports = List.copyOf(ports);
    }

    /** A port of an instance. The name is empty if the definition gives none. */
    public record Port(String name, int number) {}

    /** A planned stop, which happens when the owner allows it, or else at the deadline. */
    public record Stop(Reason reason, Instant deadline, boolean allowed) {}

    /** The cause of a planned stop. */
    public enum Reason {
        /** Its agent is drained, is due for maintenance, or is returned by a pool. */
        DRAIN,
        /** It or its volume moves to another agent. */
        MOVE,
        /** An update or a restart replaces it. */
        UPDATE,
        /** Its workload needs fewer instances. */
        SCALE
    }

    /** Returns the number of the first port, or throws {@link java.util.NoSuchElementException} if there is none. */
    public int port() {
        return ports.getFirst().number();
    }

    /** Returns whether its scheduler waits for the owner's permission to stop it. */
    public boolean awaitsPermission() {
        return stop.filter(planned -> !planned.allowed()).isPresent();
    }
}
