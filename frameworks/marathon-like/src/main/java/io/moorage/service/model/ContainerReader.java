package io.moorage.service.model;

import io.moorage.service.model.AppContainer.Parameter;
import io.moorage.service.model.AppContainer.Volume;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the container of a normalized definition. */
final class ContainerReader {
    private ContainerReader() {}

    static Optional<AppContainer> read(Cursor app) {
        return app.object("container").map(ContainerReader::readContainer);
    }

    private static AppContainer readContainer(Cursor container) {
        var type = container
                .text("type", AppLimits.NAME_LENGTH_MAX)
                .orElse("MESOS")
                .toUpperCase(Locale.ROOT);
        if (!type.equals("MESOS") && !type.equals("DOCKER")) {
            container.invalidAt("type", "Unknown container type '%s'. Use DOCKER or MESOS.", Cursor.shorten(type));
        }
        if (container.has("linuxInfo")) {
            container.invalidAt("linuxInfo", "This field is not supported yet. Remove it.");
        }
        var docker = container.object("docker");
        var image =
                docker.flatMap(d -> d.text("image", AppLimits.VALUE_LENGTH_MAX)).orElse("");
        if (image.isBlank() && (docker.isPresent() || type.equals("DOCKER"))) {
            container.invalidAt("docker/image", "A Docker container needs an image. Specify the image name.");
        }
        docker.ifPresent(ContainerReader::checkDocker);
        return new AppContainer(
                type,
                image,
                docker.map(d -> d.bool("forcePullImage", false)).orElse(false),
                docker.map(d -> d.bool("privileged", false)).orElse(false),
                docker.map(ContainerReader::readParameters).orElse(List.of()),
                readVolumes(container, image));
    }

    private static void checkDocker(Cursor docker) {
        for (var name : List.of("pullConfig", "credential")) {
            if (docker.has(name)) {
                docker.invalidAt(name, "This field is not supported yet. Remove it.");
            }
        }
    }

    private static List<Parameter> readParameters(Cursor docker) {
        return docker.objects("parameters", AppLimits.PARAMETERS_MAX).stream()
                .map(entry -> new Parameter(
                        required(entry, "key"),
                        entry.text("value", AppLimits.VALUE_LENGTH_MAX).orElse("")))
                .toList();
    }

    private static List<Volume> readVolumes(Cursor container, String image) {
        var volumes = container.objects("volumes", AppLimits.VOLUMES_MAX);
        if (!volumes.isEmpty() && image.isEmpty()) {
            container.invalidAt(
                    "volumes", "Volumes require a container image. Specify an image or remove the volumes.");
        }
        return volumes.stream().map(ContainerReader::readVolume).toList();
    }

    private static Volume readVolume(Cursor volume) {
        for (var kind : List.of("persistent", "external", "secret")) {
            if (volume.has(kind)) {
                volume.invalidAt(kind, "Only host volumes are supported. Specify a hostPath.");
            }
        }
        var mode = volume.text("mode", AppLimits.NAME_LENGTH_MAX).orElse("RW").toUpperCase(Locale.ROOT);
        if (!mode.equals("RO") && !mode.equals("RW")) {
            volume.invalidAt("mode", "Unknown volume mode '%s'. Use RO or RW.", Cursor.shorten(mode));
        }
        return new Volume(required(volume, "containerPath"), required(volume, "hostPath"), mode.equals("RO"));
    }

    private static String required(Cursor at, String name) {
        var text = at.text(name, AppLimits.VALUE_LENGTH_MAX).orElse("");
        if (text.isEmpty()) {
            at.invalidAt(name, "Must not be empty.");
        }
        return text;
    }
}
