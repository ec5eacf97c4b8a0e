package io.moorage.batch.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.batch.model.JobDefinition.Work;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.SharedFields;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.spec.UnreachablePolicy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Reads jobs. A field that it does not know is refused: one that nobody acts on would be a promise that nobody keeps. */
public final class JobReader {
    private JobReader() {}

    public static Result<JobDefinition> read(JsonNode node) {
        return read(node, Optional.empty());
    }

    /** Reads a job that may be a step of a workflow. */
    public static Result<JobDefinition> read(JsonNode node, Optional<Step> step) {
        return read(node, step, Set.of());
    }

    static Result<JobDefinition> read(JsonNode node, Optional<Step> step, Set<String> parameters) {
        if (!node.isObject()) {
            return Result.refused(Kind.MALFORMED, "The job definition must be a JSON object.");
        }
        var problems = new Problems(Dialect.NATIVE);
        var fields = new Cursor(withImage((ObjectNode) node, step.isPresent(), problems), problems);
        var id = readId(fields);
        var work = readWork(fields, step.isPresent());
        int concurrency =
                fields.integer("concurrency", 1, JobLimits.CONCURRENCY_MAX).orElse(JobLimits.CONCURRENCY_DEFAULT);
        var spec = new BatchSpecReader(parameters).read(fields);
        var timeout = fields.integer("timeoutSeconds", 1, JobLimits.SECONDS_MAX);
        var retry = readRetry(fields);

        var after = readAfter(fields, id);
        var forgetAfter = fields.integer("forgetAfterSeconds", 1, JobLimits.SECONDS_MAX);
        int priority = fields.integer("priority", 0, -JobLimits.PRIORITY_MAX, JobLimits.PRIORITY_MAX);
        var options = JobOptions.read(fields, work.map(Work::range), step.isPresent());
        // Only the placement of gangs assigns ports.
        boolean gang = fields.bool("gang", false) || options.ports() > 0;
        if (gang && work.isPresent()) {
            checkGang(fields, work.get().range().count(), concurrency);
        }
        if (options.reuse()) {
            checkReuse(fields, spec, gang, work);
        }
        var unreachable = UnreachablePolicy.read(fields);
        fields.rejectUnknown();
        return result(
                problems,
                "The job is not valid",
                () -> new JobDefinition(
                        id,
                        work.orElseThrow(),
                        concurrency,
                        spec,
                        timeout,
                        retry,
                        after,
                        forgetAfter,
                        priority,
                        gang,
                        unreachable,
                        options,
                        step));
    }

    /** Moves {@code image} into the container, which a step may have inherited. {@link SpecReader} reads {@code workdir} itself. */
    private static JsonNode withImage(ObjectNode job, boolean step, Problems problems) {
        if (!job.has(SharedFields.IMAGE)) {
            return job;
        }
        var unused = new Cursor(job, problems).text(SharedFields.IMAGE, Cursor.VALUE_LENGTH_MAX);
        if (job.hasNonNull(SharedFields.IMAGE) && job.at("/container/docker").has(SharedFields.IMAGE) && !step) {
            new Cursor(job, problems)
                    .invalidAt(SharedFields.IMAGE, "Cannot be combined with 'container.docker.image'.");
        }
        var converted = SharedFields.toBatch(job.deepCopy().without(SharedFields.WORKDIR));
        return job.has(SharedFields.WORKDIR)
                ? converted.set(SharedFields.WORKDIR, job.get(SharedFields.WORKDIR))
                : converted;
    }

    static <T> Result<T> result(Problems problems, String message, Supplier<T> value) {
        var details = Refusal.detailsOf(problems.all().stream());
        return details.isEmpty()
                ? new Result.Ok<>(value.get())
                : new Result.Refused<>(Refusal.of(Kind.INVALID, message, details));
    }

    static void checkReuse(Cursor fields, TaskSpec spec, boolean gang, Optional<Work> work) {
        if (gang || spec.executor().isPresent()) {
            fields.invalidAt("reuse", "Cannot be combined with 'gang', 'ports' or 'executor'.");
        }
        if (!spec.options().outputs().isEmpty()) {
            fields.invalidAt(
                    "outputs",
                    "Cannot be combined with 'reuse', whose indexes share a sandbox. Write to the file $MOORAGE_RESULT.");
        }
        if (work.orElse(null) instanceof Work.Combinations(var command, var matrix)) {
            int longest = matrix.values().values().stream()
                    .mapToInt(values ->
                            values.stream().mapToInt(String::length).max().orElse(0))
                    .sum();
            if (longest > JobLimits.REUSE_PARAMETER_CHARS_MAX) {
                fields.invalidAt(
                        "matrix",
                        "With 'reuse', the values of one task can have %d characters together; got %d.",
                        JobLimits.REUSE_PARAMETER_CHARS_MAX,
                        longest);
            }
        }
    }

    static void checkGang(Cursor fields, int members, int concurrency) {
        if (members > Gang.MEMBERS_MAX) {
            fields.invalidAt("gang", "Too many members: %d (limit %d).", members, Gang.MEMBERS_MAX);
        } else if (concurrency < members) {
            fields.invalidAt("concurrency", "Must be at least %d, because all members of a gang run at once.", members);
        }
    }

    static List<String> readAfter(Cursor fields, String id) {
        var after = fields.texts("after", JobLimits.AFTER_MAX, JobLimits.NAME_LENGTH_MAX);
        for (var other : after) {
            if (JobDefinition.idProblem(other).isPresent() || other.equals(id)) {
                fields.invalidAt("after", "'%s' must be the ID of another job.", Cursor.shorten(other));
            }
        }
        return after.stream().distinct().toList();
    }

    static String readId(Cursor fields) {
        var given = fields.text("id", JobLimits.NAME_LENGTH_MAX);
        var id = given.orElse("");
        if (!fields.has("id")) {
            fields.invalidAt("id", "Is missing. Give the job an ID, such as 'nightly'.");
        }
        given.flatMap(JobDefinition::idProblem)
                .ifPresent(problem -> fields.invalidAt("id", "Invalid job ID '%s'. %s", Cursor.shorten(id), problem));
        return id;
    }

    private static Optional<Work> readWork(Cursor fields, boolean step) {
        if (fields.has("tasks")) {
            for (var other : List.of("command", "array", "matrix")) {
                if (fields.has(other)) {
                    fields.invalidAt(
                            other,
                            "Cannot be combined with 'tasks', which lists one command per task. Use either 'tasks' or 'command' with 'array'.");
                }
            }
            return readTasks(fields);
        }
        if (step && fields.has("args")) {
            fields.invalidAt("args", "A step of a workflow needs a 'command' instead.");
        }
        var command = fields.has("args") ? "" : fields.requiredText("command", JobLimits.COMMAND_LENGTH_MAX);
        if (fields.has("matrix")) {
            if (fields.has("array")) {
                fields.invalidAt("array", "Cannot be combined with 'matrix'. Add a parameter instead.");
            }
            return Matrix.read(fields).map(matrix -> new Work.Combinations(command, matrix));
        }
        if (!fields.has("array")) {
            return Optional.of(step ? new Work.Single(command) : new Work.Indexed(command, IndexRange.ofCount(1)));
        }
        return readRange(fields).map(range -> new Work.Indexed(command, range));
    }

    static Optional<Work> readTasks(Cursor fields) {
        var commands = fields.texts("tasks", JobLimits.LISTED_TASKS_MAX, JobLimits.COMMAND_LENGTH_MAX);
        if (commands.isEmpty() || commands.stream().anyMatch(String::isBlank)) {
            fields.invalidAt("tasks", "Must be a list of 1 to %d non-empty commands.", JobLimits.LISTED_TASKS_MAX);
            return Optional.empty();
        }
        return Optional.of(new Work.Listed(commands));
    }

    static Optional<IndexRange> readRange(Cursor fields) {
        var given = fields.get("array");
        if (given.isNumber()) {
            return fields.integer("array", 1, JobLimits.TASKS_MAX).map(IndexRange::ofCount);
        }
        if (given.asText().matches("[0-9]+")) {
            fields.invalidAt(
                    "array",
                    "Must be a count from 1 to %d without quotes or leading zeros, or a range such as \"7-7\" for one index; got %s.",
                    JobLimits.TASKS_MAX,
                    Cursor.shorten(given.toString()));
            return Optional.empty();
        }
        var range = IndexRange.parse(given.asText());
        if (range.isEmpty()) {
            fields.invalidAt(
                    "array",
                    "The value is %s, but must be a count such as 100, or a range of indices such as \"0-99\" or \"10-100:5\".",
                    Cursor.shorten(given.toString()));
        } else if (range.get().count() > JobLimits.TASKS_MAX) {
            fields.invalidAt(
                    "array",
                    "Too many tasks: %d (limit %d). Split the work into several jobs.",
                    range.get().count(),
                    JobLimits.TASKS_MAX);
        }
        return range;
    }

    private static RetryPolicy readRetry(Cursor fields) {
        var retry = fields.object("retry");
        if (retry.isEmpty()) {
            return RetryPolicy.NEVER;
        }
        var at = retry.get();
        var attempts = at.integer("attempts", 1, JobLimits.ATTEMPTS_MAX);
        if (!at.has("attempts")) {
            at.invalidAt(
                    "attempts", "Specify the total number of attempts per task, from 1 to %d.", JobLimits.ATTEMPTS_MAX);
        }
        var codes = new TreeSet<Integer>();
        for (var entry : at.array("exitCodes", JobLimits.EXIT_CODE_MAX)) {
            var code = entry.node();
            if (code.isInt() && code.intValue() >= 1 && code.intValue() <= JobLimits.EXIT_CODE_MAX) {
                codes.add(code.intValue());
            } else {
                at.invalidAt(
                        "exitCodes",
                        "Invalid failure exit code %s: must be an integer from 1 to %d.",
                        Cursor.shorten(code.toString()),
                        JobLimits.EXIT_CODE_MAX);
            }
        }
        if (at.has("exitCodes") && codes.isEmpty()) {
            at.invalidAt("exitCodes", "Must list at least one exit code. Omit the field to retry after any failure.");
        }
        at.rejectUnknown();
        return new RetryPolicy(attempts.orElse(1), codes);
    }
}
