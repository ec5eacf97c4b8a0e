package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.model.AppDefinition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rewrites a service so that it mounts named volumes in place of its persistent ones. */
public final class AdoptedDefinition {
    private AdoptedDefinition() {}

    /**
     * Returns the service in the format {@code moorage: 1}, or throws {@link IllegalArgumentException} with the setting that prevents it.
     *
     * @param names by the path of each persistent volume, its new name without an instance's index
     */
    public static AppDefinition of(
            AppDefinition app, boolean routesByPath, Map<String, String> names, boolean snapshots) {
        var described = ServiceWriter.describe(app, routesByPath);
        if (!described.lost().isEmpty()) {
            throw new IllegalArgumentException(described.lost().getFirst());
        }
        ObjectNode json = described.definition().deepCopy().without("onVolumeLoss");
        Stream.concat(Stream.of(json), json.path("containers").valueStream())
                .forEach(task -> task.path("volumes")
                        .forEachEntry((path, entry) -> rewrite(path, (ObjectNode) entry, names, snapshots)));
        return ServiceReader.readStored(json);
    }

    private static void rewrite(String path, ObjectNode entry, Map<String, String> names, boolean snapshots) {
        // Marathon mounts a persistent volume into an image through a relative host path.
        var source = entry.has("size")
                ? entry.path("shared").asText(path)
                : entry.path("host").asText().replaceFirst("^/.*", "");
        if (names.containsKey(source)) {
            entry.put("name", names.get(source)).put("perInstance", true).remove(List.of("host", "shared"));
            if (!snapshots && entry.has("size")) {
                entry.put("snapshots", "off");
            }
        } else if (!source.isEmpty() && Stream.of(source.split("/", -1)).anyMatch(names::containsKey)) {
            throw new IllegalArgumentException("'%s' mounts only a part of a volume.".formatted(path));
        }
    }
}
