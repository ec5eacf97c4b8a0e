package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.DockerVariables;
import io.moorage.cli.client.Json;
import java.util.List;
import java.util.Locale;

/**
 * One service of a Compose file, and the definition that is being built for it.
 *
 * @param job whether another service waits for it to complete, so that it runs as a batch job
 * @param older whether the definition is in the older syntax, and behaves as in release 0.4
 * @param stored the definition on the master, or a missing node
 * @param mountedTexts the small text files that it uploads, which often name the addresses of other services
 * @param corrections the fields that release 0.4 did not write, and that alone are no reason to restart a stored service
 */
record Service(
        String name,
        Setting setting,
        boolean job,
        boolean older,
        JsonNode stored,
        ObjectNode json,
        ArrayNode mountedTexts,
        List<JsonPointer> corrections) {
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
        return json.withObject(older ? "/container/docker" : "/image");
    }

    void parameter(String key, String value) {
        if (older) {
            docker().withArrayProperty("parameters").addObject().put("key", key).put("value", value);
        } else {
            docker().withArrayProperty("options").add(key + "=" + value);
        }
    }

    void label(String key, String value) {
        json.withObjectProperty("labels").put(key, value);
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

    /** Adds a path of the container to one of the {@link DockerVariables}. */
    void addPath(String variable, String path) {
        var env = json.withObjectProperty("env");
        env.put(
                variable,
                env.optional(variable).map(paths -> paths.asText() + ":").orElse("") + path);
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
        if (json.has(field) && from.origin().main()) {
            from.origin().source().put(json, field, json.get(field), from.line());
        }
    }
}
