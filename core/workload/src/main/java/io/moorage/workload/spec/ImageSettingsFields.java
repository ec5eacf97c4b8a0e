package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ImageSettings;
import io.moorage.api.Internal;
import io.moorage.api.task.DockerVariables;
import io.moorage.api.task.SettingVariables;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fields of {@code image} that hold its {@link ImageSettings}. */
@Internal
public final class ImageSettingsFields {
    private static final String STOP_SIGNAL = "stopSignal";
    private static final String INTERNAL = "internal";
    private static final String CREATE_DIRECTORIES = "createDirectories";
    private static final String EMPTY_VOLUMES = "emptyVolumes";
    private static final String ALIASES = "aliases";
    private static final String HIDDEN_SERVICES = "hiddenServices";
    private static final int ALIASES_MAX = 4_000;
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
                    .list(PATHS_MAX),
            Field.text(ALIASES, "The IDs of services by further host names, as in {db: /shop/db}.")
                    .map("NAME", ALIASES_MAX),
            Field.text(
                    HIDDEN_SERVICES,
                    "A group such as /shop/, or / for all. The container reaches only its own service there, and those in 'aliases'."));

    private ImageSettingsFields() {}

    static ImageSettings read(Values image) {
        Stream.of(CREATE_DIRECTORIES, EMPTY_VOLUMES)
                .filter(field -> !arePaths(image.texts(field)))
                .forEach(field -> image.invalid(
                        field,
                        "Must list absolute paths without ':', of up to %d characters together.",
                        PATH_CHARS_MAX));
        var settings = read(image.json());
        if (!areAliases(settings.aliases())) {
            image.invalid(
                    ALIASES,
                    "Must map host names to IDs that start with '/', of up to %d characters together.",
                    Cursor.VALUE_LENGTH_MAX);
        }
        return settings;
    }

    private static ImageSettings read(JsonNode image) {
        var aliases = new TreeMap<String, String>();
        image.path(ALIASES).forEachEntry((name, id) -> aliases.put(name, id.asText()));
        return new ImageSettings(
                image.path(STOP_SIGNAL).asBoolean(),
                image.path(INTERNAL).asBoolean(),
                image.path(CREATE_DIRECTORIES)
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList(),
                image.path(EMPTY_VOLUMES).valueStream().map(JsonNode::asText).toList(),
                aliases,
                image.optional(HIDDEN_SERVICES).map(JsonNode::asText).filter(group -> !group.isEmpty()));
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
        settings.aliases()
                .forEach((name, id) -> image.withObjectProperty(ALIASES).put(name, id));
        settings.hiddenServices().ifPresent(group -> image.put(HIDDEN_SERVICES, group));
    }

    /** Moves the settings that a definition has as {@link SettingVariables} out of the environment. The task stays the same. */
    static TaskSpec takeFromVariables(TaskSpec spec) {
        if (spec.image().isEmpty()) {
            return spec;
        }
        var found = SettingVariables.readImage(name -> spec.env().getOrDefault(name, ""));
        if (found.equals(ImageSettings.NONE)
                || !arePaths(found.createDirectories())
                || !arePaths(found.emptyVolumes())
                || !areAliases(found.aliases())) {
            return spec;
        }
        var container = spec.container().orElseThrow();
        var env = new HashMap<>(spec.env());
        env.keySet().removeAll(SettingVariables.write(found).keySet());
        return spec.with(env, container.withSettings(container.settings().or(found)));
    }

    private static boolean areAliases(SortedMap<String, String> aliases) {
        var text = SettingVariables.writeAliases(aliases);
        return aliases.size() <= ALIASES_MAX
                && text.length() <= Cursor.VALUE_LENGTH_MAX
                && SettingVariables.readAliases(text).equals(aliases);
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
        task.path("steps").forEach(step -> withoutNewFields((ObjectNode) step));
        if (task.get("image") instanceof ObjectNode image
                && task.path("env").size() + SettingVariables.write(read(image)).size() <= SpecLimits.ENV_MAX) {
            new TreeMap<>(SettingVariables.write(read(image)))
                    .forEach((name, value) -> task.withObjectProperty("env").put(name, value));
            image.remove(FIELDS.stream().map(Field::name).toList());
        }
        if (task.get("health") instanceof ObjectNode health && health.remove("fromImage") != null) {
            health.put("command", DockerVariables.IMAGE_HEALTHCHECK);
        }
        return task;
    }
}
