package io.moorage.engines.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The bundled templates, which are read on demand. Their {@code files} name further resources, as {@code @PATH}. */
public final class Templates {
    public static final List<String> NAMES = List.of("dask", "flink", "hadoop", "ray", "slurm");

    /** The component of a template whose volume has snapshots in the format {@code moorage: 1}. */
    public static final Map<String, String> WITH_SNAPSHOTS = Map.of("hadoop", "namenode");

    private Templates() {}

    /** Returns a template in the form that a definition can contain. */
    public static Optional<JsonNode> find(String name) {
        if (!NAMES.contains(name)) {
            return Optional.empty();
        }
        var template = ((Parsed.Document) JsonText.parse(resource(name + "/template.json"))).node();
        template.path("files")
                .properties()
                .forEach(file -> file.setValue(
                        TextNode.valueOf(resource(file.getValue().asText().substring(1)))));
        return Optional.of(template);
    }

    static String resource(String path) {
        try (var in = Objects.requireNonNull(Templates.class.getResourceAsStream(path), path)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
