package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.DockerVariables;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.SourceMap;
import java.util.List;
import java.util.Locale;

/**
 * One service of a Compose file, and the definition that is being built for it.
 *
 * @param job whether another service waits for it to complete, so that it runs as a batch job
 * @param composeDefaults whether omitted keys get Compose's values, and not those of release 0.4
 * @param stored the definition on the master, or a missing node
 * @param corrections the fields that release 0.4 did not write, and that alone are no reason to restart a stored service
 */
record Service(
        String name,
        Setting setting,
        boolean job,
        boolean composeDefaults,
        JsonNode stored,
        ObjectNode json,
        List<JsonPointer> corrections,
        SourceMap source) {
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

    /** Sets a field and notes it among the corrections, unless the file sets it in {@code x-moorage}. */
    void correct(String path, Object value) {
        var pointer = JsonPointer.compile(path);
        if (get(Project.EXTENSION).json().at(pointer).isMissingNode()) {
            json.withObject(pointer.head())
                    .set(
                            pointer.last().getMatchingProperty(),
                            value instanceof Number number
                                    ? json.numberNode(number.doubleValue())
                                    : json.textNode(value.toString()));
            corrections.add(pointer);
        }
    }

    /** Asks the agent to create the directory behind a path of the container. */
    void createDirectory(String target) {
        var env = json.withObjectProperty("env");
        var earlier = env.optional(DockerVariables.CREATE_DIRECTORIES).map(paths -> paths.asText() + ":");
        env.put(DockerVariables.CREATE_DIRECTORIES, earlier.orElse("") + target);
    }

    /** Returns the persistent volume at a path of a definition, or a missing node. */
    static JsonNode persistent(JsonNode definition, String target) {
        return definition
                .at("/container/volumes")
                .valueStream()
                .filter(volume -> volume.path("containerPath").asText().equals(target))
                .map(volume -> volume.path("persistent"))
                .findFirst()
                .orElse(MissingNode.getInstance());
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
