package io.moorage.batch.model;

import io.moorage.workload.json.Cursor;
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
            if (!NAME.matcher(name).matches()) {
                fields.invalidAt(
                        "name",
                        "Must be the name of an environment variable that does not start with MOORAGE_ or MESOS_.");
            } else if (parameters.putIfAbsent(name, parameter) != null) {
                fields.invalidAt("name", "Another parameter is also named '%s'.", name);
            } else if (jobs.stream().anyMatch(parameter::isSetBy)) {
                fields.invalidAt("name", "'%s' must not also be in 'env' or 'matrix'.", name);
            }
            fields.rejectUnknown();
        }
        return List.copyOf(parameters.values());
    }

    private boolean isSetBy(JobDefinition job) {
        return job.spec().env().containsKey(name)
                || job.spec().secrets().env().containsKey(name)
                || job.work().parameters(0).containsKey(name);
    }
}
