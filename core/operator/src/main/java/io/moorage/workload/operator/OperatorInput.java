package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments of one call of an operator, which can be sent as JSON.
 *
 * @param definition complete, with all defaults
 * @param status empty in the first call
 * @param children in the order of their declaration, followed by those that are being removed
 * @param results of those requests in the last output that have one
 * @param actions the arguments of each action that a user has requested, until an output ends it
 * @param refusal why the children of an earlier output were refused, while that is the case
 * @param submission the request that stored the definition
 * @param trial whether the call only checks a submission
 * @param records those that earlier outputs have stored, by key
 */
@Experimental(since = "0.6")
public record OperatorInput(
        String id,
        Role role,
        Instant now,
        JsonNode definition,
        Optional<JsonNode> status,
        List<Child> children,
        List<Result> results,
        Map<String, JsonNode> actions,
        Optional<String> refusal,
        Submission submission,
        boolean trial,
        Map<String, JsonNode> records) {
    public OperatorInput {
        status = status.filter(json -> !json.isNull());
    }

    /** A request with its latest outcome. */
    public record Result(OperatorOutput.Request request, Outcome outcome) {}

    /**
     * An accepted request to create or change a workload.
     *
     * @param number counts the workload's submissions from 1
     */
    public record Submission(long number, Optional<String> author, Instant at) {}
}
