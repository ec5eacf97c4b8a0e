package io.moorage.cron.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cron.model.JobDefinition.Labels;
import io.moorage.cron.model.JobDefinition.Policy;
import io.moorage.cron.schedule.ScheduleReader;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.ExecutorSpec;
import io.moorage.workload.spec.UnreachablePolicy;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads job definitions as Chronos took them. Unknown fields are ignored, as it did. */
public final class JobReader {

    public static final Duration EPSILON = Duration.ofSeconds(60);

    /** The schedule of a job that has none. */
    public static final String ONCE = "R1//PT24H";

    private static final int DEFAULT_RETRIES = 2;

    private JobReader() {}

    /** A job with a schedule; one without any runs once, now. */
    public static Result<JobDefinition> readScheduled(ObjectNode json, Instant now) {
        var job = new Cursor(json, new Problems(Dialect.CHRONOS));
        if (job.has("parents") && !job.node().get("parents").isEmpty()) {
            job.invalid("The job has parents. Submit it to /v1/scheduler/dependency, or remove 'parents'.");
        }
        return read(job, readSchedule(job, now));
    }

    /** Reads a job with parents. As in Chronos, its schedule is ignored. */
    public static Result<JobDefinition> readDependent(ObjectNode json) {
        var job = new Cursor(json, new Problems(Dialect.CHRONOS));

        var parents = new TreeSet<JobName>();
        for (var parent : job.texts("parents", JobLimits.PARENTS_MAX, JobLimits.NAME_LENGTH_MAX)) {
            // A job inherits the parents of a deleted one, which may have paths.
            JobName.parse(parent)
                    .orElseReport(refusal -> job.invalid("%s", refusal.message()))
                    .ifPresent(parents::add);
        }
        if (parents.isEmpty()) {
            job.invalid("Field 'parents' must name at least one job.");
        }
        return read(job, Optional.of(new Trigger.Dependent(parents)));
    }

    private static Result<JobDefinition> read(Cursor job, Optional<Trigger> trigger) {
        var name = name(job, job.text("name", "", JobLimits.TEXT_LENGTH_MAX));

        var persistent = Stream.of(job.node().at("/container/volumes"))
                .filter(JsonNode::isArray)
                .flatMap(JsonNode::valueStream)
                .filter(volume -> volume.hasNonNull("persistent"))
                .<JsonNode>map(JsonNode::deepCopy)
                .toList();
        var spec = new CronSpecReader().read(job);
        boolean hasData = spec.executor().orElse(null) instanceof ExecutorSpec.WithData executor
                && !executor.data().isEmpty();
        if (spec.command().line().isBlank() && spec.image().isEmpty() && !hasData) {
            job.invalidAt("command", "Must not be empty.");
        }
        var policy = readPolicy(job);

        var labels = new Labels(
                job.text("owner", "", JobLimits.TEXT_LENGTH_MAX),
                job.text("ownerName", "", JobLimits.TEXT_LENGTH_MAX),
                job.text("description", "", JobLimits.TEXT_LENGTH_MAX),
                job.text("runAsUser", "", JobLimits.NAME_LENGTH_MAX),
                persistent,
                Map.of());
        int chars = job.node().toString().length()
                + persistent.stream()
                        .mapToInt(volume -> volume.get("persistent").toString().length())
                        .sum();
        if (chars > JobLimits.DEFINITION_CHARS_MAX) {
            job.invalid(
                    "The definition is too large: %d characters (limit %d). Move large content into files.",
                    chars, JobLimits.DEFINITION_CHARS_MAX);
        }
        return Result.unless(
                firstProblem(job),
                () -> new JobDefinition(
                        name.orElseThrow(),
                        trigger.orElseThrow(),
                        spec,
                        policy,
                        labels,
                        Behavior.CHRONOS,
                        Optional.empty()));
    }

    private static Policy readPolicy(Cursor job) {
        long seconds = job.integer("maxCompletionTime", 0, 0, JobLimits.SECONDS_MAX);
        return new Policy(
                job.integer("retries", DEFAULT_RETRIES, 0, JobLimits.RETRIES_MAX),
                job.bool("disabled", false),
                job.bool("softError", false),
                job.choice("overlap", Overlap.class, job.bool("concurrent", false) ? Overlap.ALLOW : Overlap.FORBID),
                job.bool("highPriority", false),
                job.bool("async", false),
                seconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds)),
                job.choice("missedRuns", MissedRuns.class, MissedRuns.SKIP),
                UnreachablePolicy.read(job),
                job.object("webhook").map(Webhook::read),
                job.bool("dataProcessingJobType", false));
    }

    private static Optional<JobName> name(Cursor job, String text) {
        if (text.isEmpty() && !job.has("name")) {
            job.invalid("The job name is missing. Specify one, such as 'nightly'.");
            return Optional.empty();
        }
        return JobName.parseChronos(text).orElseReport(refusal -> job.invalid("%s", refusal.message()));
    }

    private static Optional<Trigger> readSchedule(Cursor job, Instant now) {
        var given = job.text("schedule", "", ScheduleReader.LENGTH_MAX).trim();
        var text = given.isEmpty() ? ONCE : given;
        var zone = job.text("scheduleTimeZone", "", JobLimits.NAME_LENGTH_MAX);
        var epsilon = readEpsilon(job);
        // An absent start is stored and shown as the time of submission.
        return ScheduleReader.read(text, zone, now)
                .orElseReport(refusal -> job.invalid("%s", refusal.message()))
                .map(schedule -> new Trigger.Scheduled(
                        text.contains("//") ? schedule.text(Instant.EPOCH) : text, zone, schedule, epsilon));
    }

    private static Duration readEpsilon(Cursor job) {
        var text = job.text("epsilon", "", JobLimits.NAME_LENGTH_MAX);
        try {
            var epsilon = text.isEmpty() ? EPSILON : ScheduleReader.duration(text);
            if (!epsilon.isNegative() && epsilon.toSeconds() <= JobLimits.SECONDS_MAX) {
                return epsilon;
            }
        } catch (DateTimeException noDuration) {
            // The same sentence as for any other text that is no length of time.
        }
        job.invalid("Field 'epsilon' is '%.60s', but must be a duration of at most ten years, such as PT60S.", text);
        return EPSILON;
    }

    /** Rejects a document for its first problem, because Chronos' errors have no list of paths. */
    public static Optional<Refusal> firstProblem(Cursor document) {
        return document.problems().all().stream()
                .findFirst()
                .map(problem -> Refusal.of(Kind.MALFORMED, message(problem)));
    }

    private static String message(Problems.Problem problem) {
        if (problem.path().isEmpty()) {
            return problem.message();
        }
        var path = problem.path().replaceFirst("(/\\d+)+$", "");
        var field = "Field '%s'".formatted(path.substring(path.lastIndexOf('/') + 1));
        var subject = problem.path().lastIndexOf('/') == 0 ? field : "%s (at %s)".formatted(field, problem.path());
        return problem.message().startsWith("Must ")
                ? subject + " m" + problem.message().substring(1)
                : subject + " is invalid. " + problem.message();
    }
}
