package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reports a master's rejection of a definition with line numbers. */
public final class Rejections {
    private static final Pattern FIELD = Pattern.compile("Field '(\\w+)'");

    private Rejections() {}

    /** Returns a successful response, or throws {@link FailedException}. */
    public static Answer check(Answer answer, Definition definition, String what, String remedy) {
        if (answer.invalid()) {
            throw FailedException.refused(what, definition.notation().rejection(answer, definition), remedy);
        }
        return answer.orFail(what, remedy);
    }

    static String located(Answer answer, Definition definition) {
        var details = Json.elements(answer.json().path("details"));
        return details.isEmpty()
                ? "%s See line %d.".formatted(answer.reason(), lineOf(answer, definition))
                : details.stream().map(detail -> located(detail, definition)).collect(Collectors.joining("\n"));
    }

    /** Returns the line of the field that a rejection without details names, or else the first line. */
    public static int lineOf(Answer answer, Definition definition) {
        var field = FIELD.matcher(answer.reason());
        var schedule = definition.json().path("schedule").asText("");
        var key = field.find() ? field.group(1) : (answer.reason().contains("'" + schedule + "'") ? "schedule" : "");
        return definition
                .source()
                .line(Objects.requireNonNullElse(definition.json().findParent(key), definition.json()), key);
    }

    /** Returns an error of the format {@code moorage: 1} with its file and line. A key in the path can contain slashes. */
    private static String located(JsonNode detail, Definition definition) {
        var path = detail.path("path").asText();
        var names = new ArrayList<String>();
        JsonNode value = definition.json();
        int line = definition.line();
        while (path.length() > 1) {
            var rest = path.substring(1) + "/";
            var key = value.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(name -> rest.startsWith(name + "/"))
                    .max(Comparator.comparingInt(String::length))
                    .orElse(rest.substring(0, rest.indexOf('/')));
            line = value.has(key) ? definition.source().line(value, key) : line;
            value = value.isArray() && key.matches("\\d{1,9}") ? value.path(Integer.parseInt(key)) : value.path(key);
            names.add(key);
            path = path.substring(key.length() + 1);
        }
        return "%s, line %d: %s%s"
                .formatted(
                        definition.file(),
                        line,
                        names.isEmpty() ? "" : "'" + String.join(".", names) + "': ",
                        String.join(" ", Json.texts(detail.path("errors"))));
    }
}
