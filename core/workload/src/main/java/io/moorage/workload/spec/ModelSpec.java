package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.ModelSource;
import io.moorage.api.TaskModel;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One entry of the field 'models'. A definition is valid only if each entry is pinned to one version of the files.
 *
 * @param revision the branch, tag or commit, as the user gave it
 */
@Experimental
public record ModelSpec(TaskModel model, Optional<String> revision) {
    public static final String NAME = "models";
    public static final String PINNED = "pinned";

    static final Field FIELD = Field.object(
                    NAME,
                    "Read-only directories of model files, by path. Each agent downloads them once for a role, and keeps them.",
                    Field.text(
                                    "url",
                                    ModelSource.URL_LENGTH_MAX,
                                    "hf://ORG/NAME, s3://BUCKET/PREFIX, or the HTTPS URL of one file.")
                            .required(),
                    Field.text("revision", "The hub's branch, tag or commit; main if omitted."),
                    Field.text(
                                    "files",
                                    ModelSource.PATTERN_LENGTH_MAX,
                                    "Patterns of the files to download, in which * also matches a slash; all if omitted.")
                            .list(ModelSource.PATTERNS_MAX),
                    Field.text("exclude", ModelSource.PATTERN_LENGTH_MAX, "Patterns of the files to leave out.")
                            .list(ModelSource.PATTERNS_MAX),
                    Field.object(
                            "token",
                            "The credentials: a bearer token, or KEY_ID:SECRET_KEY for S3, with an optional :SESSION_TOKEN.",
                            Field.text("secret", "The name of the secret that holds them.")
                                    .required()),
                    Field.text(
                            "endpoint",
                            ModelSource.URL_LENGTH_MAX,
                            "The URL of the hub or S3 server. The client sets it from HF_ENDPOINT or AWS_ENDPOINT_URL. Without it, agents use their own HF_ENDPOINT, Hugging Face or Amazon."),
                    Field.text("region", "The S3 bucket's region. The client sets it from AWS_REGION; else us-east-1."),
                    Field.text("sha256", "The checksum of the file at an HTTPS URL, which needs one."),
                    Field.text(PINNED, "Set by the client: the hub's commit, or the checksum of the S3 listing."))
            .shortFor("url")
            .map("PATH", TaskModel.MODELS_MAX);

    /** Returns the source that an entry in its long form describes, without validating it. */
    public static ModelSource source(JsonNode entry) {
        var url = entry.path("url").asText();
        var revision = entry.path("revision").asText();
        var pin = ModelSource.isCommit(revision)
                ? revision
                : entry.path(url.startsWith("http") ? "sha256" : PINNED).asText();
        return new ModelSource(
                url,
                pin.toLowerCase(Locale.ROOT),
                entry.path("files").valueStream().map(JsonNode::asText).toList(),
                entry.path("exclude").valueStream().map(JsonNode::asText).toList(),
                entry.optional("endpoint").map(JsonNode::asText),
                entry.optional("region").map(JsonNode::asText));
    }

    static List<ModelSpec> read(Values task) {
        var all = new ArrayList<ModelSpec>();
        var taken = new ArrayList<>(task.objectByName("volumes").keySet());
        taken.addAll(task.objectByName("files").keySet());
        new TreeMap<>(task.objectByName(NAME)).forEach((path, entry) -> {
            var model = new TaskModel(
                    path, source(entry.json()), entry.object("token").map(token -> token.text("secret")));
            model.problem()
                    .or(() -> versionProblem(entry, model.source()))
                    .or(() -> taken.stream()
                            .filter(other -> TaskModel.overlap(path, other))
                            .findFirst()
                            .map(other -> "The path overlaps '%s'. Use another one.".formatted(Cursor.shorten(other))))
                    .ifPresent(problem -> entry.invalid("", "%s", problem));
            taken.add(path);
            all.add(new ModelSpec(model, entry.optionalText("revision")));
        });
        return all;
    }

    private static Optional<String> versionProblem(Values entry, ModelSource source) {
        boolean file = !source.onHub() && !source.onS3();
        if (entry.has("revision") && (!source.onHub() || entry.text("revision").isBlank())) {
            return Optional.of("'revision' needs an hf:// URL, and the name of a branch, tag or commit.");
        }
        if (entry.has(file ? PINNED : "sha256")) {
            return Optional.of("Only an HTTPS URL has 'sha256', and only the others have 'pinned'. Remove it.");
        }
        if (source.isPinned()) {
            return Optional.empty();
        }
        if (file) {
            return Optional.of(
                    "Add 'sha256' with the file's checksum of 64 hexadecimal digits, as sha256sum prints it.");
        }
        return Optional.of("Is not pinned to one version. Submit the definition with 'moor run'"
                + (source.onHub()
                        ? ", or set 'revision' to a commit of 40 hexadecimal digits."
                        : ", which lists the objects."));
    }

    void write(ObjectNode task) {
        var source = model.source();
        var entry = task.withObjectProperty(NAME).putObject(model.path()).put("url", source.url());
        revision.ifPresent(name -> entry.put("revision", name));
        source.files().forEach(pattern -> entry.withArrayProperty("files").add(pattern));
        source.exclude().forEach(pattern -> entry.withArrayProperty("exclude").add(pattern));
        model.secret().ifPresent(name -> entry.putObject("token").put("secret", name));
        source.endpoint().ifPresent(url -> entry.put("endpoint", url));
        source.region().ifPresent(name -> entry.put("region", name));
        if (revision.filter(ModelSource::isCommit).isEmpty()) {
            entry.put(source.onHub() || source.onS3() ? PINNED : "sha256", source.pin());
        }
    }
}
