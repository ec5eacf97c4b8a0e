package io.moorage.cron.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FetchUri;
import io.moorage.cron.model.JobDefinition.Command;
import io.moorage.cron.model.JobDefinition.Labels;
import io.moorage.cron.model.JobDefinition.Policy;
import io.moorage.cron.result.Result;
import io.moorage.cron.schedule.Schedule;
import io.moorage.cron.schedule.ScheduleReader;
import io.moorage.workload.offer.AttributeConstraint;
import io.moorage.workload.offer.AttributeConstraint.Operator;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads job definitions as Chronos took them. Unknown fields are ignored, as it did. */
public final class JobReader {
    private static final Set<Operator> OPERATORS = EnumSet.of(Operator.EQUALS, Operator.LIKE, Operator.UNLIKE);
    public static final Duration EPSILON = Duration.ofSeconds(60);

    private static final Sizes DEFAULT_SIZES = new Sizes(0.1, 128, 256);
    private static final int DEFAULT_RETRIES = 2;
    private static final Pattern ADDRESS = Pattern.compile("(?i)(https?|ftps?)://.*", Pattern.DOTALL);

    private JobReader() {}

    /** A job with a schedule; one without any runs once, now. */
    public static Result<JobDefinition> readScheduled(ObjectNode json, Instant now) {
        var job = Fields.of(json);
        if (job.has("parents") && !job.node().get("parents").isEmpty()) {
            job.wrong("The job has parents. Submit it to /v1/scheduler/dependency, or remove 'parents'.");
        }
        return read(job, readSchedule(job, now));
    }

    /** Reads a job with parents. As in Chronos, its schedule is ignored. */
    public static Result<JobDefinition> readDependent(ObjectNode json) {
        var job = Fields.of(json);

        var parents = new TreeSet<JobName>();
        for (var parent : job.texts("parents", JobLimits.PARENTS_MAX, JobLimits.NAME_LENGTH_MAX)) {
            name(job, parent).ifPresent(parents::add);
        }
        if (parents.isEmpty()) {
            job.wrong("Field 'parents' must name at least one job.");
        }
        return read(job, Optional.of(new Trigger.Dependent(parents)));
    }

    private static Result<JobDefinition> read(Fields job, Optional<Trigger> trigger) {
        var name = name(job, job.text("name", "", JobLimits.TEXT_LENGTH_MAX));
        UnsupportedFields.checkJob(job);
        var command = readCommand(job);
        var sizes = new Sizes(
                size(job, "cpus", DEFAULT_SIZES.cpus(), JobLimits.CPUS_MAX),
                size(job, "mem", DEFAULT_SIZES.mem(), JobLimits.MEBIBYTES_MAX),
                size(job, "disk", DEFAULT_SIZES.disk(), JobLimits.MEBIBYTES_MAX));
        var role = RoleClaim.readRole(
                job.text("role", "*", JobLimits.NAME_LENGTH_MAX), problem -> job.wrong("%s", problem));
        long seconds = job.integer("maxCompletionTime", 0, 0, JobLimits.SECONDS_MAX);
        var policy = new Policy(
                (int) job.integer("retries", DEFAULT_RETRIES, 0, JobLimits.RETRIES_MAX),
                job.bool("disabled", false),
                job.bool("softError", false),
                job.bool("concurrent", false),
                job.bool("highPriority", false),
                job.bool("async", false),
                seconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds)));
        var constraints = readConstraints(job);
        var labels = new Labels(
                job.text("owner", "", JobLimits.TEXT_LENGTH_MAX),
                job.text("ownerName", "", JobLimits.TEXT_LENGTH_MAX),
                job.text("description", "", JobLimits.TEXT_LENGTH_MAX),
                job.text("runAsUser", "", JobLimits.NAME_LENGTH_MAX));
        int chars = job.node().toString().length();
        if (chars > JobLimits.DEFINITION_CHARS_MAX) {
            job.wrong(
                    "The definition is too large: %d characters (limit %d). Move large content into files.",
                    chars, JobLimits.DEFINITION_CHARS_MAX);
        }
        return job.problem()
                .<Result<JobDefinition>>map(Result.Refused::new)
                .orElseGet(() -> new Result.Ok<>(new JobDefinition(
                        name.orElseThrow(), trigger.orElseThrow(), command, sizes, role, policy, constraints, labels)));
    }

    private static Optional<JobName> name(Fields job, String text) {
        return switch (JobName.parse(text)) {
            case Result.Ok<JobName> ok -> Optional.of(ok.value());
            case Result.Refused<JobName> refused -> {
                job.wrong("%s", refused.sentence());
                yield Optional.empty();
            }
        };
    }

    private static double size(Fields job, String name, double absent, double max) {
        double value = job.number(name, absent, 0, max);
        return value == 0 ? absent : value;
    }

    private static Optional<Trigger> readSchedule(Fields job, Instant now) {
        var given = job.text("schedule", "", ScheduleReader.LENGTH_MAX).trim();
        var text = given.isEmpty() ? "R1//PT24H" : given;
        var zone = job.text("scheduleTimeZone", "", JobLimits.NAME_LENGTH_MAX);
        var epsilon = readEpsilon(job);
        return switch (ScheduleReader.read(text, zone, now)) {
            case Result.Ok<Schedule> ok ->
                // An absent start is now, once and for all: what is stored and shown has it.
                Optional.of(new Trigger.Scheduled(
                        text.contains("//") ? ok.value().text(Instant.EPOCH) : text, zone, ok.value(), epsilon));
            case Result.Refused<Schedule> refused -> {
                job.wrong("%s", refused.sentence());
                yield Optional.empty();
            }
        };
    }

    private static Duration readEpsilon(Fields job) {
        var text = job.text("epsilon", "", JobLimits.NAME_LENGTH_MAX);
        try {
            var epsilon = text.isEmpty() ? EPSILON : Duration.parse(text);
            if (!epsilon.isNegative() && epsilon.toSeconds() <= JobLimits.SECONDS_MAX) {
                return epsilon;
            }
        } catch (DateTimeException noDuration) {
            // The same sentence as for any other text that is no length of time.
        }
        job.wrong("Field 'epsilon' is '%.60s', but must be a duration of at most ten years, such as PT60S.", text);
        return EPSILON;
    }

    private static Command readCommand(Fields job) {
        var line = job.text("command", "", JobLimits.COMMAND_LENGTH_MAX);
        var container =
                job.object("container").filter(given -> !given.node().isEmpty()).map(JobReader::readContainer);
        if (line.isBlank() && container.isEmpty()) {
            job.wrong("Field 'command' must not be empty.");
        } else if (ADDRESS.matcher(line).matches()) {
            job.wrong(
                    "Field 'command' is a URL, but fetching commands is not supported yet. Add the URL to 'uris' and set 'command' to run the downloaded file.");
        }
        return new Command(
                line,
                job.bool("shell", true),
                job.texts("arguments", JobLimits.ARGUMENTS_MAX, JobLimits.TEXT_LENGTH_MAX),
                readEnvironment(job),
                readFetch(job),
                container);
    }

    /** In either of Chronos' two forms; one that was written back has both. */
    private static List<FetchUri> readFetch(Fields job) {
        var fetch = job.objects("fetch", JobLimits.VOLUMES_MAX).stream()
                .map(JobReader::readFetched)
                .toList();
        var uris = job.texts("uris", JobLimits.VOLUMES_MAX, JobLimits.TEXT_LENGTH_MAX);
        var both = fetch.stream().map(FetchUri::value).toList();
        if (!fetch.isEmpty() && !uris.isEmpty() && !both.equals(uris)) {
            job.wrong("Fields 'fetch' and 'uris' conflict. Specify only one of them.");
        }
        if (uris.stream().anyMatch(String::isBlank)) {
            job.wrong("Field 'uris' contains an empty URI.");
            return List.of();
        }
        return fetch.isEmpty() ? uris.stream().map(FetchUri::of).toList() : fetch;
    }

    private static FetchUri readFetched(Fields entry) {
        var uri = entry.text("uri", "", JobLimits.TEXT_LENGTH_MAX);
        if (uri.isBlank()) {
            entry.wrong("An entry of field 'fetch' has no 'uri'.");
            return FetchUri.of("none");
        }
        return new FetchUri(
                uri,
                entry.bool("executable", false),
                entry.bool("extract", true),
                Optional.of(entry.text("output_file", "", JobLimits.TEXT_LENGTH_MAX))
                        .filter(path -> !path.isEmpty()));
    }

    private static Map<String, String> readEnvironment(Fields job) {
        var environment = new LinkedHashMap<String, String>();
        for (var variable : job.objects("environmentVariables", JobLimits.ENVIRONMENT_MAX)) {
            var name = variable.text("name", "", JobLimits.TEXT_LENGTH_MAX);
            if (name.isEmpty() || name.indexOf('=') >= 0) {
                job.wrong(
                        "Invalid environment variable name '%.60s': must not be empty or contain an equals sign.",
                        name);
            }
            environment.put(name, variable.text("value", "", JobLimits.TEXT_LENGTH_MAX));
        }
        return environment;
    }

    private static JobContainer readContainer(Fields container) {
        UnsupportedFields.checkContainer(container);
        var type = container.text("type", "DOCKER", JobLimits.NAME_LENGTH_MAX).toUpperCase(Locale.ROOT);
        if (!type.equals("MESOS") && !type.equals("DOCKER")) {
            container.wrong("Field 'type' of the container is '%.60s', but must be DOCKER or MESOS.", type);
        }
        var image = container.text("image", "", JobLimits.TEXT_LENGTH_MAX);
        if (image.isBlank()) {
            container.wrong("A container needs an image. Specify the image name.");
        }
        return new JobContainer(
                type,
                image,
                readNetwork(container),
                container.objects("volumes", JobLimits.VOLUMES_MAX).stream()
                        .map(JobReader::readVolume)
                        .toList(),
                container.objects("parameters", JobLimits.PARAMETERS_MAX).stream()
                        .map(parameter -> new ContainerInfo.Parameter(
                                parameter.text("key", "", JobLimits.TEXT_LENGTH_MAX),
                                parameter.text("value", "", JobLimits.TEXT_LENGTH_MAX)))
                        .toList(),
                container.bool("forcePullImage", false));
    }

    private static ContainerInfo.Network readNetwork(Fields container) {
        var network =
                container.text("network", "HOST", JobLimits.NAME_LENGTH_MAX).toUpperCase(Locale.ROOT);
        return switch (network) {
            case "HOST" -> ContainerInfo.Network.HOST;
            case "BRIDGE" -> ContainerInfo.Network.BRIDGE;
            default -> {
                container.wrong("Field 'network' is '%.60s', but must be HOST or BRIDGE.", network);
                yield ContainerInfo.Network.HOST;
            }
        };
    }

    private static ContainerInfo.Volume readVolume(Fields volume) {
        if (volume.has("external") || volume.has("persistent")) {
            volume.wrong("Only host volumes are supported. Specify a hostPath.");
        }
        var hostPath = volume.text("hostPath", "", JobLimits.TEXT_LENGTH_MAX);
        var containerPath = volume.text("containerPath", "", JobLimits.TEXT_LENGTH_MAX);
        if (hostPath.isEmpty() || containerPath.isEmpty()) {
            volume.wrong("A volume needs a hostPath and a containerPath.");
        }
        var mode = volume.text("mode", "RW", JobLimits.NAME_LENGTH_MAX).toUpperCase(Locale.ROOT);
        if (!mode.equals("RO") && !mode.equals("RW")) {
            volume.wrong("Field 'mode' of a volume is '%.60s', but must be RO or RW.", mode);
        }
        return new ContainerInfo.Volume(hostPath, containerPath, mode.equals("RO"));
    }

    private static List<AttributeConstraint> readConstraints(Fields job) {
        var constraints = new ArrayList<AttributeConstraint>();
        for (var parts : job.elements("constraints", JobLimits.CONSTRAINTS_MAX)) {
            constraint(parts)
                    .ifPresentOrElse(
                            constraints::add,
                            () -> job.wrong(
                                    "Invalid constraint %.200s: expected [attribute, operator, value] with one of the operators %s and a valid value.",
                                    parts, OPERATORS));
        }
        return constraints;
    }

    private static Optional<AttributeConstraint> constraint(JsonNode parts) {
        if (!parts.isArray()
                || parts.size() != 3
                || !parts.valueStream().allMatch(part -> part.isValueNode() && !part.isNull())) {
            return Optional.empty();
        }
        var value = parts.get(2).asText();
        return OPERATORS.stream()
                .filter(operator -> operator.name().equals(parts.get(1).asText()))
                .filter(operator -> operator == Operator.EQUALS || isPattern(value))
                .findFirst()
                .map(operator -> new AttributeConstraint(parts.get(0).asText(), operator, value));
    }

    private static boolean isPattern(String text) {
        try {
            Pattern.compile(text);
            return true;
        } catch (PatternSyntaxException noPattern) {
            return false;
        }
    }
}
