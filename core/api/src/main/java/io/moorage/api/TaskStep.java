package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A task's request for a plugin's preparation step: one entry of the field {@code prepare}.
 *
 * @param values by the names of the step's fields
 * @since 0.6
 */
@Experimental(since = "0.6")
@Compatible("Only in a field that an older peer ignores.")
public record TaskStep(String name, SortedMap<String, String> values) {
    public static final int STEPS_MAX = 8;
    public static final int FIELDS_MAX = 32;
    public static final int VALUE_LENGTH_MAX = 1024;

    /** Agents advertise a step as a {@link RuntimeStatus} whose name has this prefix. */
    public static final String PREFIX = "step:";

    public TaskStep {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Returns whether the name of a {@link RuntimeStatus} is that of a step. */
    public static boolean isStep(String advertised) {
        return advertised.startsWith(PREFIX);
    }

    /** Returns the name under which agents advertise the step. */
    public String advertised() {
        return PREFIX + name;
    }

    /** Returns why none of the advertised versions of the step accepts this request, as part of a sentence. */
    public Optional<String> problemAmong(List<RuntimeStatus> advertised) {
        var problems = advertised.stream()
                .filter(one -> one.name().equals(advertised()))
                .map(one -> problem(one.fields()))
                .toList();
        if (!problems.isEmpty()) {
            return problems.stream().anyMatch(Optional::isEmpty) ? Optional.empty() : problems.getFirst();
        }
        var names = advertised.stream()
                .map(RuntimeStatus::name)
                .filter(TaskStep::isStep)
                .map(one -> one.substring(PREFIX.length()));
        return Optional.of("no agent plugin provides it (steps that exist: %s)".formatted(listed(names)));
    }

    /** Returns why a step with these fields rejects the values, as part of a sentence. */
    public Optional<String> problem(List<StepField> fields) {
        var names = fields.stream().map(StepField::name).toList();
        return values.keySet().stream()
                .filter(key -> !names.contains(key))
                .findFirst()
                .map(key -> "it has no field '%.64s' (its fields: %s)".formatted(key, listed(names.stream())))
                .or(() -> fields.stream()
                        .flatMap(field -> field.problem(Optional.ofNullable(values.get(field.name()))).stream())
                        .findFirst());
    }

    private static String listed(Stream<String> names) {
        var text = names.distinct().sorted().collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }
}
