package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.workload.format.bundled.BundledFields;
import java.nio.file.Files;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Replaces the local files in the fields that a kind's table declares, such as {@code job.jar}, with the IDs of their bundles. */
final class JobFiles implements Preparation {
    @Override
    public boolean appliesTo(ObjectNode task) {
        return fields(task)
                .map(task::at)
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .anyMatch(JobFiles::isLocal);
    }

    @Override
    public void stub(ObjectNode task) {
        replace(task, (field, path) -> PLACEHOLDER);
    }

    @Override
    public void prepare(ObjectNode task, Destination to) {
        replace(task, (field, given) -> {
            var path = to.path(holder(task, field), field.last().getMatchingProperty(), given);
            if (!Files.isRegularFile(path)) {
                throw FailedException.refused(
                        "Cannot upload '%s'.".formatted(path),
                        "It does not exist, or is not a file.",
                        "Set '%s' to a path relative to the definition, or to a URL."
                                .formatted(field.toString().substring(1).replace('/', '.')));
            }
            var bundle = LocalBundle.ofFile(to.verb(), to.master(), path);
            return to.dryRun() ? bundle.id(to.role()) : bundle.upload(to.role());
        });
    }

    @Override
    public boolean isSlow() {
        return false;
    }

    /** The function receives the field and the path. */
    private static void replace(ObjectNode task, BiFunction<JsonPointer, String, String> reference) {
        fields(task).forEach(field -> {
            var value = task.at(field);
            if (value instanceof ArrayNode files) {
                for (int i = 0; i < files.size(); i++) {
                    if (isLocal(files.get(i))) {
                        files.set(i, reference.apply(field, files.get(i).asText()));
                    }
                }
            } else if (isLocal(value)) {
                holder(task, field).put(field.last().getMatchingProperty(), reference.apply(field, value.asText()));
            }
        });
    }

    private static Stream<JsonPointer> fields(ObjectNode task) {
        return BundledFields.localFiles(task.path("kind").asText()).stream().map(JsonPointer::compile);
    }

    private static ObjectNode holder(ObjectNode task, JsonPointer field) {
        return (ObjectNode) task.at(field.head());
    }

    private static boolean isLocal(JsonNode file) {
        return file.isTextual()
                && !BundleManifest.isId(file.asText())
                && !file.asText().contains("://");
    }
}
