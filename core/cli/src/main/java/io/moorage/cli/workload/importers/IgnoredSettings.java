package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Notation;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.NotifySpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Warns about forms that the master accepts for the sake of existing definitions, but that do not do what they say. */
final class IgnoredSettings {
    private static final String UNNAMED_VARIABLE = "A variable with an empty name is ignored.";

    /** Definitions for Marathon and Chronos can have these fields for another purpose, so another type is no error. */
    private static final Map<String, Shape> SHAPES = new TreeMap<>(Map.of(
            "files", new Shape("an object with the content of each path", JsonNode::isObject),
            "onVolumeLoss", new Shape("hold or replace", value -> value.asText().matches("(?i)hold|replace")),
            "everyAgent", new Shape("true or false", value -> value.asText().matches("true|false|0|1")),
            "visibleTo",
                    new Shape(
                            "a list of roles or \"*\"",
                            value -> value.isArray() || value.asText().equals("*"))));

    /** The fields that need a {@code kind}, each with the older fields that take precedence over it. */
    private static final Map<Notation, Map<String, List<String>>> OLDER_SPELLINGS = Map.of(
            OlderKind.SERVICE,
            Map.of(
                    "command",
                    List.of("/cmd", "/args"),
                    "image",
                    List.of("/container/docker/image"),
                    "workdir",
                    List.of()),
            OlderKind.POD,
            Map.of("workdir", List.of()),
            OlderKind.CRON,
            Map.of(
                    "env",
                    List.of(),
                    "id",
                    List.of("/name"),
                    "image",
                    List.of("/container/image"),
                    "workdir",
                    List.of()));

    private record Shape(String name, Predicate<JsonNode> test) {}

    private IgnoredSettings() {}

    static void report(Definition definition, BiConsumer<Integer, String> warnings) {
        var json = definition.json();
        var source = definition.source();
        Stream.of("env", "environment")
                .flatMap(key -> json.findValues(key).stream())
                .filter(variables -> variables.has(""))
                .forEach(variables -> warnings.accept(source.line(variables, ""), UNNAMED_VARIABLE));
        SHAPES.forEach((field, shape) -> {
            if (definition.notation() != OlderKind.OTHER
                    && json.hasNonNull(field)
                    && !shape.test().test(json.get(field))) {
                warnings.accept(
                        source.line(json, field),
                        "'%s' is ignored, because it is not %s.".formatted(field, shape.name()));
            }
        });
        reportNotify(definition, warnings);
        reportSharedFields(definition, warnings);
        reportEngineNetworks(definition, warnings);
        if (definition.notation() != OlderKind.CRON) {
            return;
        }
        for (var variable : json.path("environmentVariables")) {
            if (variable.hasNonNull("name") && variable.get("name").asText().isEmpty()) {
                warnings.accept(source.line(variable, "name"), UNNAMED_VARIABLE);
            }
        }
        if (json.hasNonNull("outputs") && !json.get("outputs").has("paths")) {
            warnings.accept(
                    source.line(json, "outputs"), "'outputs' is ignored. In a cron job, list them in 'outputs.paths'.");
        }
        var container = json.path("container");
        for (var volume : container.path("volumes")) {
            if (volume.hasNonNull("persistent") && !definition.namesKind()) {
                warnings.accept(
                        source.line(volume, "persistent"),
                        "'persistent' is ignored, as in Chronos. Only a hostPath or an external volume keeps data between runs.");
            }
        }
        if (hasUnnamedNetwork(container)) {
            warnings.accept(
                    source.line(container, "network"),
                    "Network USER is ignored without a 'networkName'. The job uses Docker's bridge, or the host's network with type MESOS.");
        }
    }

    private static void reportEngineNetworks(Definition definition, BiConsumer<Integer, String> warnings) {
        var json = definition.json();
        if (definition.kindName().equals("engine")) {
            Stream.concat(Stream.of(json), json.path("components").valueStream())
                    .filter(part -> part.path("networks")
                            .valueStream()
                            .anyMatch(network -> !network.path("mode").asText().equals("host")))
                    .forEach(
                            part -> warnings.accept(
                                    definition.source().line(part, "networks"),
                                    "'networks' is ignored, because an engine uses the host's network. To close its ports, set 'protected: true'."));
        }
    }

    private static void reportSharedFields(Definition definition, BiConsumer<Integer, String> warnings) {
        var json = definition.json();
        if (definition.notation() == OlderKind.POD && !definition.namesKind()) {
            json.path("containers")
                    .valueStream()
                    .filter(container -> container.hasNonNull("workdir"))
                    .forEach(container -> warnings.accept(
                            definition.source().line(container, "workdir"),
                            "'workdir' is ignored, because the definition has no 'kind'. Add 'kind: pod'."));
        }
        OLDER_SPELLINGS.getOrDefault(definition.notation(), Map.of()).entrySet().stream()
                .filter(field -> json.hasNonNull(field.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .forEach(field -> {
                    int line = definition.source().line(json, field.getKey());
                    var older = field.getValue().stream()
                            .filter(pointer -> !json.at(pointer).isMissingNode())
                            .findFirst();
                    if (!definition.namesKind()) {
                        warnings.accept(
                                line,
                                "'%s' is ignored, because the definition has no 'kind'. Add 'kind: %s'%s."
                                        .formatted(
                                                field.getKey(),
                                                definition.kindName(),
                                                definition.notation() == OlderKind.SERVICE
                                                        ? ", or 'kind: batch' to run it once"
                                                        : ""));
                    } else if (older.isPresent()) {
                        warnings.accept(
                                line,
                                "'%s' is ignored, because '%s' is set."
                                        .formatted(
                                                field.getKey(),
                                                older.get().substring(1).replace('/', '.')));
                    }
                });
    }

    /** Uses the master's own reader, so that the warning and the master cannot disagree. */
    private static void reportNotify(Definition definition, BiConsumer<Integer, String> warnings) {
        var problems = new Problems(Dialect.NATIVE);
        if (definition.notation() != OlderKind.OTHER) {
            NotifySpec.read(new Cursor(definition.json(), problems));
        }
        problems.all()
                .forEach(problem -> warnings.accept(
                        definition.source().line(definition.json(), NotifySpec.FIELD),
                        "'notify' is ignored, because '%s' is not valid. %s"
                                .formatted(problem.path().substring(1).replace('/', '.'), problem.message())));
    }

    private static boolean hasUnnamedNetwork(JsonNode container) {
        return container.path("network").asText().equalsIgnoreCase("USER")
                && container.path("networkName").asText("").isEmpty()
                && container.path("networkInfos").isEmpty();
    }
}
