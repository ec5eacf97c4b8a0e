package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskStep;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The field {@code prepare}, and its check against the steps that the agents have. */
final class PrepareField {
    static final Field FIELD = Field.text(
                    "prepare",
                    TaskStep.VALUE_LENGTH_MAX,
                    "The steps of agents' plugins that prepare each task, by name, with the values of their fields.")
            .map("FIELD", TaskStep.FIELDS_MAX)
            .map("STEP", TaskStep.STEPS_MAX);

    private PrepareField() {}

    static List<TaskStep> read(Values task) {
        return task.object(FIELD.name()).stream()
                .flatMap(steps -> steps.json()
                        .propertyStream()
                        .map(entry -> new TaskStep(entry.getKey(), steps.textByName(entry.getKey()))))
                .sorted(Comparator.comparing(TaskStep::name))
                .toList();
    }

    static void write(ObjectNode task, TaskStep step) {
        step.values().forEach(task.withObjectProperty(FIELD.name()).putObject(step.name())::put);
    }

    /** Returns why a specification cannot have its steps. An unchanged one stays valid while no agent has it. */
    static Optional<String> violation(Requester caller, TaskSpec spec, Optional<TaskSpec> stored) {
        return spec.options().steps().stream()
                .filter(step ->
                        stored.stream().noneMatch(old -> old.options().steps().contains(step)))
                .flatMap(step -> caller
                        .runtimes()
                        .flatMap(step::problemAmong)
                        .map(cause -> "Cannot use step '%.64s': %s. Correct the field 'prepare'."
                                .formatted(step.name(), cause))
                        .stream())
                .findFirst();
    }
}
