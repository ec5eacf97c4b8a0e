package io.moorage.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.BuildField;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** The valid field {@code build} of a task, and the job that carries it out. */
@Internal
public record BuildRequest(Values build) {
    private static final String FIELD = BuildField.FIELD.name();
    private static final FieldTable TABLE = new FieldTable("job", List.of(BuildField.FIELD));
    private static final String IMAGE = "image";

    /** Returns whether the task's image is to be built. */
    public static boolean appliesTo(JsonNode task) {
        return task.hasNonNull(FIELD) && !task.path(BuildField.ONLY.name()).asBoolean();
    }

    /** Replaces the task's {@code build} with an image. */
    public static void setImage(ObjectNode task, String name) {
        task.remove(FIELD);
        if (task.path(IMAGE) instanceof ObjectNode options) {
            options.put("name", name);
        } else {
            task.put(IMAGE, name);
        }
    }

    /** Reads a task's {@code build}. If it is invalid, the function turns the errors into the exception that is thrown. */
    public static BuildRequest read(JsonNode task, Function<List<String>, RuntimeException> invalid) {
        var problems = new Problems(Dialect.NATIVE);
        var build = TABLE.read(TABLE.begin(FIELD).set(FIELD, task.get(FIELD)), problems)
                .object(FIELD);
        if (problems.all().isEmpty()) {
            build.ifPresent(BuildField::validate);
        }
        var image = task.path(IMAGE);
        if (image.hasNonNull("name") || image.hasNonNull("local") || (image.isValueNode() && !image.isNull())) {
            problems.value("/image", "Cannot name an image beside 'build'. Remove one of them.");
        }
        if (!problems.all().isEmpty()) {
            throw invalid.apply(problems.all().stream()
                    .map(problem -> problem.path().substring(1).replace('/', '.') + ": " + problem.message())
                    .toList());
        }
        return new BuildRequest(build.orElseThrow());
    }

    public String context() {
        return build.text("context");
    }

    public String dockerfile() {
        return build.text("dockerfile");
    }

    /** Returns the job's {@code build}, in a fixed order. Equal results lead to the same image. */
    public ObjectNode fields(String bundleId, String dockerfile) {
        var fields = JsonText.object().put("context", bundleId).put("dockerfile", dockerfile);
        for (var name : List.of("target", "login")) {
            build.optionalText(name).ifPresent(value -> fields.put(name, value));
        }
        for (var name : List.of("args", "secrets")) {
            build.textByName(name).forEach(fields.putObject(name)::put);
        }
        return fields;
    }

    /** Returns the key under which the master records the image of these {@link #fields}. */
    public static String key(ObjectNode fields) {
        return BundleManifest.digest(fields.toString().getBytes(StandardCharsets.UTF_8));
    }

    public ObjectNode job(String id, ObjectNode fields, String workload, String role) {
        var job = TABLE.begin(id)
                .put("role", role)
                .put(BuildField.ONLY.name(), true)
                .put("cpus", 0.5)
                .put("mem", "1GiB")
                .put("timeout", "30m")
                .put("stopTimeout", "2s")
                .put("lostAfter", "2m")
                .put("forgetAfter", "1h");
        job.setAll(build.json().deepCopy().retain(BuildField.LIMITS));
        job.putObject("labels").put("description", "Builds the image of '%s'.".formatted(workload));
        return job.set(FIELD, fields);
    }
}
