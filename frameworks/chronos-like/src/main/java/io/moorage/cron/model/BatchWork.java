package io.moorage.cron.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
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
 * The array, gang or workflow that each run submits to the batch framework.
 *
 * @param text the complete definition as JSON, without the fields that the schedule handles
 * @param authorRoles the roles to which its author was confined, whose limits apply to every run; empty for an operator
 */
public record BatchWork(String text, List<Role> authorRoles) {
    /** Agents keep logs for as long. It removes the runs of a job that was deleted. */
    private static final String FORGET_AFTER = "7d";

    public BatchWork {
        authorRoles = List.copyOf(authorRoles);
    }

    /** Returns the ID of a run's batch job. The tag has eight characters. */
    public static String id(JobName job, String tag) {
        return job.value() + "-" + tag;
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
                authorRoles);
    }

    public ObjectNode definition() {
        return (ObjectNode) ((Parsed.Document) JsonText.parse(text)).node();
    }

    /**
     * Returns the definition of one run.
     *
     * @param digests by step, for the images whose tags an earlier run has resolved
     */
    public ObjectNode run(
            String id,
            Instant due,
            Optional<Instant> rootTime,
            Map<String, String> parameters,
            Map<String, String> digests) {
        var json = definition().put("id", id).put("forgetAfter", FORGET_AFTER);
        var variables = new TreeMap<>(parameters);
        variables.put(FormatVariable.MOORAGE_RUN_TIME.name(), Long.toString(due.toEpochMilli()));
        rootTime.ifPresent(
                at -> variables.put(RunVariable.MOORAGE_ROOT_RUN_TIME.key(), Long.toString(at.toEpochMilli())));
        tasks(json).forEach(task -> variables.forEach(task.withObjectProperty("env")::put));
        digests.forEach((step, digest) -> {
            var task = step.equals(ImageTag.NO_STEP) ? json : json.path("steps").path(step);
            if (task.path("image") instanceof ObjectNode image) {
                image.put("name", image.path("name").asText() + "@" + digest);
            }
        });
        return json;
    }

    BatchWork confined() {
        var json = definition();
        tasks(json).forEach(task -> task.put(Confinement.FIELD.name(), true));
        return new BatchWork(json.toString(), authorRoles);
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
