package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.format.Units;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the parts of one syntax in a definition of the other. */
final class MixedSyntax {
    private static final Map<String, String> OLDER_KINDS = Map.of(
            "batch", "'job' or 'workflow'", "cron", "'job' with a 'schedule'", "pod", "'service' with 'containers'");

    /** Fields that no kind of the older syntax has. */
    private static final List<String> OWN_FIELDS =
            List.of("port", "health", "ready", "routes", "publish", "scale", "update", "stopTimeout", "lostAfter");

    private MixedSyntax() {}

    /** Rejects a kind that only the older syntax has, in a definition in the format {@code moorage: 1}. */
    static void rejectOlderKind(JsonNode json, SourceMap source) {
        var kind = json.path("kind").asText("").toLowerCase(Locale.ROOT);
        if (OLDER_KINDS.containsKey(kind)) {
            throw new InvalidTextException(
                    source.line(json, "kind"),
                    "the format 'moorage: 1' has no kind '%s'; use %s".formatted(kind, OLDER_KINDS.get(kind)));
        }
    }

    /** Rejects {@code build} and a local image in the older syntax. Without its image, a command would run on the host. */
    static void rejectImageSources(Definition definition) {
        if (!definition.has(Definition.Trait.UPLOADS_FILES)
                || (definition.notation() == OlderKind.OTHER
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
        if (definition.notation() == OlderKind.OTHER
                && json.path("kind").asText().matches("job|workflow")) {
            return Optional.of("kind");
        }
        if (definition.notation() == OlderKind.OTHER && !definition.kindName().equals("engine")) {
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
