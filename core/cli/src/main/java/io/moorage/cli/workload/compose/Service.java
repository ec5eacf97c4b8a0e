package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;

/**
 * One service of a Compose file, and the definition that is being built for it.
 *
 * @param job whether another service waits for it to complete, so that it runs as a batch job
 * @param stored the definition on the master, or a missing node
 * @param mountedTexts the small text files that it uploads, which often name the addresses of other services
 */
record Service(String name, Setting setting, boolean job, JsonNode stored, ObjectNode json, ArrayNode mountedTexts) {
    /** Returns a name in the form that IDs and host names allow. */
    static String label(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }

    String id() {
        return json.path("id").asText();
    }

    Setting get(String key) {
        return setting.get(key);
    }

    ObjectNode docker() {
        return json.withObjectProperty("image");
    }

    void parameter(String key, String value) {
        docker().withArrayProperty("options").add(key + "=" + value);
    }

    void label(String key, String value) {
        json.withObjectProperty("labels").put(key, value);
    }

    /** Adds a path of the container to a list in {@code image}. */
    void addPath(String field, String path) {
        docker().withArrayProperty(field).add(path);
    }

    int instances() {
        return json.path("instances").asInt(1);
    }

    /** Makes the master's errors about a field point to the line of the setting that it comes from. */
    void trace(String field, Setting from) {
        if (json.has(field) && from.origin().main()) {
            from.origin().source().put(json, field, json.get(field), from.line());
        }
    }
}
