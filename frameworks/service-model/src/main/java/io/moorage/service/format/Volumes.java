package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.SharedDirectory;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.mount.VolumePaths;
import io.moorage.workload.volume.VolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Collects the temporary directories that containers share, and the persistent volumes of a stored service that {@link ShortVolumes} cannot name.
 * {@link TaskFields} reads named volumes and the host's directories.
 */
final class Volumes {
    /** Avoids the names that the executor's sandbox reserves, such as "tasks". */
    private static final String TEMPORARY = "volume-";

    private final SortedMap<String, VolumeSpec> persistent = new TreeMap<>();

    List<VolumeSpec> persistent() {
        return List.copyOf(persistent.values());
    }

    /** Reads the volumes of a service without containers. */
    void read(Values service) {
        unnamed(service).forEach((path, volume) -> {
            if (volume.has("shared")) {
                volume.invalid("shared", "Only the containers of one service share a volume.");
            } else if (volume.has("size")) {
                VolumePaths.problem(path)
                        .or(() -> service.has("image") ? Optional.empty() : VolumePaths.problemWithoutImage(path))
                        .ifPresent(problem -> volume.invalid("", "%s", problem));
                add(path, volume);
            }
        });
    }

    /** Reads the volumes of a container. Call it for all containers before {@link #directories}. */
    void readShared(Values container) {
        unnamed(container).forEach((path, volume) -> {
            if (volume.has("size") || volume.has("shared")) {
                var name = name(path, volume);
                if (!name.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}")
                        || VolumePaths.problem(name).isPresent()) {
                    volume.invalid("", "Needs a name in 'shared' of up to 63 letters, digits, '_', '.' and '-'.");
                }
                add(name, volume);
            }
        });
    }

    /** Returns nothing after an error, which may be an invalid name. */
    List<SharedDirectory> directories(Values container) {
        if (!container.isValid()) {
            return List.of();
        }
        return unnamed(container).entrySet().stream()
                .filter(entry ->
                        entry.getValue().has("size") || entry.getValue().has("shared"))
                .map(entry -> {
                    var name = name(entry.getKey(), entry.getValue());
                    return new SharedDirectory(persistent.containsKey(name) ? name : TEMPORARY + name, entry.getKey());
                })
                .toList();
    }

    static void write(ObjectNode json, AppDefinition app, Consumer<String> lost) {
        for (var volume : app.options().persistentVolumes()) {
            if (!volume.equals(new VolumeSpec(volume.containerPath(), volume.sizeMib()))) {
                lost.accept("'persistent': type, maxSize, profileName and constraints need the older syntax.");
            }
            if (!app.isPod()) {
                json.withObjectProperty("volumes")
                        .putObject(volume.containerPath())
                        .put("size", Units.size(volume.sizeMib()));
            }
        }
        if (app.resident()) {
            json.put("onVolumeLoss", app.options().holdOnVolumeLoss() ? "hold" : "replace");
        }
    }

    static void write(ObjectNode container, List<SharedDirectory> directories, List<VolumeSpec> persistent) {
        for (var directory : directories) {
            var json = container.withObjectProperty("volumes").putObject(directory.containerPath());
            persistent.stream()
                    .filter(volume -> volume.containerPath().equals(directory.name()))
                    .findFirst()
                    .ifPresentOrElse(
                            volume -> json.put("shared", directory.name()).put("size", Units.size(volume.sizeMib())),
                            () -> json.put("shared", directory.name().substring(TEMPORARY.length())));
        }
    }

    private static Map<String, Values> unnamed(Values task) {
        var volumes = task.objectByName("volumes");
        volumes.values().removeIf(volume -> volume.has("name"));
        return volumes;
    }

    private static String name(String path, Values volume) {
        return volume.optionalText("shared").orElse(path);
    }

    private void add(String name, Values volume) {
        if (volume.has("host") || volume.flag("readOnly")) {
            volume.invalid("", "'size' and 'shared' cannot be combined with 'host' or 'readOnly'.");
        }
        if (volume.has("size") && volume.isValid()) {
            var spec = new VolumeSpec(name, (int) Math.ceil(volume.mib("size")));
            if (!persistent.computeIfAbsent(name, any -> spec).equals(spec)) {
                volume.invalid("size", "Another container gives '%s' another size.", name);
            }
        }
    }
}
