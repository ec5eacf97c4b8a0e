package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reports a master's rejection of a definition with line numbers, and with Marathon's error codes in plain words. */
public final class Rejections {
    private static final Pattern CRON_FIELD = Pattern.compile("Field '(\\w+)'");
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,9}(?:\\.\\d{1,9})?) ?(?:([MG])i?B?)?");

    private Rejections() {}

    /** Returns a successful response, or throws {@link FailedException}. */
    public static Answer check(Answer answer, Definition definition, String what, String remedy) {
        if (!answer.invalid()) {
            return answer.orFail(what, remedy);
        }
        if (definition.isNative()
                && !Json.elements(answer.json().path("details")).isEmpty()) {
            throw FailedException.refused(
                    what,
                    answer.json()
                            .get("details")
                            .valueStream()
                            .map(detail -> located(detail, definition))
                            .collect(Collectors.joining("\n")),
                    remedy);
        }
        var body = answer.json().deepCopy();
        var lines = new TreeSet<Integer>();
        Json.elements(body.path("details")).forEach(detail -> lines.add(rewrite(detail, definition)));
        if (lines.isEmpty()) {
            var field = CRON_FIELD.matcher(answer.reason());
            var schedule = definition.json().path("schedule").asText("");
            var key = field.find() ? field.group(1) : answer.reason().contains("'" + schedule + "'") ? "schedule" : "";
            lines.add(definition
                    .source()
                    .line(Objects.requireNonNullElse(definition.json().findParent(key), definition.json()), key));
        }
        var reason = new Answer(answer.request(), answer.status(), body, answer.text()).reason();
        throw FailedException.refused(
                what,
                "%s See %s."
                        .formatted(
                                reason,
                                lines.stream().map(line -> "line " + line).collect(Collectors.joining(", "))),
                remedy);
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

    /** Rewords a detail in place and returns the line of its path, such as {@code /healthChecks(0)/port}. */
    private static int rewrite(JsonNode detail, Definition definition) {
        var path = detail.path("path").asText();
        JsonNode value = definition.json();
        int line = definition.line();
        for (var step : path.split("[/()\\[\\]]", -1)) {
            if (value.isArray() && step.matches("\\d{1,9}")) {
                value = value.path(Integer.parseInt(step));
            } else if (!step.isEmpty()) {
                line = value.has(step) ? definition.source().line(value, step) : line;
                value = value.path(step);
            }
        }
        if (detail.path("errors") instanceof ArrayNode errors) {
            for (int i = 0; i < errors.size(); i++) {
                errors.set(i, explain(errors.get(i).asText(), path, value));
            }
        }
        return line;
    }

    private static String explain(String error, String path, JsonNode value) {
        return switch (error) {
            case "error.expected.jsnumber" ->
                path.matches("/(mem|disk)")
                        ? "is a number of megabytes" + sizeAdvice(value)
                        : "must be a number without quotes, units or leading zeros";
            case "error.expected.int" -> "must be a whole number";
            case "error.expected.jsstring" -> "must be text: put the value in quotes";
            case "error.expected.jsboolean" -> "must be true or false, without quotes";
            case "error.expected.jsarray" -> "must be a list";
            case "error.expected.jsobject" -> "must be an object with keys and values";
            case "error.path.missing" -> "is required";
            default -> error;
        };
    }

    private static String sizeAdvice(JsonNode value) {
        var size = SIZE.matcher(value.asText());
        if (!size.matches()) {
            return "";
        }
        int factor = "G".equalsIgnoreCase(size.group(2)) ? 1024 : 1;
        return ": write %s without quotes".formatted(Words.number(Double.parseDouble(size.group(1)) * factor));
    }
}
