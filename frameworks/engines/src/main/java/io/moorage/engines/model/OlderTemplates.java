package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.Units;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.List;
import java.util.Map;

/** Translates bundled templates to and from the older syntax, in which a definition is a JSON Merge Patch of its template. */
public final class OlderTemplates {
    private static final Map<String, String> SECONDS =
            Map.of("readyTimeout", "readySeconds", "drainTimeout", "stopSeconds", "handOverTimeout", "handOverSeconds");

    private OlderTemplates() {}

    /** Translates a bundled template or its stored copy. It covers only the fields that those have. */
    public static ObjectNode fromFormat(JsonNode template) {
        var older = layer(ComponentFields.LAYERS.difference(ComponentFields.defaults(), template));
        List.of("name", "endpoints", "hints")
                .forEach(field -> template.optional(field).ifPresent(value -> older.set(field, value)));
        template.path(ClusterReader.COMPONENTS)
                .forEachEntry((name, component) ->
                        older.withObjectProperty(ClusterReader.COMPONENTS).set(name, layer(component)));
        return older;
    }

    private static ObjectNode layer(JsonNode format) {
        var older = JsonText.object();
        format.forEachEntry((field, value) -> {
            switch (field) {
                case ComponentFields.INSTANCES -> older.set("count", value);
                case "mem" -> older.put(field, mib(value));
                case "volumes" -> older.put("volume", (int) mib(value.at("/data/size")));
                case "config" ->
                    value.forEachEntry((path, file) -> older.withObjectProperty(file.isObject() ? field : "files")
                            .set(path, file));
                default -> {
                    if (SECONDS.containsKey(field)) {
                        older.put(SECONDS.get(field), seconds(value));
                    } else {
                        older.set(field, value);
                    }
                }
            }
        });
        return older;
    }

    private static double mib(JsonNode size) {
        return Units.mib(size.asText()).orElseThrow();
    }

    private static int seconds(JsonNode duration) {
        return (int) Units.duration(duration.asText()).orElseThrow().toSeconds();
    }

    /** Converts a bundled template. What it does not set gets the defaults of the format. */
    static ObjectNode toFormat(JsonNode older) {
        var spec = ClusterReader.read(older, JsonText.object(), new Problems(Dialect.NATIVE));
        var template = FormatTemplates.complete(
                ComponentFields.LAYERS.difference(sharedFields(JsonText.object()), sharedFields(older)));
        spec.components()
                .forEach((name, component) -> template.withObjectProperty(ClusterReader.COMPONENTS)
                        .set(
                                name,
                                FormatConversion.overrides(template, ComponentFields.write(component, lost -> {}))
                                        .without(ComponentFields.STOP_TIMEOUT)));
        writeClusterFields(template, spec);
        return template;
    }

    private static ObjectNode sharedFields(JsonNode older) {
        var shared = new ComponentReader().component("", new Cursor(older, new Problems(Dialect.NATIVE)));
        return ComponentFields.write(shared, lost -> {});
    }

    static void writeClusterFields(ObjectNode template, ClusterSpec spec) {
        template.put("name", spec.name());
        spec.endpoints().forEach(template.putObject("endpoints")::put);
        spec.hints().forEach(template.putObject("hints")::put);
    }
}
