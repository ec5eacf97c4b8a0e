package io.moorage.batch.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.batch.model.JobDefinition.Work;
import io.moorage.framework.model.AttemptFields;
import io.moorage.framework.model.Result;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.ExecutorSpec;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.supervisor.MemberPort;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a job or workflow in the format {@code moorage: 1}. Errors are reported to the values. */
public final class JobFormatReader {
    private JobFormatReader() {}

    static FieldTable table(JsonNode definition) {
        return definition.path("kind").asText().equals("workflow") ? BundledFields.workflow() : BundledFields.job();
    }

    /** Reads a definition that has not been validated yet. */
    static <T> Result<T> read(JsonNode definition, Function<Values, T> reader) {
        var problems = new Problems(Dialect.NATIVE);
        var values = table(definition).read(definition, problems);
        var read = values.isValid() ? Optional.of(reader.apply(values)) : Optional.<T>empty();
        return JobReader.result(problems, "The definition is not valid", read::orElseThrow);
    }

    /** Returns the job, or the steps in the order of their dependencies. */
    public static List<JobDefinition> read(Values definition) {
        var id = JobReader.readId(definition.cursor());
        if (definition.has("schedule")) {
            definition.invalid("schedule", "Scheduled work must be submitted to the kind 'cron'.");
        }
        if (definition.json().toString().getBytes(StandardCharsets.UTF_8).length > JobLimits.DEFINITION_BYTES_MAX) {
            definition.invalid(
                    "",
                    "The definition with its defaults exceeds %d bytes. Move large content into files.",
                    JobLimits.DEFINITION_BYTES_MAX);
        }
        return definition.is("kind", "workflow")
                ? steps(id, definition)
                : List.of(job(id, definition, Optional.empty()));
    }

    /** Reads the stored record of one job. That of a step is its workflow without the other steps. */
    public static JobDefinition readStored(JsonNode stored, Optional<Step> step) {
        var definition = table(stored).read(stored);
        var job = step.map(one -> job(
                        one.jobId(),
                        definition.objectByName("steps").firstEntry().getValue(),
                        step))
                .orElseGet(() -> job(definition.text("id"), definition, step));
        definition.requireValid();
        return job;
    }

    private static List<JobDefinition> steps(String id, Values workflow) {
        var given = workflow.objectByName("steps");
        if (given.isEmpty()) {
            workflow.invalid("steps", "Must have at least one step.");
        }
        var nodes = new ArrayList<StepGraph.Node>();
        given.forEach(
                (name, step) -> nodes.add(new StepGraph.Node(Step.read(id, name, 0, step.cursor()), step.cursor())));
        var jobs = new LinkedHashMap<String, JobDefinition>();
        for (var node : StepGraph.sort(nodes)) {
            var step = node.step();
            var job = job(step.jobId(), Objects.requireNonNull(given.get(step.name())), Optional.of(step));
            jobs.put(step.name(), WorkflowReader.limitInputs(job, jobs, node.fields()));
        }
        WorkflowReader.checkTasks(jobs.values(), workflow.cursor());
        return List.copyOf(jobs.values());
    }

    private static JobDefinition job(String id, Values job, Optional<Step> step) {
        var work = work(job, step.isPresent());
        var attempts = AttemptFields.read(job);
        int ports = job.optionalInteger("ports").orElse(0);
        var served = step.isPresent() ? Optional.<MemberPort>empty() : served(job);
        // Only the placement of gangs assigns ports.
        boolean gang = job.flag("gang") || ports > 0 || served.isPresent();
        var options = new JobOptions(
                ports,
                job.optionalDuration("lease").map(JobFormatReader::seconds),
                job.optionalInteger("outputsFrom"),
                job.flag("partialOutputs"),
                job.flag("reuse"),
                Optional.of(job.flag("torchVariables")).filter(any -> gang),
                attempts.retryDisrupted(),
                job.root().textByName("labels"),
                true,
                served);
        var read = new JobDefinition(
                id,
                work,
                job.integer("concurrency"),
                spec(job),
                attempts.timeout().map(JobFormatReader::seconds),
                new RetryPolicy(
                        attempts.retries() + 1, attempts.exitCodes(), attempts.retryTimedOut(), attempts.backoff()),
                step.isPresent() ? List.of() : JobReader.readAfter(job.cursor(), id),
                job.root().optionalDuration("forgetAfter").map(JobFormatReader::seconds),
                job.integer("priority"),
                gang,
                attempts.unreachable(),
                options,
                step);
        check(read, job);
        return read;
    }

    private static Optional<MemberPort> served(Values job) {
        var port = MemberPort.readUnnamed(job);
        if (!port.listens() && port.checksHealth()) {
            job.invalid("health", "Needs 'port'.");
        }
        return Optional.of(port).filter(MemberPort::listens);
    }

    private static int seconds(Duration duration) {
        return Math.toIntExact(duration.toSeconds());
    }

    private static TaskSpec spec(Values job) {
        var parameters = job.root().objectByName("parameters").keySet();
        var spec = TaskFields.read(job, BatchSpecReader.launchVariables(job.json(), parameters));
        if (job.has("notify") != job.root().has("notify")) {
            spec = spec.withOptions(spec.options().withNotifications(NotifyField.read(job.root())));
        }
        spec = spec.withExecutor(executor(job, spec));
        // The work has the shell commands.
        return spec.command().shell() || job.has("tasks") ? spec.withCommand(TaskCommand.ofShell("")) : spec;
    }

    private static Optional<ExecutorSpec> executor(Values job, TaskSpec spec) {
        var program = job.optionalText("executor");
        if (program.isPresent()) {
            if (program.get().isBlank() || !(job.has("tasks") || spec.command().shell())) {
                job.invalid("executor", "Must be a path, and needs a shell command.");
            }
            Stream.of("outputs", "python", "models", "build", "token")
                    .filter(job::has)
                    .forEach(field -> job.invalid("executor", "Cannot be combined with '%s'.", field));
            if (!spec.mounts().isEmpty()
                    || !spec.secrets().onChange().isEmpty()
                    || spec.files().values().stream()
                            .anyMatch(file -> file.onChange().isPresent())) {
                job.invalid("executor", "Cannot be combined with named volumes or 'onChange'.");
            }
        }
        return program.map(ExecutorSpec.WithArguments::new);
    }

    private static Work work(Values job, boolean step) {
        var given = Stream.of("tasks", "matrix", "array").filter(job::has).toList();
        if (given.size() > 1) {
            job.invalid(given.get(1), "Cannot be combined with '%s'.", given.getFirst());
        }
        if (job.has("tasks") && job.has("command")) {
            job.invalid("command", "Cannot be combined with 'tasks', which lists one command per task.");
        } else if (!job.has("tasks")
                && !job.has("image")
                && !job.has("build")
                && job.json().path("command").asText().isEmpty()
                && job.texts("command").isEmpty()) {
            job.invalid("command", "Is required, unless the job has an image or 'tasks'.");
        }
        var command = job.json().path("command").asText();
        Work single = step ? new Work.Single(command) : new Work.Indexed(command, IndexRange.ofCount(1));
        Optional<Work> many = switch (given.isEmpty() ? "" : given.getFirst()) {
            case "tasks" -> JobReader.readTasks(job.cursor());
            case "matrix" -> Matrix.read(job.cursor()).map(matrix -> new Work.Combinations(command, matrix));
            case "array" -> JobReader.readRange(job.cursor()).map(range -> new Work.Indexed(command, range));
            default -> Optional.empty();
        };
        return many.orElse(single);
    }

    private static void check(JobDefinition job, Values fields) {
        job.options().check(fields.cursor(), Optional.of(job.work().range()));
        if (job.gang()) {
            JobReader.checkGang(fields.cursor(), job.tasks(), job.concurrency());
        }
        if (job.reuse()) {
            JobReader.checkReuse(fields.cursor(), job.spec(), job.gang(), Optional.of(job.work()));
            if (!job.spec().command().shell() || !job.options().retryDisrupted()) {
                fields.invalid(
                        "reuse", "Needs a shell command, and cannot be combined with 'retries.disrupted: false'.");
            }
        }
        if (job.retry().attempts() > JobLimits.ATTEMPTS_MAX) {
            fields.invalid("retries", "Must be at most %d.", JobLimits.ATTEMPTS_MAX - 1);
        }
        if (!job.retry().backoff().isZero() && (job.reuse() || (job.tasks() > 1 && !job.gang()))) {
            fields.invalid(
                    "backoff", "Needs a job with one task, or a gang. The tasks of an array are retried at once.");
        }
    }
}
