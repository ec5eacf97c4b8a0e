package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of one call of an operator, which can be sent as JSON. It replaces the previous one.
 *
 * @param children all that should exist, in the order of their creation
 * @param allowedStops the tasks whose planned stops may proceed
 * @param actions the progress or the end of requested actions, by name
 * @param state empty to derive it from the children
 * @param askAgainAt the latest time of the next call
 * @param records all that the workload stores beside its status; empty to keep them as they are
 * @param verdict on the submission that a trial checks
 * @param remove true to remove the workload with its children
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
        Optional<Instant> askAgainAt,
        Optional<Map<String, JsonNode>> records,
        Optional<Verdict> verdict,
        Optional<Boolean> remove) {

    /**
     * The result of a trial.
     *
     * @param needed whether to store the submission even if its definition is unchanged
     * @param response fields to add to the response
     */
    public record Verdict(boolean needed, JsonNode response) {}

    /**
     * The terms of a child that is submitted only once for each token.
     *
     * @param parameters the query of that request
     */
    public record Once(String token, Map<String, List<String>> parameters) {}

    /**
     * A child that should exist.
     *
     * @param kind for a job or workflow, {@code batch} or, with a schedule, {@code cron}; the definition then has its own {@code kind}
     * @param definition in the format {@code moorage: 1}; that line, the kind, the ID and the owner are added
     * @param revert whether to submit the definition again after something else has changed the child
     * @param takeOver whether to adopt an existing workload, which only a bundled or trusted plugin may do
     */
    public record DeclaredChild(
            String kind, String id, JsonNode definition, boolean revert, boolean takeOver, Optional<Once> once) {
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
     * A command in a task, an action on a child, the dry run of a child, or a request to the native API. It runs once while consecutive outputs have it, and again after a failover.
     *
     * @param target a task's ID for a command, a path for the API, or else a child's {@code KIND:ID}
     * @param action empty for a command, {@link #CHECK} for a dry run, or the API's method
     * @param arguments an action's arguments, a command as an array of strings, or else the request's {@code query} and {@code body}
     * @param everySeconds the time after which it is repeated; 0 for never
     */
    public record Request(String target, String action, JsonNode arguments, long everySeconds) {
        /** The action of a dry run. */
        public static final String CHECK = "?";

        static Request withQuery(
                String target, String action, Map<String, List<String>> query, JsonNode body, long everySeconds) {
            var arguments = JsonText.object();
            var names = arguments.putObject("query");
            query.forEach((name, values) -> values.forEach(names.putArray(name)::add));
            return new Request(target, action, arguments.set("body", body), everySeconds);
        }

        Map<String, List<String>> query() {
            var query = new TreeMap<String, List<String>>();
            arguments
                    .path("query")
                    .forEachEntry((name, values) -> query.put(
                            name, values.valueStream().map(JsonNode::asText).toList()));
            return query;
        }

        boolean isCheck() {
            return action.equals(CHECK);
        }

        boolean isForApi() {
            return target.startsWith("/");
        }
    }
}
