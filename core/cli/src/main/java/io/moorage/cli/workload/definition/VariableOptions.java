package io.moorage.cli.workload.definition;

import io.moorage.cli.client.FailedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The flags that fill the variables of a definition file. */
public final class VariableOptions {
    @Option(
            names = "--var",
            paramLabel = "NAME=VALUE",
            description = "the value of $${var.NAME} in the file; may be repeated")
    private List<String> assignments = new ArrayList<>();

    @Option(names = "--vars", description = "fill the file's variables from their defaults; implied by --var")
    private boolean enabled;

    /** Returns the values by name, or empty if neither flag was given. The last value of a name wins. */
    public Optional<Map<String, String>> values() {

        var values = new HashMap<String, String>();
        for (var assignment : assignments) {
            var parts = assignment.split("=", 2);
            if (parts.length < 2 || !DefinitionVariables.NAME.matcher(parts[0]).matches()) {
                throw FailedException.usage(
                        "Invalid value for --var: '%s'.".formatted(parts[0]),
                        "Expected NAME=VALUE. A name has letters, digits, '_' and '-', and starts with a letter or '_'.",
                        "Example: --var TAG=1.4");
            }
            values.put(parts[0], parts[1]);
        }
        return enabled || !values.isEmpty() ? Optional.of(values) : Optional.empty();
    }

    /** Returns the same flags for a shell, each with a leading space. */
    public String asArguments() {
        return enabled && assignments.isEmpty()
                ? " --vars"
                : assignments.stream()
                        .map(assignment -> " --var '%s'".formatted(assignment.replace("'", "'\\''")))
                        .collect(Collectors.joining());
    }
}
