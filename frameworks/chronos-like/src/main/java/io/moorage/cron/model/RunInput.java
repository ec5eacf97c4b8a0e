package io.moorage.cron.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The values that a user passes to one manual run.
 *
 * @param arguments appended to the command
 * @param parameters environment variables, which override those of the job
 */
public record RunInput(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String arguments,

        Map<String, String> parameters) {
    public static final RunInput NONE = new RunInput("", Map.of());
    public static final int LENGTH_MAX = 8 * 1024;
    public static final int PARAMETERS_MAX = 100;

    private static final Pattern NAME = Pattern.compile("(?!CHRONOS_|MESOS_|MOORAGE_)[A-Za-z_]\\w*");

    public RunInput {
        parameters = Map.copyOf(parameters);
    }

    /** Returns an error message if the job cannot run with this input. */
    public Optional<String> problem(JobDefinition job) {
        if (arguments.length() > LENGTH_MAX || arguments.indexOf('\0') >= 0) {
            return Optional.of("The arguments must have at most %d characters and no NUL.".formatted(LENGTH_MAX));
        }
        if (!arguments.isEmpty()
                && job.batchWork().filter(work -> !work.isSingleTask()).isPresent()) {
            return Optional.of("The runs of '%s' have several tasks, so they take no arguments. Use parameters instead."
                    .formatted(job.name()));
        }
        int length = 0;
        for (var parameter : parameters.entrySet()) {
            var name = parameter.getKey();
            if (!NAME.matcher(name).matches()) {
                return Optional.of(
                        "Invalid parameter '%.60s': use a variable name that does not start with CHRONOS_, MESOS_ or MOORAGE_."
                                .formatted(name));
            }
            if (job.spec().secrets().env().containsKey(name)
                    || job.batchWork().filter(work -> work.hasSecretIn(name)).isPresent()) {
                return Optional.of("Parameter '%s' cannot override a secret. Use another name.".formatted(name));
            }
            length += name.length() + parameter.getValue().length();
        }
        return length > LENGTH_MAX
                ? Optional.of("The parameters are too long: %d characters (limit %d).".formatted(length, LENGTH_MAX))
                : Optional.empty();
    }
}
