package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.format.Units;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the CLI does to a definition in the format {@code moorage: 1} before it is sent. Validation is left to the master. */
final class NativeSyntax {
    private static final Map<String, String> OLDER_KINDS = Map.of(
            "batch", "'job' or 'workflow'", "cron", "'job' with a 'schedule'", "pod", "'service' with 'containers'");

    /** Fields that no kind of the older syntax has. */
    private static final List<String> OWN_FIELDS =
            List.of("port", "health", "ready", "routes", "publish", "scale", "update", "stopTimeout", "lostAfter");

    private NativeSyntax() {}

    /** Removes the keys for anchors and editors, and assigns types to unquoted values. */
    static void prepare(ObjectNode json, SourceMap source) {
        json.properties().removeIf(field -> FieldCatalog.isExtension(field.getKey()));
        var kind = json.path("kind").asText("").toLowerCase(Locale.ROOT);
        if (kind.isBlank()) {
            throw new InvalidTextException(
                    source.line(json, "kind"),
                    "the definition needs a 'kind', such as service, job, workflow, engine or pool");
        }
        if (OLDER_KINDS.containsKey(kind)) {
            throw new InvalidTextException(
                    source.line(json, "kind"),
                    "the format 'moorage: 1' has no kind '%s'; use %s".formatted(kind, OLDER_KINDS.get(kind)));
        }
        ScalarTypes.apply(json.put("kind", kind));
        if (json.path("id").asText("").isBlank()) {
            throw new InvalidTextException(source.line(json, "id"), "the definition needs an 'id'");
        }
    }

    /** Rejects {@code build} and a local image in the older syntax. Without its image, a command would run on the host. */
    static void rejectImageSources(Definition definition) {
        if (!definition.readsSharedFields()
                || (definition.kind() == Definition.Kind.OTHER
                        && !definition.kindName().equals("engine"))) {
            return;
        }
        for (var task : Definition.tasks(definition.json())) {
            if (task.hasNonNull("build") || task.path("image").has("local")) {
                throw new InvalidTextException(
                        definition.source().line(task, task.hasNonNull("build") ? "build" : "image"),
                        "only the format 'moorage: 1' has 'build' and local images; remove the field, run 'moor convert', and add it to the result");
            }
        }
    }

    /** Returns the key by which a definition in the older syntax seems to be meant for the format. */
    static Optional<String> misplacedKey(Definition definition) {
        var json = definition.json();
        if (definition.kind() == Definition.Kind.OTHER
                && json.path("kind").asText().matches("job|workflow")) {
            return Optional.of("kind");
        }
        if (definition.kind() == Definition.Kind.OTHER && !definition.kindName().equals("engine")) {
            return Optional.empty();
        }
        return OWN_FIELDS.stream()
                .filter(json::has)
                .findFirst()
                .or(() -> Stream.of("mem", "disk")
                        .filter(key -> Units.mib(json.path(key).asText()).orElse(0.0) > 0)
                        .findFirst());
    }
}
