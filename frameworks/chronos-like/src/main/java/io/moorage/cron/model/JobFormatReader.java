package io.moorage.cron.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.cron.model.JobDefinition.Labels;
import io.moorage.cron.model.JobDefinition.Policy;
import io.moorage.cron.schedule.ScheduleReader;
import io.moorage.framework.model.AttemptFields;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/** Reads a scheduled job or workflow in the format {@code moorage: 1}. */
public final class JobFormatReader {
    private static final Duration START_WITHIN = Duration.ofMinutes(1);

    private JobFormatReader() {}

    public static FieldTable table(JsonNode definition) {
        return definition.path("kind").asText().equals("workflow") ? BundledFields.workflow() : BundledFields.job();
    }

    /**
     * Returns the job, or empty after reporting errors. The batch framework must validate its tasks.
     *
     * @param authorRoles see {@link BatchWork}
     * @param now the start of an interval that has none
     */
    public static Optional<JobDefinition> read(Values job, List<Role> authorRoles, Instant now) {
        var name = JobName.parse(job.text("id")).orElseReport(refusal -> job.invalid("id", "%s", refusal.message()));
        check(job);
        var schedule = job.object("schedule");
        var trigger = schedule.flatMap(fields -> trigger(fields, now));
        if (!job.isValid()) {
            return Optional.empty();
        }
        var task = job.objectByName("steps").values().stream().findFirst().orElse(job);
        var attempts = AttemptFields.read(task);
        var spec = spec(job, task);
        var work = job.json().deepCopy();
        if (BatchWork.isSingleTask(work)) {
            // One spelling, so that a file is equal to the record that release 0.5 stored for it.
            var normal = JsonText.object();
            TaskFields.write(normal, spec, message -> {});
            attempts.write(normal);
            work.setAll(normal);
        }
        var labels = job.textByName("labels");
        return Optional.of(new JobDefinition(
                        name.orElseThrow(),
                        trigger.orElseThrow(),
                        spec,
                        policy(schedule.orElseThrow(), attempts, task.integer("priority") > 0),
                        new Labels(
                                labels.getOrDefault("owner", ""),
                                labels.getOrDefault("ownerName", ""),
                                labels.getOrDefault("description", ""),
                                spec.user().orElse(""),
                                List.of(),
                                labels),
                        new Behavior(RetryRule.standard(attempts.backoff(), attempts.retryTimedOut()), false),
                        Optional.of(BatchWork.of(work, authorRoles))))
                .filter(any -> job.isValid());
    }

    private static void check(Values job) {
        if (!job.has("schedule")) {
            job.invalid("schedule", "Is required. Work without a schedule must be submitted to the kind 'batch'.");
        }
        if (job.has("after")) {
            job.invalid(
                    "after",
                    "Cannot be combined with 'schedule'. To run after other scheduled work, write schedule: {after: [ID]}.");
        }
        if (job.has("lease")) {
            job.invalid("lease", "Cannot be combined with 'schedule', whose runs have no client to renew it.");
        }
        if (job.has("parameters")) {
            job.invalid(
                    "parameters",
                    "Cannot be combined with 'schedule'. Use 'env', which 'moor jobs ID --now --param' can override.");
        }
        if (!job.is("forgetAfter", "never")) {
            job.invalid("forgetAfter", "Cannot be combined with 'schedule', which keeps the latest runs.");
        }
        if (job.has("steps") ? job.objectByName("steps").isEmpty() : job.is("kind", "workflow")) {
            job.invalid("steps", "Must have at least one step.");
        }
        if (job.json().toString().length() > JobLimits.DEFINITION_CHARS_MAX) {
            job.invalid(
                    "",
                    "The definition with its defaults exceeds %d characters. Move large content into files.",
                    JobLimits.DEFINITION_CHARS_MAX);
        }
    }

    /** Returns the specification that stands for the work in lists. That of a workflow is its first step's. */
    private static TaskSpec spec(Values job, Values task) {
        var spec = TaskFields.read(task, name -> true);
        return job.has("steps")
                ? spec.withCommand(TaskCommand.ofShell(""))
                        .withOptions(spec.options().withNotifications(NotifyField.read(job)))
                : spec;
    }

    private static Optional<Trigger> trigger(Values schedule, Instant now) {
        if (schedule.has("at") == schedule.has("after")) {
            schedule.invalid("", "Must have either 'at' or 'after'.");
            return Optional.empty();
        }
        if (schedule.has("after")) {
            var parents = new TreeSet<JobName>();
            schedule.texts("after")
                    .forEach(parent -> JobName.parse(parent)
                            .orElseReport(refusal -> schedule.invalid("after", "%s", refusal.message()))
                            .ifPresent(parents::add));
            return Optional.of(new Trigger.Dependent(parents));
        }
        var text = schedule.text("at").strip();
        var zone = schedule.optionalText("timeZone").orElse("");
        return ScheduleReader.read(text, zone, now)
                .orElseReport(refusal ->
                        schedule.invalid("", "%s", refusal.message().replace("'scheduleTimeZone'", "'timeZone'")))
                .map(slots -> new Trigger.Scheduled(
                        text.contains("//") ? slots.text(Instant.EPOCH) : text,
                        zone,
                        slots,
                        schedule.optionalDuration("startWithin").orElse(START_WITHIN)));
    }

    private static Policy policy(Values schedule, AttemptFields attempts, boolean highPriority) {
        return new Policy(
                attempts.retries(),
                schedule.flag("suspended"),
                schedule.flag("ignoreFailure"),
                Overlap.valueOf(schedule.text("overlap").toUpperCase(Locale.ROOT)),
                highPriority,
                false,
                attempts.timeout(),
                MissedRuns.valueOf(schedule.text("missedRuns").toUpperCase(Locale.ROOT)),
                attempts.unreachable(),
                Optional.empty(),
                false);
    }
}
