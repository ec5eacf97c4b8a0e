package io.moorage.cli.workload.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.spec.BuildField;
import io.moorage.workload.spec.SharedFields;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Carries {@code build} and {@code image.local} through a conversion. In the older syntax, only the CLI reads them. */
final class LocalImageFields {
    private static final String IMAGE = SharedFields.IMAGE;
    private static final String BUILD = BuildField.FIELD.name();

    private final Map<String, ObjectNode> byPlaceholder = new HashMap<>();

    /** Replaces the fields with the name of an image, as {@code moor run} does. */
    void remove(ObjectNode definition) {
        for (var task : Definition.tasks(definition)) {
            var image = task.path(IMAGE);
            if (task.hasNonNull(BUILD) ? image.isMissingNode() : image.size() == 1 && image.has("local")) {
                var fields = task.deepCopy().retain(IMAGE, BUILD);
                var digest = BundleManifest.digest(Json.compact(fields).getBytes(StandardCharsets.UTF_8));
                var placeholder = new StoredImage(BundleManifest.idOf(digest)).name();
                byPlaceholder.put(placeholder, fields);
                task.remove(BUILD);
                task.put(IMAGE, placeholder);
            }
        }
    }

    /** Puts them back, beside the image's other settings. */
    void restore(ObjectNode converted) {
        for (var task : Definition.tasks(converted)) {
            var image = task.path(IMAGE);
            var fields = byPlaceholder.get((image.isObject() ? image.path("name") : image).asText());
            if (fields == null) {
                continue;
            }
            var settings = image instanceof ObjectNode given ? given : Json.object();
            settings.remove("name");
            fields.path(IMAGE).forEachEntry(settings::set);
            fields.optional(BUILD).ifPresent(build -> task.set(BUILD, build));
            if (settings.isEmpty()) {
                task.remove(IMAGE);
            } else {
                task.set(IMAGE, settings);
            }
        }
    }
}
