package io.moorage.cron.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.AttemptFields;
import io.moorage.framework.model.SandboxCommand;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.spec.UnreachablePolicy;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Writes jobs as {@link JobFormatReader} reads them. */
public final class JobFormatWriter {
    private JobFormatWriter() {}

    /** Writes a job that is defined in the format. */
    public static ObjectNode write(JobDefinition job) {
        var json = job.batchWork().orElseThrow().definition();
        TaskFields.writeOwner(json, job.spec());
        job.spec().options().notifications().ifPresent(spec -> NotifyField.write(json, spec));
        return json.set("schedule", schedule(job));
    }

    /**
     * Writes a job in Chronos' syntax with the same behavior.
     *
     * @param retryAfter the framework's time before a retry
     * @param lost receives a message for each setting that the format cannot express
     */
    public static ObjectNode convert(JobDefinition job, Duration retryAfter, Consumer<String> lost) {
        var policy = job.policy();
        var labels = new TreeMap<>(Map.of(
                "owner",
                job.labels().owner(),
                "ownerName",
                job.labels().ownerName(),
                "description",
                job.labels().description()));
        labels.values().removeIf(String::isEmpty);
        boolean retries = policy.retries() > 0;
        var backoff = retries ? Duration.ofSeconds(Math.ceilDiv(retryAfter.toMillis(), 1000)) : Duration.ZERO;
        boolean retriesTimeout = !retries || policy.completionMax().isEmpty();
        var unreachable = new UnreachablePolicy(
                job.lostAfter(), retries && policy.unreachable().retry());
        var json = BundledFields.job().begin(job.name().value());
        TaskFields.write(json, job.spec().withCommand(olderCommand(job.spec())), lost);
        new AttemptFields(
                        policy.completionMax(),
                        policy.retries(),
                        new TreeSet<>(),
                        retriesTimeout,
                        true,
                        backoff,
                        unreachable)
                .write(json);
        labels.forEach((name, value) -> json.withObjectProperty("labels").put(name, value));
        json.put("priority", policy.highPriority() ? 1 : 0);

        Map.of(
                        RunVariable.LOWER_CASE_TASK_ID,
                        "MESOS_TASK_ID",
                        RunVariable.CHRONOS_JOB_RUN_ATTEMPT,
                        "MOORAGE_TRY, which starts at 1")
                .entrySet()
                .stream()
                .filter(variable -> json.toString().contains(variable.getKey().key()))
                .sorted(Map.Entry.comparingByKey())
                .forEach(variable ->
                        lost.accept("'%s': use %s.".formatted(variable.getKey().key(), variable.getValue())));
        policy.webhook().ifPresent(any -> lost.accept("'webhook': use 'notify', whose messages differ."));
        if (policy.async()) {
            lost.accept("'async': a run ends when its task exits.");
        }
        if (policy.dataProcessing()) {
            lost.accept("'dataProcessingJobType': tasks cannot report their progress.");
        }
        return json.set("schedule", schedule(job));
    }

    /** A job in Chronos' syntax does not enter its sandbox, so the command goes back to the image's directory. */
    private static TaskCommand olderCommand(TaskSpec spec) {
        var command = UrlCommand.resolve(spec.command());
        return SandboxCommand.entersSandbox(spec)
                        && command.shell()
                        && !command.line().isBlank()
                ? TaskCommand.ofShell("cd \"$OLDPWD\" || exit; " + command.line())
                : command;
    }

    private static ObjectNode schedule(JobDefinition job) {
        var policy = job.policy();
        var json = JsonText.object()
                .put("overlap", policy.overlap().name().toLowerCase(Locale.ROOT))
                .put("missedRuns", policy.missedRuns().name().toLowerCase(Locale.ROOT))
                .put("suspended", policy.disabled())
                .put("ignoreFailure", policy.softError());
        switch (job.trigger()) {
            case Trigger.Scheduled scheduled -> {
                json.put("at", scheduled.text()).put("startWithin", Units.text(scheduled.epsilon()));
                if (!scheduled.zone().isEmpty()) {
                    json.put("timeZone", scheduled.zone());
                }
            }
            case Trigger.Dependent(var parents) ->
                parents.forEach(parent -> json.withArrayProperty("after").add(parent.value()));
        }
        return json;
    }
}
