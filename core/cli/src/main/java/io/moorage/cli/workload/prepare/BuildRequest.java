package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.BuildField;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** The valid field {@code build} of a task, and the job that carries it out. */
record BuildRequest(Values build) {
    private static final String FIELD = BuildField.FIELD.name();
    private static final FieldTable TABLE = new FieldTable("job", List.of(BuildField.FIELD));
    private static final int NAME_LENGTH_MAX = 32;

    static BuildRequest read(ObjectNode task, Definition definition) {
        var problems = new Problems(Dialect.NATIVE);
        var build = TABLE.read(TABLE.begin(FIELD).set(FIELD, task.get(FIELD)), problems)
                .object(FIELD);
        if (problems.all().isEmpty()) {
            build.ifPresent(BuildField::validate);
        }
        var image = task.path("image");
        if (image.hasNonNull("name") || image.hasNonNull("local") || (image.isValueNode() && !image.isNull())) {
            problems.value("/image", "Cannot name an image beside 'build'. Remove one of them.");
        }
        if (!problems.all().isEmpty()) {
            throw FailedException.refused(
                    "Invalid 'build' in '%s', line %d."
                            .formatted(definition.file(), definition.source().line(task, FIELD)),
                    problems.all().stream()
                            .map(problem -> problem.path().substring(1).replace('/', '.') + ": " + problem.message())
                            .collect(Collectors.joining("\n")),
                    "Fix the file and retry.");
        }
        return new BuildRequest(build.orElseThrow());
    }

    String context() {
        return build.text("context");
    }

    String dockerfile() {
        return build.text("dockerfile");
    }

    /** Returns the job's {@code build}, in a fixed order. Equal results lead to the same image. */
    ObjectNode fields(String bundleId, String dockerfile) {
        var fields = Json.object().put("context", bundleId).put("dockerfile", dockerfile);
        for (var name : List.of("target", "login")) {
            build.optionalText(name).ifPresent(value -> fields.put(name, value));
        }
        for (var name : List.of("args", "secrets")) {
            build.textByName(name).forEach(fields.putObject(name)::put);
        }
        return fields;
    }

    /** Each command has its own job, because it deletes the job when it ends. */
    ObjectNode job(ObjectNode fields, String workload, String role) {
        var name = workload.substring(0, Math.min(workload.length(), NAME_LENGTH_MAX));
        var id = "build-%s-%.8s".formatted(name, UUID.randomUUID()).replaceAll("[^A-Za-z0-9]+", "-");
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
