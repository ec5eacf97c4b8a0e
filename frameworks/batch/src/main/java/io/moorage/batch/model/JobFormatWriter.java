package io.moorage.batch.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.batch.model.JobDefinition.Work;
import io.moorage.framework.model.AttemptFields;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.NotifySpec;
import io.moorage.workload.spec.TaskFields;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes jobs of either syntax as {@link JobFormatReader} reads them.
 *
 * @param lost receives a message for each setting that the format cannot express
 */
public record JobFormatWriter(Consumer<String> lost) {
    /** For jobs that were read from the format, which  lose nothing. */
    public static final JobFormatWriter EXACT = new JobFormatWriter(message -> {});

    /** Writes one job, or steps of one workflow. */
    public ObjectNode write(List<JobDefinition> jobs) {
        var first = jobs.getFirst();
        var json = first.step()
                .map(step -> BundledFields.workflow().begin(step.workflow()))
                .orElseGet(() -> BundledFields.job().begin(first.id()));
        TaskFields.writeOwner(json, first.spec());
        for (var job : jobs) {
            job.step()
                    .map(step -> json.withObjectProperty("steps").putObject(step.name()))
                    .orElse(json)
                    .setAll(tasks(job));
        }
        json.put("forgetAfter", first.forgetAfterSeconds().map(Units::seconds).orElse("never"));
        first.options()
                .labels()
                .forEach((name, value) -> json.withObjectProperty("labels").put(name, value));
        first.spec().options().notifications().ifPresent(spec -> NotifyField.write(json, spec));
        return json;
    }

    public ObjectNode write(StoredDefinition stored) {
        var json = write(stored.jobs());
        var parameters = json.putObject("parameters");
        for (var parameter : stored.parameters()) {
            var fields = parameters.putObject(parameter.name());
            parameter.defaultValue().ifPresent(value -> fields.put("default", value));
        }
        return json;
    }

    /** Writes the fields that affect the tasks of a job or step. */
    public ObjectNode tasks(JobDefinition job) {
        var json = JsonText.object();
        TaskFields.writeProgram(json, job.spec().withExecutor(Optional.empty()), lost);
        job.spec().executor().ifPresent(executor -> json.put("executor", executor.program()));
        TaskFields.writePlacement(json, job.spec(), lost);
        json.remove(NotifySpec.FIELD);
        work(json, job);
        options(json, job);
        job.step().ifPresent(step -> json.setAll(step.toJson().<ObjectNode>without("name")));
        job.after().forEach(id -> json.withArrayProperty("after").add(id));
        var retry = job.retry();
        new AttemptFields(
                        job.timeoutSeconds().map(Duration::ofSeconds),
                        retry.attempts() - 1,
                        retry.exitCodes(),
                        retry.timedOut(),
                        job.options().retryDisrupted(),
                        retry.backoff(),
                        job.unreachable())
                .write(json);
        return json.put("concurrency", job.concurrency()).put("priority", job.priority());
    }

    private static void work(ObjectNode json, JobDefinition job) {
        if (job.spec().command().shell()) {
            json.put("command", job.work().command(0));
        }
        switch (job.work()) {
            case Work.Single single -> {}
            case Work.Indexed(var command, var range) -> {
                if (!range.equals(IndexRange.ofCount(range.count()))) {
                    json.put("array", range.toString());
                } else if (range.count() > 1 || job.step().isPresent()) {
                    json.put("array", range.count());
                }
            }
            case Work.Combinations(var command, var matrix) ->
                matrix.values()
                        .forEach((name, values) ->
                                values.forEach(json.withObjectProperty("matrix").putArray(name)::add));
            case Work.Listed(var commands) ->
                commands.forEach(json.<ObjectNode>without("command").putArray("tasks")::add);
        }
    }

    private void options(ObjectNode json, JobDefinition job) {
        var options = job.options();
        json.put("gang", job.gang() && (options.hostPorts() == 1 || job.tasks() > 1))
                .put("torchVariables", !job.gang() || options.hasTorchVariables());
        if (job.step().isEmpty()) {
            json.put("ports", options.ports())
                    .put("reuse", options.reuse())
                    .put("partialOutputs", options.partialOutputs());
            options.served().ifPresent(port -> port.write(json));
            options.outputsFrom().ifPresent(index -> json.put("outputsFrom", index));
        }
        options.leaseSeconds().ifPresent(seconds -> json.put("lease", Units.seconds(seconds)));
    }
}
