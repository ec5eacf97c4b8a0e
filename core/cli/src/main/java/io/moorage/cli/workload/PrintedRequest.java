package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import java.util.List;

/** Writes an application's request for another program to send. */
final class PrintedRequest {
    private PrintedRequest() {}

    /** Returns one line of ASCII, which can be read in pieces. */
    static String text(JsonNode request) {
        var text = new StringBuilder();
        Json.compact(request)
                .chars()
                .forEach(one -> text.append(one <= '~' ? Character.toString(one) : "\\u%04x".formatted(one)));
        return text.toString();
    }

    /** Returns the file of each definition, with the lines of its fields by the paths that rejections name. */
    static JsonNode lines(List<Definition> definitions) {
        var all = Json.object().arrayNode();
        for (var definition : definitions) {
            var lines = all.addObject()
                    .put("file", definition.file())
                    .putObject("lines")
                    .put("", definition.line());
            addLines(definition, definition.json(), "", lines);
        }
        return all;
    }

    private static void addLines(Definition definition, JsonNode value, String path, ObjectNode lines) {
        value.forEachEntry((key, field) -> {
            lines.put(path + "/" + key, definition.source().line(value, key));
            addLines(definition, field, path + "/" + key, lines);
        });
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            addLines(definition, value.get(i), path + "/" + i, lines);
        }
    }
}
