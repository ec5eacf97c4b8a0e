package io.moorage.protocol;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;

/** A query or header parameter. Its {@code definition} is an OpenAPI parameter object, and must not be changed. */
public record Parameter(ObjectNode definition) {
    public static Parameter text(String name, String description) {
        return of(name, "string", description);
    }

    public static Parameter integer(String name, String description) {
        return of(name, "integer", description);
    }

    public static Parameter number(String name, String description) {
        return of(name, "number", description);
    }

    public static Parameter flag(String name, String description) {
        return of(name, "boolean", description);
    }

    static Parameter of(String name, String type, String description) {
        var definition = JsonNodeFactory.instance.objectNode().put("name", name).put("in", "query");
        if (!description.isEmpty()) {
            definition.put("description", description);
        }
        definition.putObject("schema").put("type", type);
        return new Parameter(definition);
    }

    public Parameter required() {
        return with(copy -> copy.put("required", true));
    }

    /** Moves the parameter to {@code "header"} or {@code "path"}. */
    public Parameter in(String location) {
        return with(copy -> copy.put("in", location));
    }

    public Parameter oneOf(String... values) {
        return with(copy -> List.of(values).forEach(copy.withArray("/schema/enum")::add));
    }

    /** Adds a JSON Schema keyword such as {@code default} or {@code maximum}. */
    public Parameter with(String keyword, Object value) {
        return with(copy -> copy.withObject("/schema").putPOJO(keyword, value));
    }

    private Parameter with(Consumer<ObjectNode> change) {
        var copy = definition.deepCopy();
        change.accept(copy);
        return new Parameter(copy);
    }
}
