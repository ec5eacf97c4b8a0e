package io.moorage.workload.spec;

import io.moorage.api.Internal;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.spec.Constraint.Operator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads constraints: arrays of two or three strings. */
@Internal
public final class ConstraintReader {
    private static final String KNOWN = Arrays.toString(Operator.values());

    private ConstraintReader() {}

    public static List<Constraint> read(Cursor workload) {
        boolean marathon = workload.dialect() == Dialect.MARATHON;
        int lengthMax = workload.dialect() == Dialect.CHRONOS ? Integer.MAX_VALUE : Cursor.NAME_LENGTH_MAX;
        var constraints = new ArrayList<Constraint>();
        for (var entry : workload.array("constraints", SpecLimits.CONSTRAINTS_MAX)) {
            var parts = entry.elements(3).stream()
                    .map(part -> part.asText(lengthMax))
                    .flatMap(Optional::stream)
                    .toList();
            if (parts.size() < 2) {
                entry.invalid("A constraint must be [field, operator] or [field, operator, value].");
            } else {
                readOne(entry, parts).ifPresent(constraints::add);
            }
        }
        return marathon ? constraints.stream().distinct().toList() : constraints;
    }

    private static Optional<Constraint> readOne(Cursor at, List<String> parts) {
        var name = parts.get(1).toUpperCase(Locale.ROOT);
        for (var operator : Operator.values()) {
            if (operator.name().equals(name)) {
                var value = parts.size() == 3 ? Optional.of(parts.get(2)) : Optional.<String>empty();
                checkValue(at, operator, value);
                return Optional.of(new Constraint(parts.get(0), operator, value, at.dialect() != Dialect.MARATHON));
            }
        }
        at.invalid("Unknown operator '%s'. Use one of %s.", Cursor.shorten(parts.get(1)), KNOWN);
        return Optional.empty();
    }

    private static void checkValue(Cursor at, Operator operator, Optional<String> value) {
        switch (operator) {
            case UNIQUE -> {
                if (value.isPresent()) {
                    at.invalid("UNIQUE takes no value. Remove the value.");
                }
            }
            case CLUSTER -> {}
            case LIKE, UNLIKE -> checkRegex(at, operator, value);
            case GROUP_BY -> {
                if (value.isPresent()) {
                    checkNumber(at, operator, value);
                }
            }
            case MAX_PER -> checkNumber(at, operator, value);
            case IS, EQUALS -> {
                if (value.isEmpty()) {
                    at.invalid("%s needs a value.", operator);
                } else if (operator == Operator.IS
                        && at.dialect() == Dialect.MARATHON
                        && !value.get().matches("[a-zA-Z0-9_/.-]*")) {
                    at.invalid("IS needs a value consisting of letters, digits, '_', '/', '.' and '-'.");
                }
            }
        }
    }

    private static void checkNumber(Cursor at, Operator operator, Optional<String> value) {
        if (!value.orElse("").matches("[1-9][0-9]{0,5}")) {
            at.invalid("%s needs an integer from 1 to 999999, written as a string.", operator);
        }
    }

    private static void checkRegex(Cursor at, Operator operator, Optional<String> value) {
        var regex = value.orElse("");
        if (value.isEmpty() || (regex.isEmpty() && at.dialect() != Dialect.CHRONOS)) {
            at.invalid("%s needs a regular expression.", operator);
            return;
        }
        try {
            Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            at.invalid("'%s' is not a valid regular expression: %s.", Cursor.shorten(regex), e.getDescription());
        }
    }
}
