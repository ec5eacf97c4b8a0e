package io.moorage.plugin.gce;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.plugin.gce.FakeGce.Exchange;
import io.moorage.plugin.gce.FakeGce.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Checks requests and responses against a Google API discovery document. */
final class ApiDescription {
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final Pattern FIELD = Pattern.compile("\\w+");

    private final JsonNode document;
    private final List<String> problems = new ArrayList<>();

    private ApiDescription(JsonNode document) {
        this.document = document;
    }

    static List<String> problems(JsonNode document, Exchange exchange) {
        var description = new ApiDescription(document);
        description.check(exchange);
        return description.problems;
    }

    private void check(Exchange exchange) {
        var request = exchange.request();
        var found = document.path("resources")
                .valueStream()
                .flatMap(resource -> resource.path("methods").valueStream())
                .filter(method -> method.path("httpMethod").asText().equals(request.method()))
                .filter(method -> path(method).matcher(request.path()).matches())
                .toList();
        if (found.size() != 1) {
            problems.add("%s %s matches %d methods".formatted(request.method(), request.path(), found.size()));
            return;
        }
        var method = found.getFirst();
        checkParameters(method, request);
        if (method.has("request") || !request.body().isMissingNode()) {
            checkValue(
                    "request",
                    method.path("request"),
                    request.body(),
                    method.path("id").asText());
        }
        if (exchange.response().status() == 200) {
            checkValue("response", method.path("response"), exchange.response().body(), "");
        }
    }

    private Pattern path(JsonNode method) {
        var template = "/" + document.path("servicePath").asText()
                + method.path("path").asText().replace("{+", "{");
        return Pattern.compile(VARIABLE.matcher(template).replaceAll("([^/]+)"));
    }

    private void checkParameters(JsonNode method, Request request) {
        var values = path(method).matcher(request.path()).results().findFirst().orElseThrow();
        var names = VARIABLE.matcher(method.path("path").asText()).results().toList();
        for (int i = 0; i < names.size(); i++) {
            var name = names.get(i).group(1);
            checkText(name, method.path("parameters").path(name), values.group(i + 1));
        }
        request.query().forEach((name, value) -> {
            var parameter = (method.path("parameters").has(name) ? method : document)
                    .path("parameters")
                    .path(name);
            require(parameter.path("location").asText().equals("query"), name, "is no query parameter");
            checkText(name, parameter, value);
        });
        checkSelection(resolve(method.path("response")), request.query().getOrDefault("fields", ""));
    }

    /** Supports one level of parentheses, at the end. */
    private void checkSelection(JsonNode schema, String selection) {
        var current = schema;
        for (var field : FIELD.matcher(selection).results().toList()) {
            var property = current.path("properties").path(field.group());
            require(!property.isMissingNode(), "fields", "selects the unknown " + field.group());
            current = selection.startsWith("(", field.end()) ? resolve(property.path("items")) : current;
        }
    }

    /** @param sentTo the ID of the method, or empty for a response */
    private void checkValue(String where, JsonNode declared, JsonNode value, String sentTo) {
        var schema = resolve(declared);
        require(sentTo.isEmpty() || !declared.path("readOnly").asBoolean(), where, "is read-only");
        switch (schema.path("type").asText()) {
            case "object" -> {
                require(value.isObject(), where, "is no object");
                value.properties()
                        .forEach(field -> checkValue(
                                where + "." + field.getKey(),
                                schema.has("properties")
                                        ? schema.path("properties").path(field.getKey())
                                        : schema.path("additionalProperties"),
                                field.getValue(),
                                sentTo));
                schema.path("properties").properties().stream()
                        .filter(field -> field.getValue()
                                .at("/annotations/required")
                                .valueStream()
                                .anyMatch(id -> id.asText().equals(sentTo)))
                        .forEach(field -> require(value.has(field.getKey()), where, "lacks " + field.getKey()));
            }
            case "array" -> {
                require(value.isArray(), where, "is no array");
                value.forEach(item -> checkValue(where + "[]", schema.path("items"), item, sentTo));
            }
            case "string" -> {
                require(value.isTextual(), where, "is no string");
                checkText(where, schema, value.asText());
            }
            case "integer" -> require(value.isIntegralNumber(), where, "is no integer");
            case "boolean" -> require(value.isBoolean(), where, "is no boolean");
            default -> problems.add(where + " is not described");
        }
    }

    private void checkText(String where, JsonNode schema, String text) {
        require(
                !schema.has("pattern") || text.matches(schema.path("pattern").asText()),
                where,
                "does not match its pattern");
        require(
                !schema.has("enum")
                        || schema.path("enum")
                                .valueStream()
                                .anyMatch(one -> one.asText().equals(text)),
                where,
                "is not in its enum");
    }

    private JsonNode resolve(JsonNode schema) {
        return schema.has("$ref")
                ? document.path("schemas").path(schema.path("$ref").asText())
                : schema;
    }

    private void require(boolean condition, String where, String problem) {
        if (!condition) {
            problems.add(where + " " + problem);
        }
    }
}
