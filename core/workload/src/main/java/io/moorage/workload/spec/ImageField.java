package io.moorage.workload.spec;

import io.moorage.api.bundle.StoredImage;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import java.util.List;

/** The task field {@code image}. */
final class ImageField {
    private static final String NAME = "name";
    private static final String LOCAL = "local";

    static final Field FIELD = Field.object(
                    "image",
                    "The Docker image to run. Without one, the task is a process on the host.",
                    Field.merge(
                            List.of(
                                    Field.text(
                                            NAME,
                                            "The image's name, such as python:3.12, or stored:sha256:HEX for one in the cluster's store."),
                                    Field.text(
                                            LOCAL,
                                            "Instead of 'name': an image of the local Docker, which 'moor run' uploads to the cluster's store."),
                                    Field.choice(
                                                    "pull",
                                                    List.of("missing", "always"),
                                                    "When the agent pulls the image. With 'missing', each version of a service looks up the tag once, and keeps that digest through restarts and rollbacks. An image that was built or loaded on the agent runs as it is. With 'always', every task pulls the tag.")
                                            .byDefault("missing")
                                            .formerly("forcePullImage", "forcePull"),
                                    Field.text(
                                                    "login",
                                                    "The name of a secret with the registry login, as a Docker config.json. The task cannot read it.")
                                            .formerly("pullConfig"),
                                    Field.flag("privileged", "Whether the container has access to the host."),
                                    Field.text(
                                                    "options",
                                                    "Options of 'docker run' as KEY=VALUE, such as shm-size=256m.")
                                            .list(SpecLimits.PARAMETERS_MAX)
                                            .formerly("parameters")),
                            ImageSettingsFields.FIELDS))
            .shortFor(NAME)
            .formerly("container");

    private ImageField() {}

    /** Returns the image's name, and reports an invalid one. */
    static String name(Values image) {
        var name = image.optionalText(NAME).orElse("");
        if (image.has(LOCAL)) {
            image.invalid(
                    LOCAL,
                    image.has(NAME)
                            ? "Cannot be combined with 'name'."
                            : "Only 'moor run' can upload a local image. Submit the definition with it, or name an uploaded image.");
        } else if (!image.has(NAME)) {
            image.invalid(NAME, "Required, unless 'local' is set.");
        } else if (!name.matches("\\S+")) {
            image.invalid("", "Must be an image name without spaces, such as python:3.12.");
        } else if (name.startsWith("stored:sha256:") && StoredImage.parse(name).isEmpty()) {
            image.invalid("", "A stored image needs all 64 digits of its ID. 'moor bundles' lists them.");
        }
        // A task without an image would cause further errors.
        return name.isEmpty() ? "invalid" : name;
    }
}
