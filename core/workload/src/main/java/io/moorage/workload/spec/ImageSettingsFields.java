package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.DockerVariables;
import io.moorage.api.Internal;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fields of {@code image} that hold its {@link ImageSettings}. */
@Internal
public final class ImageSettingsFields {
    private static final String STOP_SIGNAL = "stopSignal";
    private static final String INTERNAL = "internal";
    private static final String CREATE_DIRECTORIES = "createDirectories";
    private static final String EMPTY_VOLUMES = "emptyVolumes";
    private static final int PATHS_MAX = 1_000;
    private static final int PATH_CHARS_MAX = 32_000;

    static final List<Field> FIELDS = List.of(
            Field.flag(STOP_SIGNAL, "Whether the image's STOPSIGNAL, or the option stop-signal, replaces SIGTERM.")
                    .withoutDefault(),
            Field.flag(
                            INTERNAL,
                            "Whether the container can connect only to the names of services. It still accepts connections. It needs its own network, and an agent with root and nft.")
                    .withoutDefault(),
            Field.text(
                            CREATE_DIRECTORIES,
                            "Paths in the container whose directories are created if they are missing. Each is where a host path is mounted, or is in a volume that is still empty.")
                    .list(PATHS_MAX),
            Field.text(EMPTY_VOLUMES, "Paths in the container whose new named volumes do not get the image's files.")
                    .list(PATHS_MAX));

    private ImageSettingsFields() {}

    static ImageSettings read(Values image) {
        Stream.of(CREATE_DIRECTORIES, EMPTY_VOLUMES)
                .filter(field -> !arePaths(image.texts(field)))
                .forEach(field -> image.invalid(
                        field,
                        "Must list absolute paths without ':', of up to %d characters together.",
                        PATH_CHARS_MAX));
        return read(image.json());
    }

    private static ImageSettings read(JsonNode image) {
        return new ImageSettings(
                image.path(STOP_SIGNAL).asBoolean(),
                image.path(INTERNAL).asBoolean(),
                image.path(CREATE_DIRECTORIES)
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList(),
                image.path(EMPTY_VOLUMES).valueStream().map(JsonNode::asText).toList());
    }

    static void write(ObjectNode image, ImageSettings settings) {
        if (settings.stopSignal()) {
            image.put(STOP_SIGNAL, true);
        }
        if (settings.internal()) {
            image.put(INTERNAL, true);
        }
        settings.createDirectories()
                .forEach(path -> image.withArrayProperty(CREATE_DIRECTORIES).add(path));
        settings.emptyVolumes()
                .forEach(path -> image.withArrayProperty(EMPTY_VOLUMES).add(path));
    }

    /** Moves the settings that stored definitions have as {@link DockerVariables} out of the environment. The task stays the same. */
    static TaskSpec takeFromVariables(TaskSpec spec) {
        if (spec.image().isEmpty()) {
            return spec;
        }
        var container = spec.container().orElseThrow();
        var given = container.settings();
        var env = new HashMap<>(spec.env());
        var settings = new ImageSettings(
                env.remove(DockerVariables.USE_STOP_SIGNAL, "true") || given.stopSignal(),
                env.remove(DockerVariables.INTERNAL_NETWORK, "true") || given.internal(),
                takePaths(env, DockerVariables.CREATE_DIRECTORIES, given.createDirectories()),
                takePaths(env, DockerVariables.EMPTY_VOLUMES, given.emptyVolumes()));
        return env.size() == spec.env().size() ? spec : spec.with(env, container.withSettings(settings));
    }

    private static List<String> takePaths(Map<String, String> env, String variable, List<String> given) {
        var paths = List.of(env.getOrDefault(variable, "").split(":", -1));
        if (!given.isEmpty() || !arePaths(paths)) {
            return given;
        }
        env.remove(variable);
        return paths;
    }

    private static boolean arePaths(List<String> paths) {
        return paths.size() <= PATHS_MAX
                && String.join(":", paths).length() <= PATH_CHARS_MAX
                && paths.stream().allMatch(path -> path.startsWith("/") && !path.contains(":"));
    }

    /**
     * Rewrites a definition that is about to be stored, so that a leader of the previous release can read it. See
     * {@code PreviousRelease}.
     */
    public static ObjectNode withoutNewFields(ObjectNode task) {
        task.path("containers").forEach(container -> withoutNewFields((ObjectNode) container));
        if (task.get("image") instanceof ObjectNode image
                && task.path("env").size() + read(image).toVariables().size() <= SpecLimits.ENV_MAX) {
            new TreeMap<>(read(image).toVariables())
                    .forEach((name, value) -> task.withObjectProperty("env").put(name, value));
            image.remove(FIELDS.stream().map(Field::name).toList());
        }
        if (task.get("health") instanceof ObjectNode health && health.remove("fromImage") != null) {
            health.put("command", DockerVariables.IMAGE_HEALTHCHECK);
        }
        return task;
    }
}
