package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.DriverVolumeSpec;
import io.moorage.workload.spec.SpecLimits;
import io.moorage.workload.spec.TaskSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A volume of a Docker volume driver, which Marathon calls provider {@code dvdi}.
 *
 * @param shared whether other apps may use the volume too
 */
public record ExternalVolume(
        String containerPath,
        boolean readOnly,
        String name,
        Map<String, String> options,
        Optional<Integer> size,
        boolean shared) {
    private static final String PROVIDER = "dvdi";
    private static final String PREFIX = "dvdi/";
    private static final String DRIVER = "dvdi/driver";

    private enum Mode {
        RO,
        RW
    }

    public ExternalVolume {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    static List<ExternalVolume> readAll(Cursor app, TaskSpec spec) {
        var volumes = new LinkedHashMap<String, ExternalVolume>();
        for (var entry : app.object("container")
                .map(at -> at.objects("volumes", SpecLimits.VOLUMES_MAX))
                .orElse(List.of())) {
            entry.object("external").ifPresent(external -> {
                var volume = read(entry, external);
                if (volumes.put(volume.name, volume) != null) {
                    external.invalidAt("name", "The volume is declared twice. Remove one entry.");
                }
                if (spec.image().isEmpty()) {
                    external.invalid("An external volume needs an image, because Docker mounts it.");
                }
            });
        }
        return List.copyOf(volumes.values());
    }

    private static ExternalVolume read(Cursor entry, Cursor external) {
        boolean supported =
                external.text("provider", PROVIDER, AppLimits.NAME_LENGTH_MAX).equals(PROVIDER);
        Map<String, String> options = supported ? external.textByName("options", AppLimits.LABELS_MAX) : Map.of();
        if (!supported) {
            external.invalidAt("provider", "Only 'dvdi' (Docker volume drivers) is supported.");
        } else if (options.getOrDefault(DRIVER, "").isBlank()) {
            external.invalidAt("options", "Specify the Docker volume driver as \"dvdi/driver\".");
        }
        return new ExternalVolume(
                entry.requiredText("containerPath", AppLimits.VALUE_LENGTH_MAX),
                entry.choice("mode", Mode.class, Mode.RW) == Mode.RO,
                external.requiredText("name", AppLimits.VALUE_LENGTH_MAX),
                options,
                external.integer("size", 0, Integer.MAX_VALUE),
                external.bool("shared", false));
    }

    void write(ObjectNode json) {
        json.put("containerPath", containerPath).put("mode", readOnly ? "RO" : "RW");
        var external = json.putObject("external").put("name", name).put("provider", PROVIDER);
        options.forEach(external.putObject("options")::put);
        size.ifPresent(given -> external.put("size", given));
        if (shared) {
            external.put("shared", true);
        }
    }

    ContainerInfo.Parameter parameter() {
        var passed = new ArrayList<ContainerInfo.Parameter>();
        options.forEach((key, value) -> {
            if (key.startsWith(PREFIX) && !key.equals(DRIVER)) {
                passed.add(new ContainerInfo.Parameter(key.substring(PREFIX.length()), value));
            }
        });
        size.ifPresent(given -> passed.add(new ContainerInfo.Parameter("size", given.toString())));
        return new DriverVolumeSpec(containerPath, readOnly, name, options.getOrDefault(DRIVER, ""), passed)
                .parameter();
    }
}
