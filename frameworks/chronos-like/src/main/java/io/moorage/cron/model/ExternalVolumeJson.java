package io.moorage.cron.model;

import static io.moorage.workload.json.Cursor.VALUE_LENGTH_MAX;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.DriverVolumeSpec;
import io.moorage.workload.spec.SpecLimits;
import java.util.List;

/** External volumes in Chronos' syntax, where {@code provider} is the Docker volume driver. */
final class ExternalVolumeJson {
    private enum Mode {
        RO,
        RW
    }

    private ExternalVolumeJson() {}

    static List<DriverVolumeSpec> readAll(Cursor container, boolean hasImage) {
        var volumes = container.objects("volumes", SpecLimits.VOLUMES_MAX).stream()
                .flatMap(entry -> entry.object("external").map(external -> read(entry, external)).stream())
                .toList();
        if (!hasImage && !volumes.isEmpty()) {
            container.invalidAt("volumes", "An external volume needs an image, because Docker mounts it.");
        }
        return volumes;
    }

    private static DriverVolumeSpec read(Cursor entry, Cursor external) {
        if (entry.has("hostPath")) {
            entry.invalidAt("hostPath", "Must not be combined with 'external'.");
        }
        return new DriverVolumeSpec(
                entry.requiredText("containerPath", VALUE_LENGTH_MAX),
                entry.choice("mode", Mode.class, Mode.RW) == Mode.RO,
                external.requiredText("name", VALUE_LENGTH_MAX),
                external.requiredText("provider", VALUE_LENGTH_MAX),
                external.objects("options", SpecLimits.PARAMETERS_MAX).stream()
                        .map(option -> new Parameter(
                                option.requiredText("key", VALUE_LENGTH_MAX),
                                option.text("value", "", VALUE_LENGTH_MAX)))
                        .toList());
    }

    static void write(ObjectNode json, DriverVolumeSpec volume) {
        var options = json.put("containerPath", volume.containerPath())
                .put("mode", volume.readOnly() ? "RO" : "RW")
                .putObject("external")
                .put("name", volume.name())
                .put("provider", volume.driver())
                .putArray("options");
        volume.options()
                .forEach(option -> options.addObject().put("key", option.key()).put("value", option.value()));
    }
}
