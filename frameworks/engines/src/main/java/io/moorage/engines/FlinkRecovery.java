package io.moorage.engines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TokenScope;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.model.FormatTemplates;
import io.moorage.engines.model.JobField;
import io.moorage.engines.template.Templates;
import io.moorage.workload.format.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the fields {@code highAvailability} and {@code job}, which extend Flink's template. */
record FlinkRecovery(Values values, Optional<Cluster> stored) {
    private static final String FIELD = "highAvailability";
    private static final String CONFIG = "conf/config.yaml";

    /** The library implements interfaces that change with each of Flink's minor versions. */
    private static final String VERSION = "2.3.";

    /** Validates the fields, and writes the default into the definition. Returns the template if it differs from the bundled one. */
    Optional<ObjectNode> template() {
        if (!values.is("template", "flink")) {
            Stream.of(FIELD, JobField.NAME)
                    .filter(values::has)
                    .forEach(name -> values.invalid(name, "Needs 'template: flink'."));
            return Optional.empty();
        }
        checkJob();
        if (!isWanted()) {
            return Optional.empty();
        }
        values.json().put(FIELD, true);
        checkSettings();
        var template = Templates.extended("flink", "recovery.json");
        if (!values.has(JobField.NAME)) {
            template.withObjectProperty("components").remove(JobField.NAME);
        } else {
            template.remove("hints");
        }
        if (!setting("state.checkpoints.dir").isEmpty()) {
            // Flink would prefer the template's newer name of this setting.
            template.withObjectProperty("config").withObjectProperty(CONFIG).remove("execution.checkpointing.dir");
        }
        return Optional.of(FormatTemplates.complete(template).put("token", TokenScope.ENGINE.word()));
    }

    /** Returns whether a cluster's copy of the template is the variant that the definition needs. Call {@link #template} first. */
    boolean suits(Cluster cluster) {
        return isOn(cluster) == values.flag(FIELD)
                && JobField.isIn(cluster.definition()) == values.has(JobField.NAME)
                && setting("state.checkpoints.dir").isEmpty()
                        == cluster.definition()
                                .findValues("state.checkpoints.dir")
                                .isEmpty();
    }

    /** Returns a warning for an engine that lacks high availability without having declined it. Call {@link #template} first. */
    Optional<String> warning() {
        return values.is("template", "flink") && !values.has(FIELD) && !hasOwnRecovery() && !hasSupportedVersion()
                ? Optional.of(
                        "Flink's jobs are lost when its JobManager restarts. Use version 2.3, or set 'highAvailability: false'.")
                : Optional.empty();
    }

    private boolean isWanted() {
        if (values.has(FIELD)) {
            return values.flag(FIELD);
        }
        return values.has(JobField.NAME)
                || (!hasOwnRecovery() && stored.map(FlinkRecovery::isOn).orElseGet(this::hasSupportedVersion));
    }

    private static boolean isOn(Cluster cluster) {
        return cluster.definition().path(FIELD).asBoolean();
    }

    private void checkJob() {
        values.object(JobField.NAME).ifPresent(job -> {
            if (job.has("jar") == job.has("sql")) {
                job.invalid("", "Needs either 'jar' or 'sql'.");
            }
            if (job.has("sql") && (job.has("class") || !job.texts("args").isEmpty())) {
                job.invalid("sql", "Cannot be combined with 'class' or 'args'. Write ${env.NAME} for a variable.");
            }
            if (!JobField.files(job.json()).stream()
                    .allMatch(file -> BundleManifest.isId(file) || file.contains("://"))) {
                job.invalid(
                        "",
                        "Each file must be a URL, or the ID of an uploaded bundle. 'moor run' uploads local files.");
            }
            if (!isWanted()) {
                values.invalid(FIELD, "Must be true with 'job'.");
            }
        });
        if (!values.has(JobField.NAME)
                && stored.filter(cluster -> JobField.isIn(cluster.definition())).isPresent()) {
            values.invalid(
                    JobField.NAME,
                    "Is required, because the engine has a job that would keep running. To delete the job with its state, use 'moor rm --purge'.");
        }
    }

    private void checkSettings() {
        if (!hasSupportedVersion()) {
            values.invalid(
                    "version", "High availability needs Flink 2.3. For another version, set '%s: false'.", FIELD);
        }
        if (hasOwnRecovery()) {
            values.invalid("config", "Cannot set 'high-availability.type' together with '%s' or 'job'.", FIELD);
        }
        if (!componentValues("token").allMatch(Set.of(TokenScope.ENGINE.word(), TokenScope.WRITE.word())::contains)) {
            values.invalid("token", "Must be 'engine' or 'write', because Flink uses it for its checkpoints.");
        }
    }

    private boolean hasSupportedVersion() {
        return componentValues("version").allMatch(version -> version.isEmpty() || version.startsWith(VERSION));
    }

    private boolean hasOwnRecovery() {
        return !setting("high-availability.type").isEmpty()
                || !setting("high-availability").isEmpty();
    }

    private List<JsonNode> setting(String key) {
        return values.json().findValues(key);
    }

    private Stream<String> componentValues(String field) {
        return Stream.concat(
                        Stream.of(values.json()),
                        values.json().path("components").valueStream())
                .flatMap(layer -> layer.optional(field).stream())
                .map(JsonNode::asText);
    }
}
