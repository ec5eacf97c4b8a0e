package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.workload.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The limits and rules of an operator's output that need no other scheduler. */
final class OutputRules {
    static final int CHILDREN_MAX = 2_000;

    /** The owners above a child. */
    static final int DEPTH_MAX = 8;

    private static final int DEFINITION_BYTES_MAX = 512 * 1024;

    /** Leaves room in one batch for the records around them. */
    private static final int DEFINITIONS_BYTES_MAX = 1536 * 1024;

    private static final int STATUS_BYTES_MAX = 256 * 1024;
    private static final int REQUESTS_MAX = CHILDREN_MAX + 1_000;
    private static final int RECORD_BYTES_MAX = 900 * 1024;
    private static final int RECORDS_MAX = 200;
    private static final int ADDRESSES_MAX = 2_000;
    private static final Pattern KIND = Pattern.compile("[a-z][a-z0-9-]{0,62}");
    private static final Pattern ID = Pattern.compile("[^/\\p{Cntrl}]+(/[^/\\p{Cntrl}]+){0,31}");
    private static final int ID_LENGTH_MAX = 255;

    private OutputRules() {}

    /** Returns why no part of an output can be used. */
    static Optional<String> problem(OperatorOutput output) {
        if (bytes(output.status()) > STATUS_BYTES_MAX) {
            return Optional.of("its status exceeds %d bytes.".formatted(STATUS_BYTES_MAX));
        }
        if (output.requests().size() > REQUESTS_MAX) {
            return Optional.of("it requests more than %d commands and actions.".formatted(REQUESTS_MAX));
        }
        if (output.addresses().stream()
                        .mapToInt(address -> 1 + address.to().size())
                        .sum()
                > ADDRESSES_MAX) {
            return Optional.of("it publishes more than %d addresses.".formatted(ADDRESSES_MAX));
        }
        return Optional.empty();
    }

    /** Returns why an output's records cannot be stored. Those that it changes must fit into one batch, beside the definition. */
    static Optional<String> problem(Map<String, JsonNode> records, Map<String, JsonNode> stored) {
        var changed = records.entrySet().stream()
                .filter(record -> !record.getValue().equals(stored.get(record.getKey())))
                .mapToInt(record -> bytes(record.getValue()))
                .summaryStatistics();
        boolean fits = records.size() <= RECORDS_MAX
                && changed.getMax() <= RECORD_BYTES_MAX
                && changed.getSum() <= 2L * RECORD_BYTES_MAX
                && records.keySet().stream().allMatch(key -> key.length() <= ID_LENGTH_MAX);
        return fits
                ? Optional.empty()
                : Optional.of("its records exceed the limits of %d bytes each, twice that in one step, and %d in all."
                        .formatted(RECORD_BYTES_MAX, RECORDS_MAX));
    }

    /**
     * Returns why the children are refused.
     *
     * @param owners the names of the workload's owners, followed by its own
     */
    static Optional<String> refusal(List<OperatorOutput.DeclaredChild> children, List<String> owners, Role role) {
        if (children.size() > CHILDREN_MAX) {
            return Optional.of("it declares %d children (limit %d).".formatted(children.size(), CHILDREN_MAX));
        }
        var names = new HashSet<String>();
        long total = 0;
        for (var child : children) {
            int size = bytes(child.definition());
            total += size;
            var cause =
                    names.add(child.name()) ? cause(child, size, owners, role) : Optional.of("It is declared twice.");
            if (cause.isPresent()) {
                return Optional.of(refusal(child.name(), cause.get()));
            }
        }
        return total > DEFINITIONS_BYTES_MAX
                ? Optional.of("the definitions of its children exceed %d bytes.".formatted(DEFINITIONS_BYTES_MAX))
                : Optional.empty();
    }

    static String refusal(String child, String cause) {
        return "child '%.320s' is refused. %s".formatted(child, cause);
    }

    private static Optional<String> cause(
            OperatorOutput.DeclaredChild child, int size, List<String> owners, Role role) {
        if (!KIND.matcher(child.kind()).matches()
                || child.id().length() > ID_LENGTH_MAX
                || !ID.matcher(child.id()).matches()) {
            return Optional.of("Its kind or ID is not valid.");
        }
        if (owners.contains(child.name())) {
            var cycle = owners.subList(owners.indexOf(child.name()), owners.size());
            return Optional.of("It would close a cycle of owners: %s owns %s."
                    .formatted(String.join(" owns ", cycle), child.name()));
        }
        if (owners.size() > DEPTH_MAX) {
            return Optional.of("It would have more than %d owners above it.".formatted(DEPTH_MAX));
        }
        if (!child.definition().isObject() || size > DEFINITION_BYTES_MAX) {
            return Optional.of("Its definition must be an object of at most %d bytes.".formatted(DEFINITION_BYTES_MAX));
        }
        return child.once().isPresent()
                        || child.definition().path("role").asText(role.value()).equals(role.value())
                ? Optional.empty()
                : Optional.of("Its role must be its owner's, '%s'.".formatted(role.value()));
    }

    private static int bytes(JsonNode json) {
        return JsonText.print(json).getBytes(StandardCharsets.UTF_8).length;
    }
}
