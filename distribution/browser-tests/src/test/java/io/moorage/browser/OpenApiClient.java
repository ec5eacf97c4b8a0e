package io.moorage.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A client of the native API that compares each request and response with the master's OpenAPI document. */
final class OpenApiClient implements AutoCloseable {
    static final String ROOT = "/moorage/v1";
    private static final String JSON_SCHEMA = "/content/application~1json/schema";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final StrictSchemas schemas;

    final JsonNode document;
    final Set<String> violations = new TreeSet<>();

    /** The IDs of the operations that have returned a success. */
    final Set<String> succeeded = new HashSet<>();

    OpenApiClient(LocalCluster up) {
        url = up.url() + ROOT;
        document = up.api().get(ROOT + "/openapi.json");
        schemas = new StrictSchemas(document);
    }

    JsonNode get(String target) throws IOException, InterruptedException {
        return call("GET", target, "");
    }

    /** Sends a request that must succeed. Single quotes in the body stand for double quotes. */
    JsonNode call(String method, String target, String body) throws IOException, InterruptedException {
        var response = check(method, target, body.replace('\'', '"'));
        assertThat(response.statusCode())
                .as("%s %s: %s", method, target, response.body())
                .isBetween(200, 299);
        return JSON.readTree(response.body());
    }

    /** Sends a request, and adds any differences from the document to {@link #violations}. */
    HttpResponse<String> check(String method, String target, String body) throws IOException, InterruptedException {
        return check(method, target, body, send(method, target, body));
    }

    private HttpResponse<String> check(String method, String target, String body, HttpResponse<String> response)
            throws IOException {
        var operation = operation(method, URI.create(target).getRawPath());
        var id = operation.get("operationId").asText();
        boolean success = response.statusCode() < 300;
        if (success) {
            succeeded.add(id);
        }
        if (success && !body.isEmpty()) {
            validate(id + " request", operation.path("requestBody"), body);
        }
        var key = success ? String.valueOf(response.statusCode()) : "default";
        var documented = operation.path("responses").path(key);
        if (documented.has("$ref")) {
            documented = document.at(documented.get("$ref").asText().substring(1));
        }
        validate(id + " " + response.statusCode(), documented, response.body());
        return response;
    }

    /** Like {@link #check}, with a tar archive as the body. */
    HttpResponse<String> putArchive(String target, byte[] archive) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + target))
                .header("content-type", "application/x-tar")
                .PUT(HttpRequest.BodyPublishers.ofByteArray(archive));
        return check("PUT", target, "", http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
    }

    HttpResponse<String> send(String method, String target, String body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + target))
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    static boolean returnsJson(JsonNode operation) {
        return !operation.at("/responses/200" + JSON_SCHEMA).isMissingNode();
    }

    /** Finds the operation with the fewest parameters whose path template matches. */
    JsonNode operation(String method, String path) {
        var key = method.toLowerCase(Locale.ROOT);
        return document.get("paths")
                .propertyStream()
                .filter(entry -> entry.getValue().has(key))
                .filter(entry -> path.matches(pattern(entry.getKey(), entry.getValue(), key)))
                .min(Map.Entry.comparingByKey(Comparator.comparingLong(
                        template -> template.chars().filter(c -> c == '{').count())))
                .map(entry -> entry.getValue().get(key))
                .orElseThrow(() -> new AssertionError("'%s %s' is not documented.".formatted(method, path)));
    }

    private static String pattern(String template, JsonNode item, String method) {
        boolean multiSegment = Stream.of(item, item.path(method))
                .anyMatch(owner -> owner.path("parameters").findValue("x-multi-segment") != null);
        return (multiSegment ? template.replaceFirst("\\{\\w+}$", ".+") : template).replaceAll("\\{\\w+}", "[^/]+");
    }

    private void validate(String subject, JsonNode documented, String body) throws IOException {
        var schema = documented.at(JSON_SCHEMA);
        if (schema.isMissingNode()) {
            violations.add(subject + " has no JSON schema");
        } else {
            schemas.violations(schema, JSON.readTree(body)).forEach(text -> violations.add(subject + " " + text));
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
