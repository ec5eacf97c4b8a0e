package io.moorage.launcher.manual;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.openapi.ApiArea;
import io.moorage.protocol.openapi.OpenApiDocument;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of the native API's routes. */
final class RoutesPage {
    private static final Set<String> USUAL_RESPONSES = Set.of("Success.", "The change is committed.");

    private RoutesPage() {}

    static Page generate() {
        var document = OpenApiDocument.build("");
        var paths = document.path("paths")
                .propertyStream()
                .sorted(Map.Entry.comparingByKey())
                .toList();
        var page = new Page("Routes", "the OpenAPI document of core/protocol");
        page.add("""
                These are the routes of the [native API](../native-api.md), below `/moorage/v1`. Each lists its query parameters, and
                its responses other than a plain 200 and the [usual errors](../native-api.md#requests-and-errors). `/openapi.json`
                describes the bodies. [Marathon's and Chronos' routes](../framework-routes.md) have their own page.
                """);
        for (var area : ApiArea.ALL) {
            page.add("## " + area.description());
            paths.forEach(path -> path.getValue().forEachEntry((method, operation) -> {
                if (operation.at("/tags/0").asText().equals(area.tag())) {
                    page.add("### `%s %s`".formatted(method.toUpperCase(Locale.ROOT), path.getKey()));
                    page.add(Page.escape(operation.path("summary").asText() + ". "
                            + operation.path("description").asText()));
                    page.table(
                            List.of("Parameter", "Value", "Meaning"), parameters(document, path.getValue(), operation));
                    page.add(responses(operation));
                }
            }));
        }
        return page;
    }

    private static List<List<String>> parameters(JsonNode document, JsonNode path, JsonNode operation) {
        return Stream.of(path, operation)
                .flatMap(owner -> owner.path("parameters").valueStream())
                .map(entry -> resolve(document, entry))
                .filter(parameter -> !parameter.path("in").asText().equals("path"))
                .map(parameter -> List.of(
                        "`" + parameter.path("name").asText() + "`"
                                + (parameter.path("in").asText().equals("header") ? " (header)" : "")
                                + (parameter.path("required").asBoolean() ? " (required)" : ""),
                        value(resolve(document, parameter.path("schema"))),
                        parameter.path("description").asText()))
                .toList();
    }

    private static JsonNode resolve(JsonNode document, JsonNode node) {
        return node.has("$ref") ? document.requiredAt(node.path("$ref").asText().substring(1)) : node;
    }

    private static String value(JsonNode schema) {
        var type = schema.has("enum")
                ? schema.path("enum").valueStream().map(JsonNode::asText).collect(Collectors.joining("`, `", "`", "`"))
                : schema.path("type").asText();
        return Stream.of("default", "minimum", "maximum")
                .filter(schema::has)
                .map(keyword ->
                        "; %s `%s`".formatted(keyword, schema.path(keyword).asText()))
                .collect(Collectors.joining("", type, ""));
    }

    private static String responses(JsonNode operation) {
        var list = new StringBuilder();
        operation.path("responses").forEachEntry((status, response) -> {
            var description = response.path("description").asText();
            if (!status.equals("default") && !(status.equals("200") && USUAL_RESPONSES.contains(description))) {
                list.append("- %s: %s\n".formatted(status, Page.escape(description)));
            }
        });
        return list.toString();
    }
}
