package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.List;
import java.util.Optional;

/**
 * A field that definitions can give to a plugin's preparation step. Agents advertise it, so that masters check values at submission.
 *
 * @param numeric whether a value is a whole number between {@code min} and {@code max}; otherwise those limit its length
 * @param choices the only allowed values, unless empty
 * @param defaultValue empty for a required field
 * @since 0.6
 */
@Experimental(since = "0.6")
@Compatible("Only in a field that an older peer ignores.")
public record StepField(
        String name, boolean numeric, long min, long max, List<String> choices, Optional<String> defaultValue) {
    public StepField {
        choices = List.copyOf(choices);
    }

    /** Declares text of up to {@link TaskStep#VALUE_LENGTH_MAX} characters. */
    public static StepField text(String name) {
        return choice(name);
    }

    public static StepField integer(String name, long min, long max) {
        return new StepField(name, true, min, max, List.of(), Optional.empty());
    }

    public static StepField choice(String name, String... choices) {
        return new StepField(name, false, 0, TaskStep.VALUE_LENGTH_MAX, List.of(choices), Optional.empty());
    }

    /** Returns this field with a default, which makes it optional. */
    public StepField withDefault(String value) {
        return new StepField(name, numeric, min, max, choices, Optional.of(value));
    }

    Optional<String> problem(Optional<String> given) {
        var value = given.or(this::defaultValue);
        if (value.filter(this::accepts).isPresent()) {
            return Optional.empty();
        }
        var range = (numeric ? "a whole number from %d to %d" : "text of %d to %d characters").formatted(min, max);
        return Optional.of("field '%s' %s %s"
                .formatted(
                        name,
                        value.isEmpty() ? "is required, and must be" : "must be",
                        choices.isEmpty() ? range : "one of " + String.join(", ", choices)));
    }

    private boolean accepts(String value) {
        if (numeric && !value.matches("-?[0-9]{1,18}")) {
            return false;
        }
        long size = numeric ? Long.parseLong(value) : value.length();
        return size >= min && size <= max && (choices.isEmpty() || choices.contains(value));
    }
}
