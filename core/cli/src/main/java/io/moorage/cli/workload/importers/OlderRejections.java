package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Words the rejection of a definition in an older syntax, with Marathon's error codes in plain words. */
final class OlderRejections {
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,9}(?:\\.\\d{1,9})?) ?(?:([MG])i?B?)?");

    private OlderRejections() {}

    static String of(Answer answer, Definition definition) {
        var body = answer.json().deepCopy();
        var lines = new TreeSet<Integer>();
        Json.elements(body.path("details")).forEach(detail -> lines.add(rewrite(detail, definition)));
        if (lines.isEmpty()) {
            lines.add(Rejections.lineOf(answer, definition));
        }
        var reason = new Answer(answer.request(), answer.status(), body, answer.text()).reason();
        return "%s See %s."
                .formatted(reason, lines.stream().map(line -> "line " + line).collect(Collectors.joining(", ")));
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
