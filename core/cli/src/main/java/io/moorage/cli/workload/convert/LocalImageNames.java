package io.moorage.cli.workload.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.spec.SharedFields;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Carries {@code image: {local: NAME}} through a conversion. In the older syntax, only the CLI reads it. */
final class LocalImageNames {
    private static final String IMAGE = SharedFields.IMAGE;
    private static final String LOCAL = "local";

    private final Map<String, String> byPlaceholder = new HashMap<>();

    /** Replaces each with the name of a stored image, as {@code moor run} does. */
    void replace(ObjectNode definition) {
        for (var task : Definition.tasks(definition)) {
            var local = task.path(IMAGE).path(LOCAL);
            if (local.isTextual() && task.path(IMAGE).size() == 1) {
                var digest = BundleManifest.digest(local.asText().getBytes(StandardCharsets.UTF_8));
                var placeholder = new StoredImage(BundleManifest.idOf(digest)).name();
                byPlaceholder.put(placeholder, local.asText());
                task.put(IMAGE, placeholder);
            }
        }
    }

    /** Puts them back, beside the image's other settings. */
    void restore(ObjectNode converted) {
        for (var task : Definition.tasks(converted)) {
            var image = task.path(IMAGE);
            var local = byPlaceholder.get((image.isObject() ? image.path("name") : image).asText());
            if (local != null) {
                var settings = image instanceof ObjectNode given ? given : task.putObject(IMAGE);
                settings.put(LOCAL, local).remove("name");
            }
        }
    }
}
