package io.moorage.batch.model;

import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An environment variable that each run of a stored definition sets.
 *
 * @param defaultValue empty if the parameter is required
 */
public record Parameter(String name, Optional<String> defaultValue) {
    private static final Pattern NAME = Pattern.compile("(?!MOORAGE_|MESOS_)[A-Za-z_][A-Za-z0-9_]*");

    /** Reads the parameters of a definition that has the given jobs. */
    static List<Parameter> readAll(Cursor definition, List<JobDefinition> jobs) {
        var parameters = new LinkedHashMap<String, Parameter>();
        for (var fields : definition.objects("parameters", JobLimits.PARAMETERS_MAX)) {
            var name = fields.text("name", "", JobLimits.NAME_LENGTH_MAX);
            var parameter = new Parameter(name, fields.text("default", Cursor.VALUE_LENGTH_MAX));
            if (NAME.matcher(name).matches() && parameters.putIfAbsent(name, parameter) != null) {
                fields.invalidAt("name", "Another parameter is also named '%s'.", name);
            } else {
                parameter.problem(jobs).ifPresent(message -> fields.invalidAt("name", "%s", message));
            }
            fields.rejectUnknown();
        }
        return List.copyOf(parameters.values());
    }

    /** Reads the parameters of a definition in the format {@code moorage: 1}. */
    static List<Parameter> readAll(Values definition, List<JobDefinition> jobs) {
        var parameters = new ArrayList<Parameter>();
        definition.objectByName("parameters").forEach((name, fields) -> {
            parameters.add(new Parameter(name, fields.optionalText("default")));
            parameters.getLast().problem(jobs).ifPresent(message -> fields.invalid("", "%s", message));
        });
        return parameters;
    }

    private Optional<String> problem(List<JobDefinition> jobs) {
        if (!NAME.matcher(name).matches()) {
            return Optional.of(
                    "Must be the name of an environment variable that does not start with MOORAGE_ or MESOS_.");
        }
        return Optional.of("'%s' must not also be in 'env' or 'matrix'.".formatted(name))
                .filter(any -> jobs.stream().anyMatch(this::isSetBy));
    }

    private boolean isSetBy(JobDefinition job) {
        return job.spec().env().containsKey(name)
                || job.spec().secrets().env().containsKey(name)
                || job.work().parameters(0).containsKey(name);
    }
}
