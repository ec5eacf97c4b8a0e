package io.moorage.workload.spec;

import io.moorage.api.DockerVariables;
import io.moorage.api.Experimental;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the agent does for a container beyond the options of {@code docker run}.
 *
 * @param stopSignal whether the image's STOPSIGNAL, or the option {@code stop-signal}, replaces SIGTERM
 * @param internal whether the container can connect only to the names of services
 * @param createDirectories the paths in the container whose directories are created if they are missing
 * @param emptyVolumes the paths in the container whose new named volumes do not get the image's files
 * @since 0.6
 */
@Experimental(since = "0.6")
public record ImageSettings(
        boolean stopSignal, boolean internal, List<String> createDirectories, List<String> emptyVolumes) {
    public static final ImageSettings NONE = new ImageSettings(false, false, List.of(), List.of());

    public ImageSettings {
        createDirectories = List.copyOf(createDirectories);
        emptyVolumes = List.copyOf(emptyVolumes);
    }

    /** Returns the settings as agents receive them. */
    Map<String, String> toVariables() {
        if (equals(NONE)) {
            return Map.of();
        }
        var variables = new HashMap<>(Map.of(
                DockerVariables.USE_STOP_SIGNAL,
                stopSignal ? "true" : "",
                DockerVariables.INTERNAL_NETWORK,
                internal ? "true" : "",
                DockerVariables.CREATE_DIRECTORIES,
                String.join(":", createDirectories),
                DockerVariables.EMPTY_VOLUMES,
                String.join(":", emptyVolumes)));
        variables.values().removeIf(String::isEmpty);
        return variables;
    }
}
