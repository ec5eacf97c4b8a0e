package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Warns about forms that the master accepts for the sake of existing definitions, but that do not do what they say. */
final class IgnoredSettings {
    private static final String UNNAMED_VARIABLE = "A variable with an empty name is ignored.";

    private IgnoredSettings() {}

    static void report(Definition definition, BiConsumer<Integer, String> warnings) {
        var json = definition.json();
        var source = definition.source();
        Stream.of("env", "environment")
                .flatMap(key -> json.findValues(key).stream())
                .filter(variables -> variables.has(""))
                .forEach(variables -> warnings.accept(source.line(variables, ""), UNNAMED_VARIABLE));
        if (definition.kind() != Definition.Kind.CRON) {
            return;
        }
        for (var variable : json.path("environmentVariables")) {
            if (variable.hasNonNull("name") && variable.get("name").asText().isEmpty()) {
                warnings.accept(source.line(variable, "name"), UNNAMED_VARIABLE);
            }
        }
        var container = json.path("container");
        for (var volume : container.path("volumes")) {
            if (volume.hasNonNull("persistent")) {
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

    private static boolean hasUnnamedNetwork(JsonNode container) {
        return container.path("network").asText().equalsIgnoreCase("USER")
                && container.path("networkName").asText("").isEmpty()
                && container.path("networkInfos").isEmpty();
    }
}
