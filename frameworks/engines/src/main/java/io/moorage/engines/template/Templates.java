package io.moorage.engines.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Blob;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The bundled templates, which are read on demand. A text in {@code config} names another resource, as {@code @PATH}. */
public final class Templates {
    public static final List<String> NAMES = List.of("dask", "flink", "hadoop", "ray", "slurm");

    /** The component of a template whose volume has a name that survives a purge. */
    public static final Map<String, String> WITH_SNAPSHOTS = Map.of("hadoop", "namenode");

    private Templates() {}

    /** Returns a template in the form that a definition can contain. */
    public static Optional<JsonNode> find(String name) {
        if (!NAMES.contains(name)) {
            return Optional.empty();
        }
        return Optional.of(read(name + "/template.json"));
    }

    /** Returns a template with the changes in a file beside it. There, null deletes a value, and {@code requires} adds checks. */
    public static ObjectNode extended(String name, String changes) {
        var template = read(name + "/template.json");
        extend(template, read(name + "/" + changes));
        return template;
    }

    private static void extend(ObjectNode target, JsonNode changes) {
        changes.forEachEntry((key, value) -> {
            if (value.isNull()) {
                target.remove(key);
            } else if (value.isObject()) {
                extend(target.withObjectProperty(key), value);
            } else if (key.equals("requires")) {
                value.forEach(target.withArrayProperty(key)::add);
            } else {
                target.set(key, value);
            }
        });
    }

    private static ObjectNode read(String path) {
        var template = (ObjectNode) ((Parsed.Document) JsonText.parse(resource(path))).node();
        for (var config : template.findValues("config")) {
            config.properties().stream()
                    .filter(file -> file.getValue().isTextual())
                    .forEach(file -> file.setValue(
                            TextNode.valueOf(resource(file.getValue().asText().substring(1)))));
        }
        return template;
    }

    /** Returns the library that Flink's tasks download. */
    public static Blob flinkLibrary() {
        return Blob.of(bytes("flink/moorage-flink.jar"));
    }

    static String resource(String path) {
        return new String(bytes(path), UTF_8);
    }

    private static byte[] bytes(String path) {
        try (var in = Objects.requireNonNull(Templates.class.getResourceAsStream(path), path)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
