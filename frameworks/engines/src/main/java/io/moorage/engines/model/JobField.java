package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The field {@code job}, which the component of the same name receives as files and a variable. */
public final class JobField {
    public static final String NAME = "job";

    private JobField() {}

    public static boolean isIn(JsonNode definition) {
        return definition.path(NAME).isObject();
    }

    /** Returns the bundles and URLs of a job's files: the jar or SQL, and then the libraries. */
    public static List<String> files(JsonNode job) {
        return Stream.concat(
                        Stream.of("jar", "sql").flatMap(field -> job.optional(field).stream()),
                        job.path("libraries").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    /** Gives a component the job as JSON in {@code JOB}, and its files as {@code job/NUMBER/content}. */
    static void addTo(ObjectNode component, JsonNode job) {
        var sorted = new TreeMap<String, JsonNode>();
        job.forEachEntry(sorted::put);
        var secrets = JsonText.object().putArray("names");
        component
                .path("env")
                .propertyStream()
                .filter(variable -> variable.getValue().isObject())
                .map(Map.Entry::getKey)
                .sorted()
                .forEach(secrets::add);
        sorted.put("secretVariables", secrets);
        component
                .withObjectProperty("env")
                .put("JOB", JsonText.object().setAll(sorted).toString());
        var files = files(job);
        for (int number = 0; number < files.size(); number++) {
            var file = files.get(number);
            var fetch = component.withArrayProperty("fetch").addObject();
            if (BundleManifest.isId(file)) {
                fetch.put("url", FetchUri.ofBundle(file).value()).put("path", "job/" + number);
            } else {
                fetch.put("url", file).put("path", "job/" + number + "/content").put("extract", false);
            }
        }
    }
}
