package io.moorage.workload.format.bundled;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Layers;
import java.util.List;
import java.util.Optional;

/** The field tables of the bundled kinds. */
@Internal
public final class BundledFields {
    /** The default of a service's {@code update.errors}, as a fraction. */
    public static final double ERROR_MARGIN = 0.02;

    private BundledFields() {}

    public static FieldTable service() {
        return ServiceFields.TABLE;
    }

    public static FieldTable job() {
        return JobFields.JOB;
    }

    public static FieldTable workflow() {
        return JobFields.WORKFLOW;
    }

    public static FieldTable engine() {
        return EngineFields.TABLE;
    }

    public static FieldTable pool() {
        return PoolFields.TABLE;
    }

    /** Returns the fields of an engine's component, with the defaults that apply if no layer has a value. */
    public static Layers engineComponent() {
        return EngineFields.COMPONENT;
    }

    public static List<FieldTable> all() {
        return List.of(service(), job(), workflow(), engine(), pool());
    }

    /** Returns the table for a value of {@code kind}, or empty for a plugin's kind. */
    public static Optional<FieldTable> find(String kind) {
        return all().stream().filter(table -> table.kind().equals(kind)).findFirst();
    }

    /** Returns whether the IDs of a kind are paths, to which the IDs in {@code after} can be relative. */
    public static boolean hasPathId(String kind) {
        return kind.equals(service().kind());
    }

    /** Returns the JSON pointers to the fields of a kind that can name local files. Each is a text or a list. */
    public static List<String> localFiles(String kind) {
        return kind.equals(engine().kind()) ? List.of("/job/jar", "/job/sql", "/job/libraries") : List.of();
    }

    /** Returns the KIND of the route {@code /moorage/v1/workloads/KIND} that accepts a definition in the format. */
    public static String route(JsonNode definition) {
        var kind = definition.path("kind").asText();
        if (kind.equals("job") || kind.equals("workflow")) {
            return definition.hasNonNull("schedule") ? "cron" : "batch";
        }
        return kind;
    }
}
