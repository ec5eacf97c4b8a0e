package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.SharedFields;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One workload definition from a file, with the settings of the enclosing groups that have any. */
public record Definition(Kind kind, ObjectNode json, String file, SourceMap source, List<JsonNode> groups) {
    /** The kinds of the older syntax whose fields the CLI knows. A definition in the format {@code moorage: 1} is {@link #OTHER}. */
    public enum Kind {
        SERVICE,
        POD,
        CRON,
        BATCH,
        OTHER;

        public static Kind named(String name) {
            return Stream.of(values())
                    .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(name))
                    .findFirst()
                    .orElse(OTHER);
        }

        static Kind of(JsonNode json) {
            if (json.path("kind").isTextual()) {
                return named(json.get("kind").asText());
            }
            if (json.has("containers")
                    && Stream.of("cmd", "args", "command", "container").noneMatch(json::has)) {
                return POD;
            }
            if (Stream.of("array", "matrix", "steps").anyMatch(json::has)
                    || (json.has("tasks") && !isExportedApp(json))) {
                return BATCH;
            }
            return isTriggered(json) || (json.has("name") && json.has("command") && !json.has("id")) ? CRON : SERVICE;
        }

        private static boolean isExportedApp(JsonNode json) {
            return !json.path("tasks").path(0).isTextual()
                    && Stream.of("cmd", "args", "instances", "version").anyMatch(json::has);
        }
    }

    /** Lists the services in {@code after} that need only have started. */
    public static final String STARTED_LABEL = "MOORAGE_STARTED_DEPENDENCIES";

    /** Returns whether this definition can be submitted as soon as an instance of the other one runs. */
    public boolean needsOnlyStartOf(Definition other) {
        return List.of(json.path("labels").path(STARTED_LABEL).asText().split(",", -1))
                .contains(other.id());
    }

    static boolean isTriggered(JsonNode json) {
        return json.has("schedule") || json.has("parents");
    }

    /** Returns whether the definition is in the format {@code moorage: 1}. */
    public boolean isNative() {
        return FieldTable.selects(json);
    }

    boolean isSameWorkload(Definition other) {
        return kindName().equals(other.kindName()) && id().equals(other.id());
    }

    public boolean namesKind() {
        return json.path("kind").isTextual();
    }

    /** Returns whether the definition goes to the native API. Marathon's and Chronos' routes ignore {@link SharedFields}. */
    public boolean readsSharedFields() {
        return namesKind() || kind == Kind.BATCH;
    }

    /** Returns the definition and those of its parts that can have task fields. */
    public static List<ObjectNode> tasks(ObjectNode json) {
        return Stream.concat(
                        Stream.of(json),
                        Stream.of("steps", "containers", "components")
                                .flatMap(field -> json.path(field).valueStream()))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** Returns the {@link #tasks} whose {@code workdir} is a local directory. */
    public static List<ObjectNode> localWorkdirs(ObjectNode json) {
        return tasks(json).stream().filter(Definition::hasLocalWorkdir).toList();
    }

    public static boolean hasLocalWorkdir(JsonNode task) {
        var workdir = task.path(SharedFields.WORKDIR);
        return workdir.isTextual() && !BundleManifest.isId(workdir.asText());
    }

    /** Returns the definition without {@code kind}, in the spelling of the {@code stored} one. */
    public ObjectNode inStoredSpelling(JsonNode stored) {
        ObjectNode given = json.deepCopy().without("kind");
        return switch (kind) {
            case SERVICE -> SharedFields.toMarathon(given, stored);
            case POD -> SharedFields.toMarathonPod(given);
            case CRON -> SharedFields.toChronos(given);
            case BATCH -> SharedFields.toBatch(given);
            case OTHER -> given;
        };
    }

    /** Returns whether this is a batch definition that is stored, and run later by name. */
    public boolean isStored() {
        return kind == Kind.BATCH && json.has("parameters");
    }

    /** Returns whether this may be a one-off cron job, which runs again whenever it is saved. */
    public boolean runsAtEachSubmission() {
        return kind == Kind.CRON
                && json.path("parents").isEmpty()
                && json.path("schedule").asText("").strip().matches("(?is)|R\\d+//.*");
    }

    /** Returns the kind that the definition names, or else the kind that its fields imply. */
    public String kindName() {
        if (isNative()) {
            return BundledFields.route(json);
        }
        return namesKind() ? json.get("kind").asText() : kind.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the absolute app ID, the cron job's name or the batch job's ID. */
    public String id() {
        var id = json.path(idField()).asText("");
        return hasPathId() && !id.startsWith("/") ? "/" + id : id;
    }

    /** Returns the IDs of the workloads that must exist before this one. */
    public List<String> prerequisites() {
        if (isNative()) {
            return references(json.path("after"));
        }
        return hasPathId() || kind == Kind.OTHER
                ? List.of()
                : Json.elements(json.path(kind == Kind.CRON ? "parents" : "after")).stream()
                        .map(JsonNode::asText)
                        .toList();
    }

    /** Returns the IDs in {@code schedule.after}, which only the format {@code moorage: 1} has. */
    public List<String> scheduledAfter() {
        return isNative() ? references(json.at("/schedule/after")) : List.of();
    }

    private static List<String> references(JsonNode after) {
        return after.isTextual() ? List.of(after.asText()) : Json.texts(after);
    }

    boolean hasPathId() {
        return kind == Kind.SERVICE
                || kind == Kind.POD
                || (isNative() && kindName().equals("service"));
    }

    int line() {
        return source.line(json, idField());
    }

    private String idField() {
        return kind == Kind.CRON && (json.has("name") || !namesKind()) ? "name" : "id";
    }
}
