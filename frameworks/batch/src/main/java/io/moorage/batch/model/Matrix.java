package io.moorage.batch.model;

import io.moorage.workload.json.Cursor;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The values of each parameter of a job. Combinations are numbered with the last name varying fastest. */
public record Matrix(SortedMap<String, List<String>> values) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    public Matrix {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    static Optional<Matrix> read(Cursor job) {
        var values = new TreeMap<String, List<String>>();
        job.entries("matrix", JobLimits.PARAMETERS_MAX).forEach((name, list) -> {
            if (!NAME.matcher(name).matches() || name.startsWith("MOORAGE_")) {
                list.invalid("Must be the name of an environment variable that does not start with MOORAGE_.");
            } else if (job.get("env").has(name)) {
                list.invalid("Must not also be in 'env'.");
            }
            values.put(
                    name,
                    list.elements(JobLimits.TASKS_MAX).stream()
                            .map(Matrix::text)
                            .toList());
        });
        var size = values.values().stream()
                .map(list -> BigInteger.valueOf(list.size()))
                .reduce(BigInteger::multiply)
                .orElse(BigInteger.ZERO);
        if (size.signum() == 0) {
            job.invalidAt("matrix", "Must have at least one parameter, and a list of values for each.");
            return Optional.empty();
        }
        if (size.compareTo(BigInteger.valueOf(JobLimits.TASKS_MAX)) > 0) {
            job.invalidAt(
                    "matrix",
                    "Too many combinations: %d (limit %d). Remove values, or split the job.",
                    size,
                    JobLimits.TASKS_MAX);
            return Optional.empty();
        }
        return Optional.of(new Matrix(values));
    }

    private static String text(Cursor value) {
        var node = value.node();
        return node.isNumber() || node.isBoolean()
                ? node.asText()
                : value.asText(Cursor.VALUE_LENGTH_MAX).orElse("");
    }

    int size() {
        int size = 1;
        for (var list : values.values()) {
            size *= list.size();
        }
        return size;
    }

    Map<String, String> combination(int number) {
        var chosen = new TreeMap<String, String>();
        int stride = size();
        for (var parameter : values.entrySet()) {
            var list = parameter.getValue();
            stride /= list.size();
            chosen.put(parameter.getKey(), list.get(number / stride % list.size()));
        }
        return chosen;
    }
}
