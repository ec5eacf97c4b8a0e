package io.moorage.api.task;

import io.moorage.api.ImageSettings;
import io.moorage.api.Internal;
import io.moorage.api.TaskSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reader of {@link TaskSettings} that are spelled as environment variables. Release 0.5 stored definitions and running tasks that
 * way, and Mesos', Marathon's and Chronos' formats have no other spelling of aliases and hidden services.
 */
@Internal
public final class SettingVariables {
    public static final String USE_STOP_SIGNAL = "MOORAGE_USE_STOP_SIGNAL";
    public static final String INTERNAL_NETWORK = "MOORAGE_INTERNAL_NETWORK";
    public static final String CREATE_DIRECTORIES = "MOORAGE_CREATE_DIRECTORIES";
    public static final String EMPTY_VOLUMES = "MOORAGE_EMPTY_VOLUMES";
    public static final String ALIASES = "MOORAGE_SERVICE_ALIASES";
    public static final String HIDDEN_SERVICES = "MOORAGE_HIDDEN_SERVICES";
    public static final String KILL_LEFTOVERS = "MOORAGE_KILL_LEFTOVERS";
    public static final String SHUTDOWN_SECONDS = "MOORAGE_SHUTDOWN_SECONDS";

    private static final Pattern ALIAS = Pattern.compile("(\\w[\\w.-]{0,252})=(/\\S+)");

    private SettingVariables() {}

    /**
     * Returns the settings of a launched task. Malformed values are ignored.
     *
     * @param field the task's own, which leaves only the image's settings to variables
     * @param variables returns an empty text for a missing one
     */
    public static TaskSettings read(Optional<TaskSettings> field, UnaryOperator<String> variables) {
        var image = readImage(variables);
        return field.map(own -> own.withImage(own.image().or(image)))
                .orElseGet(() -> new TaskSettings(
                        image,
                        Optional.empty(),
                        Optional.empty(),
                        variables.apply(KILL_LEFTOVERS).equals("true"),
                        Optional.of(variables.apply(SHUTDOWN_SECONDS))
                                .filter(seconds -> seconds.matches("[0-9]{1,9}"))
                                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds))),
                        false,
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        List.of()));
    }

    public static ImageSettings readImage(UnaryOperator<String> variables) {
        return new ImageSettings(
                variables.apply(USE_STOP_SIGNAL).equals("true"),
                variables.apply(INTERNAL_NETWORK).equals("true"),
                paths(variables.apply(CREATE_DIRECTORIES)),
                paths(variables.apply(EMPTY_VOLUMES)),
                readAliases(variables.apply(ALIASES)),
                Optional.of(variables.apply(HIDDEN_SERVICES)).filter(group -> !group.isEmpty()));
    }

    /** Reads a text such as {@code db=/shop/db,cache=/shop/redis}. */
    public static SortedMap<String, String> readAliases(String text) {
        var aliases = new TreeMap<String, String>();
        for (var part : text.split(",", -1)) {
            var entry = ALIAS.matcher(part.strip());
            if (entry.matches()) {
                aliases.put(entry.group(1), entry.group(2));
            }
        }
        return aliases;
    }

    public static String writeAliases(SortedMap<String, String> aliases) {
        return aliases.entrySet().stream()
                .map(alias -> alias.getKey() + "=" + alias.getValue())
                .collect(Collectors.joining(","));
    }

    /** Returns the variables that {@link #readImage} turns into these settings. See {@code PreviousRelease}. */
    public static Map<String, String> write(ImageSettings settings) {
        var variables = new HashMap<>(Map.of(
                USE_STOP_SIGNAL, settings.stopSignal() ? "true" : "",
                INTERNAL_NETWORK, settings.internal() ? "true" : "",
                CREATE_DIRECTORIES, String.join(":", settings.createDirectories()),
                EMPTY_VOLUMES, String.join(":", settings.emptyVolumes()),
                ALIASES, writeAliases(settings.aliases()),
                HIDDEN_SERVICES, settings.hiddenServices().orElse("")));
        variables.values().removeIf(String::isEmpty);
        return variables;
    }

    private static List<String> paths(String text) {
        return Stream.of(text.split(":", -1))
                .filter(path -> path.startsWith("/"))
                .toList();
    }
}
