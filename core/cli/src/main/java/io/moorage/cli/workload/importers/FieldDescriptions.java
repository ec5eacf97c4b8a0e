package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.TextResource;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The descriptions of each kind's fields, from {@code fields/KIND.yaml}. A field of {@code fields.json} that this file
 * omits has its description in {@code task.yaml}. In a path, a part in capitals may stand for a key that the user chooses.
 */
public enum FieldDescriptions {
    service,
    pod,
    group,
    cron,
    batch,
    engine,
    pool,
    task;

    /** Returns the descriptions by dotted path. */
    public SortedMap<String, String> read() {
        var descriptions = task.readFile();
        var catalog = catalog();
        descriptions.keySet().removeIf(path -> !allows(catalog, path));
        descriptions.putAll(readFile());
        return descriptions;
    }

    /** Returns this kind's part of {@code fields.json}, or a missing node. */
    JsonNode catalog() {
        return Json.read(TextResource.read("workload/definition/fields.json")).path(name());
    }

    /** Returns whether the path is a field of the catalog, or below a field whose members the catalog does not list. */
    static boolean allows(JsonNode catalog, String path) {
        var field = catalog;
        for (var key : path.split("\\.", -1)) {
            if (field.isObject()) {
                field = field.path(key);
            }
        }
        return !field.isMissingNode() && !field.asText().equals("output");
    }

    private SortedMap<String, String> readFile() {
        var yaml = TextResource.read("workload/definition/fields/" + name() + ".yaml");
        var entries = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(yaml);
        var descriptions = new TreeMap<String, String>();
        entries.forEach((path, text) -> descriptions.put((String) path, (String) text));
        return descriptions;
    }
}
