package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.prepare.PreparedTasks;
import io.moorage.workload.spec.SharedFields;
import java.util.List;
import java.util.Set;

/**
 * One workload definition from a file. Its reader has set everything that later steps must know about it.
 *
 * @param kindName the KIND of the route that accepts it
 * @param namespace two definitions with the same ID and namespace are the same workload, even if their routes differ
 * @param idField the field that has its ID
 */
public record Definition(
        String kindName,
        String namespace,
        String idField,
        ObjectNode json,
        String file,
        SourceMap source,
        Links links,
        Set<Trait> traits,
        Notation notation) {
    /** Lists the services in {@code after} that need only have started. */
    public static final String STARTED_LABEL = "MOORAGE_STARTED_DEPENDENCIES";

    /**
     * What a definition refers to.
     *
     * @param after the workloads that must be ready or have succeeded first, as {@code ID} or {@code KIND:ID}
     * @param prerequisites the IDs of the workloads of its own kind that must exist first
     * @param replaces the other kinds whose workload with the same ID it replaces
     * @param volumes its named volumes
     * @param groups the settings of the enclosing groups that have any
     */
    public record Links(
            List<String> after,
            List<String> prerequisites,
            List<String> replaces,
            List<String> volumes,
            List<JsonNode> groups) {}

    /** What the CLI must do for a definition, or take into account. */
    public enum Trait {
        /** Its ID is a path, to which other IDs can be relative. */
        PATH_ID,
        /** {@code passEnv} copies local variables into it. */
        PASSES_VARIABLES,
        /** Local directories, files and images in its fields are uploaded. */
        UPLOADS_FILES,
        /** Its kind may have fields of the same names for another purpose, so nothing is uploaded if it accepts the paths. */
        MAY_OWN_PATHS,
        LOCKS_PYTHON,
        PINS_MODELS,
        /** It can be a part of an application. */
        JOINS_APPLICATIONS,
        /** It is stored, and run later by name. */
        STORED_ONLY,
        /** It may run again whenever it is submitted, so a submission must not be repeated. */
        RUNS_AT_EACH_SUBMISSION,
        /** It is created once, and has no deployment that {@code --force} could override. */
        CREATED_ONCE
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns the ID, which is absolute if it is a path. */
    public String id() {
        var id = json.path(idField).asText("");
        return has(Trait.PATH_ID) && !id.startsWith("/") ? "/" + id : id;
    }

    /** Returns {@code KIND:ID} with the kind that the file names, which for a job or workflow is not that of its route. */
    public String reference(String id) {
        return (BundledFields.route(json).equals(kindName) ? json.path("kind").asText() : kindName) + ":" + id;
    }

    public List<String> prerequisites() {
        return links.prerequisites();
    }

    public List<JsonNode> groups() {
        return links.groups();
    }

    public boolean namesKind() {
        return json.path("kind").isTextual();
    }

    /** Returns the definition without {@code kind}, in the spelling of the {@code stored} one. */
    public ObjectNode inStoredSpelling(JsonNode stored) {
        return notation.respell(json.deepCopy().without("kind"), stored);
    }

    /** Returns the line of its ID. */
    public int line() {
        return source.line(json, idField);
    }

    /** Returns the definition and those of its parts that can have task fields. */
    public static List<ObjectNode> tasks(ObjectNode json) {
        return PreparedTasks.of(json);
    }

    /** Returns the {@link #tasks} whose {@code workdir} is a local directory. */
    public static List<ObjectNode> localWorkdirs(ObjectNode json) {
        return tasks(json).stream().filter(Definition::hasLocalWorkdir).toList();
    }

    public static boolean hasLocalWorkdir(JsonNode task) {
        var workdir = task.path(SharedFields.WORKDIR);
        return workdir.isTextual() && !BundleManifest.isId(workdir.asText());
    }

    boolean isSameWorkload(Definition other) {
        return kindName.equals(other.kindName) && id().equals(other.id());
    }

    boolean hasPathId() {
        return has(Trait.PATH_ID);
    }
}
