package io.moorage.master.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The OpenAPI document of the native API, merged from {@code openapi.yaml} and one YAML resource per area. */
final class OpenApiDocument {
    private static final String DIRECTORY = "/io/moorage/master/openapi/";
    private static final Set<String> METHODS = Set.of("get", "put", "post", "patch", "delete");

    private OpenApiDocument() {}

    /** Parses the resources on every call, so it must not run on an event loop. */
    static JsonObject build(String version) {
        var document = read("openapi");
        document.getJsonObject("info").put("version", version);
        var tags = document.getJsonArray("tags");
        for (int i = 0; i < tags.size(); i++) {
            merge(document, tags.getJsonObject(i).getString("name"));
        }
        return document;
    }

    private static void merge(JsonObject document, String areaName) {
        var area = read(areaName);
        var paths = area.getJsonObject("paths");
        paths.fieldNames().forEach(path -> completeOperations(paths.getJsonObject(path), areaName));
        addAll(document.getJsonObject("paths"), paths, areaName);
        var components = area.getJsonObject("components", new JsonObject());
        for (var section : components.fieldNames()) {
            addAll(
                    document.getJsonObject("components").getJsonObject(section),
                    components.getJsonObject(section),
                    areaName);
        }
    }

    private static void completeOperations(JsonObject pathItem, String areaName) {
        for (var method : pathItem.fieldNames()) {
            if (METHODS.contains(method)) {
                pathItem.getJsonObject(method)
                        .put("tags", JsonArray.of(areaName))
                        .getJsonObject("responses")
                        .put("default", JsonObject.of("$ref", "#/components/responses/Error"));
            }
        }
    }

    private static void addAll(JsonObject target, JsonObject source, String areaName) {
        for (var entry : source) {
            if (target.containsKey(entry.getKey())) {
                throw new IllegalStateException("Cannot merge '%s.yaml': another file already defines '%s'."
                        .formatted(areaName, entry.getKey()));
            }
            target.put(entry.getKey(), entry.getValue());
        }
    }

    private static JsonObject read(String name) {
        var resource = DIRECTORY + name + ".yaml";
        try (var yaml = Objects.requireNonNull(OpenApiDocument.class.getResourceAsStream(resource), resource)) {
            var settings = LoadSettings.builder().setLabel(resource).build();
            return JsonObject.mapFrom(new Load(settings).loadFromInputStream(yaml));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
