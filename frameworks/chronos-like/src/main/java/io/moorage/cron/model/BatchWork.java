package io.moorage.cron.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Role;
import io.moorage.framework.model.ImageTag;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.spec.Confinement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The job or workflow that each run submits to the batch framework.
 *
 * @param text the complete definition as JSON, without the fields that the schedule handles
 * @param authorRoles the roles to which its author was confined; empty for an operator
 * @param admitted whether the definition has passed the launch policy and names its user. Otherwise the author's limits apply to
 *     every run
 */
public record BatchWork(String text, List<Role> authorRoles, boolean admitted) {
    /** The batch framework's limit. A single task with more retries continues in a further batch job. */
    public static final int ATTEMPTS_MAX = 100;

    static final int ID_PREFIX_LENGTH_MAX = 55;

    /** Agents keep logs for as long. It removes the runs of a job that was deleted. */
    private static final String FORGET_AFTER = "7d";

    private static final String RUN_TIME = "MOORAGE_RUN_TIME";

    public BatchWork {
        authorRoles = List.copyOf(authorRoles);
    }

    /** Returns the ID of a run's batch job, which allows fewer characters than a name. The tag has eight. */
    public static String id(JobName job, String tag) {
        var prefix = job.value().replaceAll("[^\\w/-]", "_").replaceFirst("^(?=[_-])", "job");
        return prefix.substring(0, Math.min(prefix.length(), ID_PREFIX_LENGTH_MAX)) + "-" + tag;
    }

    /** Returns the scheduled job as the claims on named volumes spell it. */
    public String workload() {
        return VolumeUses.workload(definition());
    }

    static BatchWork of(ObjectNode definition, List<Role> authorRoles) {
        return new BatchWork(
                definition
                        .deepCopy()
                        .without(List.of("schedule", "notify", "source"))
                        .toString(),
                authorRoles,
                false);
    }

    public ObjectNode definition() {
        return (ObjectNode) ((Parsed.Document) JsonText.parse(text)).node();
    }

    public boolean isWorkflow() {
        return definition().has("steps");
    }

    /** Returns the images that a digest can be set for, by step. */
    public Map<String, String> tags() {
        var json = definition();
        var tasks = json.has("steps")
                ? json.get("steps").properties()
                : Map.<String, JsonNode>of(ImageTag.NO_STEP, json).entrySet();
        var tags = new TreeMap<String, String>();
        for (var task : tasks) {
            var image = task.getValue().path("image");
            image.optional("name")
                    .map(JsonNode::asText)
                    .filter(name -> ImageTag.isMutable(name)
                            && !image.path("pull").asText().equals("always"))
                    .ifPresent(name -> tags.put(task.getKey(), name));
        }
        return tags;
    }

    /** Returns whether each run has one task. */
    public boolean isSingleTask() {
        return isSingleTask(definition());
    }

    static boolean isSingleTask(JsonNode json) {
        return Stream.of("steps", "array", "matrix", "tasks").noneMatch(json::has)
                && !json.path("gang").asBoolean();
    }

    /**
     * Returns the definition of one run.
     *
     * @param attempt how many attempts the run has used
     * @param digests by step, for the images whose tags an earlier run has resolved
     */
    public ObjectNode run(
            JobDefinition job,
            String id,
            Instant due,
            Optional<Instant> rootTime,
            int attempt,
            RunInput input,
            Map<String, String> digests) {
        var json = definition().put("id", id).put("forgetAfter", FORGET_AFTER);
        var variables = new TreeMap<>(input.parameters());
        variables.put(RUN_TIME, Long.toString(due.toEpochMilli()));
        rootTime.ifPresent(
                at -> variables.put(RunVariable.MOORAGE_ROOT_RUN_TIME.key(), Long.toString(at.toEpochMilli())));
        tasks(json).forEach(task -> variables.forEach(task.withObjectProperty("env")::put));
        if (isSingleTask(json)) {
            completeTask(json, job, due, attempt, input.arguments());
        }
        digests.forEach((step, digest) -> {
            var task = step.equals(ImageTag.NO_STEP) ? json : json.path("steps").path(step);
            if (task.path("image") instanceof ObjectNode image) {
                image.put("name", image.path("name").asText() + "@" + digest);
            }
        });
        return json;
    }

    /** A single task gets the schedule's name and Chronos' variables, because it may have been converted from such a job. */
    private static void completeTask(ObjectNode json, JobDefinition job, Instant due, int attempt, String arguments) {
        var variables = RunVariable.ofJob(job, due);
        variables.put("MOORAGE_JOB", job.name().value());
        var env = json.withObjectProperty("env");
        variables.forEach((name, value) -> env.putIfAbsent(name, TextNode.valueOf(value)));

        if (!arguments.isEmpty()) {
            var command = job.spec().command().append(arguments);
            if (command.shell()) {
                json.put("command", command.line());
            } else {
                var words = json.putArray("command");
                Stream.concat(Stream.of(command.line()).filter(line -> !line.isBlank()), command.arguments().stream())
                        .forEach(words::add);
            }
        }

        int retries = Math.clamp(job.policy().retries() - attempt, 0, ATTEMPTS_MAX - 1);
        var fields = json.withObjectProperty("retries").put("count", retries);
        if (retries == 0) {
            fields.remove("exitCodes");
        }
    }

    BatchWork confined() {
        var json = definition();
        tasks(json).forEach(task -> task.put(Confinement.FIELD.name(), true));
        return new BatchWork(json.toString(), authorRoles, admitted);
    }

    /** Returns the work with the user that its admission has chosen. */
    public BatchWork admittedAs(Optional<String> user) {
        var json = definition();
        user.ifPresentOrElse(name -> json.put("user", name), () -> json.remove("user"));
        return new BatchWork(json.toString(), authorRoles, true);
    }

    /** Returns whether the job or any step gets this variable from a secret. */
    boolean hasSecretIn(String variable) {
        return tasks(definition())
                .anyMatch(task -> task.path("env").path(variable).isObject());
    }

    private static Stream<ObjectNode> tasks(ObjectNode definition) {
        return definition.has("steps")
                ? definition.get("steps").valueStream().map(ObjectNode.class::cast)
                : Stream.of(definition);
    }
}
