package io.moorage.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Reads and compares JSON trees. */
final class Trees {
    static final ObjectMapper JSON = new ObjectMapper();

    private Trees() {}

    static JsonNode resource(String name) {
        try {
            return JSON.readTree(Path.of("src/test/resources", name).toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the released tree has and the current one lacks. Added fields and the order of arrays are ignored. */
    static List<String> losses(String path, JsonNode released, JsonNode current) {
        if (released.isObject() && current.isObject()) {
            return released.propertyStream()
                    .flatMap(field ->
                            losses(path + "." + field.getKey(), field.getValue(), current.path(field.getKey()))
                                    .stream())
                    .toList();
        }
        if (released.isArray() && current.isArray() && !current.isEmpty()) {
            return released.valueStream()
                    .flatMap(item -> current
                            .valueStream()
                            .map(candidate -> losses(path + "[" + item.path("@").asText() + "]", item, candidate))
                            .min(Comparator.comparingInt(List::size))
                            .orElseThrow()
                            .stream())
                    .toList();
        }
        return released.equals(current)
                ? List.of()
                : List.of(
                        "%s was %s, is now %s".formatted(path, released, current.isMissingNode() ? "absent" : current));
    }
}
