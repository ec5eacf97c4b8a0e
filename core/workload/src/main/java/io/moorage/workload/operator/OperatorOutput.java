package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one call of an operator, which can be sent as JSON. It replaces the previous one.
 *
 * @param children all that should exist, in the order of their creation
 * @param allowedStops the tasks whose planned stops may proceed
 * @param actions the progress or the end of requested actions, by name
 * @param state empty to derive it from the children
 * @param askAgainAt the latest time of the next call
 */
@Experimental(since = "0.6")
public record OperatorOutput(
        JsonNode status,
        List<DeclaredChild> children,
        List<Address> addresses,
        List<Request> requests,
        List<TaskId> allowedStops,
        Map<String, Action.Result> actions,
        Optional<Workload.State> state,
        String message,
        List<String> notes,
        Optional<Instant> askAgainAt) {

    /**
     * A child that should exist.
     *
     * @param definition in the format {@code moorage: 1}; that line, the kind, the ID and the owner are added
     * @param revert whether to submit the definition again after something else has changed the child
     * @param takeOver whether to adopt an existing workload, which only a bundled or trusted plugin may do
     */
    public record DeclaredChild(String kind, String id, JsonNode definition, boolean revert, boolean takeOver) {
        String name() {
            return kind + ":" + id;
        }
    }

    /**
     * One port of a service name.
     *
     * @param name empty for the workload's own name, or a label below it
     * @param port the port to which clients connect
     * @param to the instances' hosts and ports
     * @param routes the host names, each with an optional path, whose HTTP requests the proxies send there
     */
    public record Address(String name, int port, List<ServiceAddresses.Address> to, Optional<List<String>> routes) {}

    /**
     * A command in a task, or an action on a child. It runs once while consecutive outputs have it, and again after a failover.
     *
     * @param target a task's ID for a command, or a child's {@code KIND:ID} for an action
     * @param action empty for a command
     * @param arguments an action's arguments, or a command as an array of strings
     * @param everySeconds the time after which it is repeated; 0 for never
     */
    public record Request(String target, String action, JsonNode arguments, long everySeconds) {}
}
