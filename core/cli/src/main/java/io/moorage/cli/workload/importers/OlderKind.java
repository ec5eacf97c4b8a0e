package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Definition.Trait;
import io.moorage.cli.workload.definition.Notation;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.spec.SharedFields;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The readers of definitions that lack the line {@code moorage: 1}. {@link #OTHER} reads those of any other kind. */
public enum OlderKind implements Notation {
    SERVICE,
    POD,
    CRON,
    BATCH,
    OTHER;

    /** Returns the reader of a definition, or empty if it is in the format {@code moorage: 1}. */
    public static Optional<OlderKind> of(Definition definition) {
        return definition.notation() instanceof OlderKind kind ? Optional.of(kind) : Optional.empty();
    }

    /** Returns the kind that a definition names, or else the kind that its fields imply. */
    static OlderKind recognize(JsonNode json) {
        if (json.path("kind").isTextual()) {
            return Stream.of(values())
                    .filter(kind -> kind.label().equals(json.get("kind").asText()))
                    .findFirst()
                    .orElse(OTHER);
        }
        if (json.has("containers")
                && Stream.of("cmd", "args", "command", "container").noneMatch(json::has)) {
            return POD;
        }
        if (Stream.of("array", "matrix", "steps").anyMatch(json::has) || (json.has("tasks") && !isExportedApp(json))) {
            return BATCH;
        }
        return (isTriggered(json) || (json.has("name") && json.has("command") && !json.has("id"))) ? CRON : SERVICE;
    }

    static boolean isTriggered(JsonNode json) {
        return json.has("schedule") || json.has("parents");
    }

    Definition read(ObjectNode json, String file, SourceMap source, List<JsonNode> groups) {
        boolean namesKind = json.path("kind").isTextual();
        var name = namesKind ? json.get("kind").asText() : label();
        var idField = (this == CRON && (json.has("name") || !namesKind)) ? "name" : "id";
        var prerequisites = switch (this) {
            case CRON -> Json.texts(json.path("parents"));
            case BATCH -> Json.texts(json.path("after"));
            case SERVICE, POD, OTHER -> List.<String>of();
        };
        var traits = traits(json);
        // The routes of Marathon and Chronos ignore the shared fields, such as 'workdir'.
        if (namesKind || this == BATCH) {
            traits.add(Trait.UPLOADS_FILES);
        }
        var links = new Definition.Links(List.of(), prerequisites, List.of(), List.of(), groups);
        return new Definition(name, name, idField, json, file, source, links, traits, this);
    }

    private Set<Trait> traits(JsonNode json) {
        return switch (this) {
            case SERVICE, POD -> EnumSet.of(Trait.PATH_ID);
            case CRON ->
                (json.path("parents").isEmpty()
                                && json.path("schedule").asText("").strip().matches("(?is)|R\\d+//.*"))
                        ? EnumSet.of(Trait.RUNS_AT_EACH_SUBMISSION)
                        : EnumSet.noneOf(Trait.class);
            case BATCH ->
                json.has("parameters")
                        ? EnumSet.of(Trait.LOCKS_PYTHON, Trait.CREATED_ONCE, Trait.STORED_ONLY)
                        : EnumSet.of(Trait.LOCKS_PYTHON, Trait.CREATED_ONCE);
            case OTHER -> EnumSet.of(Trait.PASSES_VARIABLES, Trait.MAY_OWN_PATHS);
        };
    }

    @Override
    public String rejection(Answer answer, Definition definition) {
        return OlderRejections.of(answer, definition);
    }

    @Override
    public ObjectNode respell(ObjectNode given, JsonNode stored) {
        return switch (this) {
            case SERVICE -> SharedFields.toMarathon(given, stored);
            case POD -> SharedFields.toMarathonPod(given);
            case CRON -> SharedFields.toChronos(given);
            case BATCH -> SharedFields.toBatch(given);
            case OTHER -> given;
        };
    }

    @Override
    public ObjectNode standalone(ObjectNode json) {
        return json.deepCopy();
    }

    @Override
    public Optional<ObjectNode> translate(MasterClient master, Definition definition, ObjectNode stubbed) {
        var answer = KindClient.named(master, definition.kindName()).put("convert=true", stubbed);
        return Optional.of(Rejections.check(
                        answer, definition, "Cannot run '%s'.".formatted(definition.file()), "Fix the file and retry.")
                .json()
                .withObjectProperty("complete"));
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static boolean isExportedApp(JsonNode json) {
        return !json.path("tasks").path(0).isTextual()
                && Stream.of("cmd", "args", "instances", "version").anyMatch(json::has);
    }
}
