package io.moorage.workload.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Optimistic locking for definitions. A revision is a hash of the content, so it survives a failover. */
@Internal
public final class Revision {
    private Revision() {}

    public static String of(JsonNode definition) {
        return UUID.nameUUIDFromBytes(canonical(definition).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns an object with the fields {@code revision} and {@code definition}. */
    public static ObjectNode describe(JsonNode definition) {
        return JsonText.object().put("revision", of(definition)).set("definition", definition);
    }

    /**
     * Returns status 412 unless the query parameter {@code revision} matches the stored definition. A request without
     * that parameter expects that nothing is stored.
     */
    public static Optional<Response> conflict(Call call, String id, Optional<? extends JsonNode> stored) {
        var expected = call.parameter("revision");
        if (expected.equals(stored.map(Revision::of))) {
            return Optional.empty();
        }
        var message = expected.isEmpty()
                ? "Cannot create '%s': it already exists. Choose another name.".formatted(id)
                : "Cannot update '%s': it was %s after you opened it."
                        .formatted(id, stored.isEmpty() ? "removed" : "changed");
        return Optional.of(Answer.message(412, message));
    }

    /** Sorts the fields, because the order of a hash map differs between processes. */
    private static String canonical(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .map(field -> TextNode.valueOf(field.getKey()) + ":" + canonical(field.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return node.isArray()
                ? node.valueStream().map(Revision::canonical).collect(Collectors.joining(",", "[", "]"))
                : node.toString();
    }
}
