package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.workdir.LocalBundle;
import java.nio.file.Files;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Replaces the local files of an engine's {@code job} with the IDs of their bundles. */
final class JobFiles implements Preparation {
    private static final String LIBRARIES = "libraries";

    @Override
    public boolean appliesTo(ObjectNode task) {
        var job = task.path("job");
        return task.path("kind").asText().equals("engine")
                && Stream.concat(
                                Stream.of(job.path("jar"), job.path("sql")),
                                job.path(LIBRARIES).valueStream())
                        .anyMatch(JobFiles::isLocal);
    }

    @Override
    public void stub(ObjectNode task) {
        replace(task.withObjectProperty("job"), (field, path) -> PLACEHOLDER);
    }

    @Override
    public void prepare(ObjectNode task, Destination to) {
        var job = task.withObjectProperty("job");
        replace(job, (field, given) -> {
            var path = to.path(job, field, given);
            if (!Files.isRegularFile(path)) {
                throw FailedException.refused(
                        "Cannot upload '%s'.".formatted(path),
                        "It does not exist, or is not a file.",
                        "Set 'job.%s' to a path relative to the definition, or to a URL.".formatted(field));
            }
            var bundle = LocalBundle.ofFile(to.verb(), to.master(), path);
            return to.dryRun() ? bundle.id(to.role()) : bundle.upload(to.role());
        });
    }

    /** The function receives the field's name and the path. */
    private static void replace(ObjectNode job, BinaryOperator<String> reference) {
        for (var field : List.of("jar", "sql")) {
            if (isLocal(job.path(field))) {
                job.put(field, reference.apply(field, job.get(field).asText()));
            }
        }
        if (job.get(LIBRARIES) instanceof ArrayNode libraries) {
            for (int i = 0; i < libraries.size(); i++) {
                if (isLocal(libraries.get(i))) {
                    libraries.set(i, reference.apply(LIBRARIES, libraries.get(i).asText()));
                }
            }
        }
    }

    private static boolean isLocal(JsonNode file) {
        return file.isTextual()
                && !BundleManifest.isId(file.asText())
                && !file.asText().contains("://");
    }

    @Override
    public boolean isSlow() {
        return false;
    }
}
