package io.moorage.cli.workload.definition;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.Verb;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "fields",
        description = "Describe the fields of a definition. 'task' lists those that most kinds share, and 'batch' "
                + "includes workflows. In a field's name, PATH and ALIAS stand for keys that you choose.",
        footer = {"", "Example: moor fields service healthChecks"})
public final class FieldsVerb extends Verb {
    @Parameters(index = "0", paramLabel = "KIND", description = "one of ${COMPLETION-CANDIDATES}")
    private FieldDescriptions kind = FieldDescriptions.service;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FIELD",
            description = "only this field and its members, such as container.docker")
    private Optional<String> field = Optional.empty();

    public FieldsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var descriptions = kind.read();
        field.ifPresent(name -> {
            descriptions.keySet().removeIf(path -> !path.equals(name) && !path.startsWith(name + "."));
            if (descriptions.isEmpty()) {
                throw FailedException.usage(
                        "Cannot describe the field '%s'.".formatted(name),
                        "It is not among the fields listed for '%s'.".formatted(kind),
                        "Run 'moor fields %s' for that list, or 'moor fields task' for shared fields.".formatted(kind));
            }
        });
        var json = Json.object().put("kind", kind.name());
        var fields = json.putObject("fields");
        descriptions.forEach((path, text) -> {
            fields.put(path, text);
            say(path);
            say("    " + text);
        });
        answer(json);
        return ExitCode.OK;
    }
}
