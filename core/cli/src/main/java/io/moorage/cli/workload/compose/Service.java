package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.SourceMap;
import java.util.List;
import java.util.Locale;

/**
 * One service of a Compose file, and the definition that is being built for it.
 *
 * @param job whether another service waits for it to complete, so that it runs as a batch job
 */
record Service(String name, Setting setting, boolean job, ObjectNode json, SourceMap source) {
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
        return json.withObject("/container/docker");
    }

    void parameter(String key, String value) {
        docker().withArrayProperty("parameters").addObject().put("key", key).put("value", value);
    }

    ObjectNode addVolume(String target) {
        return json.withArray("/container/volumes").addObject().put("containerPath", target);
    }

    int instances() {
        return json.path("instances").asInt(1);
    }

    /** Returns the entries of a list in the definition, without creating it. */
    List<JsonNode> all(String pointer) {
        return Json.elements(json.at(pointer));
    }

    /** Makes the master's errors about a field point to the line of the setting that it comes from. */
    void trace(String field, Setting from) {
        if (json.has(field)) {
            source.put(json, field, json.get(field), from.line());
        }
    }
}
