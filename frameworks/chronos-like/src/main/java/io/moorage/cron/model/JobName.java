package io.moorage.cron.model;

import com.fasterxml.jackson.annotation.JsonValue;
import io.moorage.api.WorkloadIds;
import io.moorage.framework.model.Result;
import java.util.Optional;
import java.util.regex.Pattern;

/** The name of a job: one that Chronos 2 or Chronos 3 allows, or in the format {@code moorage: 1} also a path. */
public record JobName(@JsonValue String value) implements Comparable<JobName> {
    /** Task ids carry the name and more. */
    public static final int LENGTH_MAX = 160;

    private static final Pattern LEGAL = Pattern.compile("(?! )[A-Za-z0-9_.# -]{1," + LENGTH_MAX + "}(?<! )");

    public JobName {
        if (value.contains("/") ? pathProblem(value).isPresent() : !legal(value)) {
            throw new IllegalArgumentException("Invalid job name '%s'.".formatted(value));
        }
    }

    public static Result<JobName> parse(String text) {
        return text.contains("/")
                ? pathProblem(text)
                        .map(problem -> Result.<JobName>malformed("Invalid job name '%.80s'. %s", text, problem))
                        .orElseGet(() -> new Result.Ok<>(new JobName(text)))
                : parseChronos(text);
    }

    /** A path must fit into the IDs of its runs, and differ from Chronos' routes {@code job/stat/NAME} and {@code job/success/NAME}. */
    private static Optional<String> pathProblem(String path) {
        var first = path.substring(0, path.indexOf('/'));
        return first.equals("stat") || first.equals("success")
                ? Optional.of("The first segment '%s' is reserved. Choose another name.".formatted(first))
                : WorkloadIds.problem(path, BatchWork.ID_PREFIX_LENGTH_MAX);
    }

    static Result<JobName> parseChronos(String text) {
        return legal(text)
                ? new Result.Ok<>(new JobName(text))
                : Result.malformed(
                        "Invalid job name '%.80s': use 1 to %d ASCII letters, digits, underscores, dots, dashes, '#' and inner spaces. The name must not consist only of dots.",
                        text, LENGTH_MAX);
    }

    /** Returns the name as part of a task ID, which scripts use unquoted in paths and URLs. Each replacement is illegal in a name. */
    public String inTaskId() {
        return value.replace(' ', '~').replace('#', '@').replace('/', '+');
    }

    /** Reverses {@link #inTaskId}. */
    public static JobName fromTaskId(String part) {
        return new JobName(part.replace('~', ' ').replace('@', '#').replace('+', '/'));
    }

    private static boolean legal(String text) {
        return LEGAL.matcher(text).matches() && !text.equals(".") && !text.equals("..");
    }

    @Override
    public int compareTo(JobName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
