package io.moorage.server.options;

import io.moorage.api.PluginId;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.master.settings.PluginKeys;
import io.moorage.workload.format.Spelling;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The flags of a verb as a properties file: {@code http=127.0.0.1:5050} is {@code --http 127.0.0.1:5050}. A flag on the command
 * line wins.
 */
public final class ConfigFile implements IDefaultValueProvider {
    private static final String FLAG = "--config";
    private static final String PLUGIN_PREFIX = "plugin.";

    private final Path file;
    private final Map<String, ConfigSetting> values;
    private final List<String> arguments;

    private ConfigFile(Path file, Map<String, ConfigSetting> values, List<String> arguments) {
        this.arguments = arguments;
        this.file = file;
        this.values = values;
    }

    /** Makes the file that the arguments name, if any, the source of what they leave out. */
    public static void apply(CommandLine verb, Consumer<String> warnings, String... args) {
        Optional<Path> named = named(args);
        if (named.isPresent()) {
            var values = load(named.get(), warnings);
            refuseUnknown(verb.getCommandSpec(), values, named.get());
            verb.setDefaultValueProvider(new ConfigFile(named.get(), values, List.of(args)));
        }
    }

    /** Returns the file and line of an invalid value as a message prefix, or an empty string if it came from a flag. */
    public static String origin(CommandLine.ParameterException invalid) {
        if (invalid.getCommandLine().getDefaultValueProvider() instanceof ConfigFile config
                && invalid.getArgSpec() instanceof OptionSpec option) {
            var setting = config.values.get(key(option.longestName()));
            if (setting != null && setting.value().contains(String.valueOf(invalid.getValue()))) {
                return "Config file '%s', line %d: ".formatted(config.file, setting.line());
            }
        }
        return "";
    }

    /** Returns the {@code plugin.} lines of a command's config file, without that prefix. */
    public static Map<String, String> pluginSettings(CommandSpec command) {
        return command.defaultValueProvider() instanceof ConfigFile config
                ? config.values.values().stream()
                        .filter(setting -> setting.key().startsWith(PLUGIN_PREFIX))
                        .collect(Collectors.toMap(
                                setting -> setting.key().substring(PLUGIN_PREFIX.length()), ConfigSetting::value))
                : Map.of();
    }

    /** Returns the text of a config file with these settings of plugins. */
    public static String ofPluginSettings(Map<PluginId, Map<String, String>> settings) {
        var text = new StringBuilder();
        settings.forEach((plugin, values) -> values.forEach((key, value) ->
                text.append(PLUGIN_PREFIX + escaped(plugin.value() + "/" + key) + "=" + escaped(value) + "\n")));
        return text.toString();
    }

    /** Returns the settings of plugins by their keys in a config file. */
    public static Map<String, String> pluginKeys(Map<PluginId, Map<String, String>> settings) {
        var keys = new TreeMap<String, String>();
        PluginKeys.flatten(settings).forEach((name, value) -> keys.put(PLUGIN_PREFIX + name, value));
        return keys;
    }

    /** Fails as the command would if its config file had this text. */
    public static void check(CommandLine verb, Path file, String text) {
        var values = new LinkedHashMap<String, ConfigSetting>();
        ConfigSetting.parseAll(text).forEach(setting -> values.put(key(setting.key()), setting));
        refuseUnknown(verb.getCommandSpec(), values, file);
        try {
            verb.setCaseInsensitiveEnumValuesAllowed(true)
                    .setDefaultValueProvider(new ConfigFile(file, values, List.of()))
                    .parseArgs();
        } catch (CommandLine.ParameterException e) {
            throw FailedException.usage(
                    "Invalid setting for 'moor %s'.".formatted(verb.getCommandName()),
                    String.valueOf(e.getMessage()),
                    "Fix the value and retry. Nothing was changed.");
        }
    }

    private static String escaped(String text) {
        return text.chars()
                .mapToObj(c -> c < 128 && Character.isLetterOrDigit(c) ? Character.toString(c) : "\\u%04x".formatted(c))
                .collect(Collectors.joining());
    }

    private static Optional<Path> named(String... args) {
        List<String> all = List.of(args);
        for (int i = 0; i < all.size(); i++) {
            String argument = all.get(i);
            if (argument.startsWith(FLAG + "=")) {
                return Optional.of(Path.of(argument.substring(FLAG.length() + 1)));
            }
            if (argument.equals(FLAG) && i + 1 < all.size()) {
                return Optional.of(Path.of(all.get(i + 1)));
            }
        }
        return Optional.empty();
    }

    private static Map<String, ConfigSetting> load(Path file, Consumer<String> warnings) {
        var values = new LinkedHashMap<String, ConfigSetting>();
        for (var setting : UserFile.read(file.toString(), ConfigSetting::parseAll)) {
            var earlier = values.put(key(setting.key()), setting);
            if (earlier != null) {
                warnings.accept("%s, line %d: Duplicate key '%s' overrides the value on line %d."
                        .formatted(file, setting.line(), setting.key(), earlier.line()));
            }
        }
        return values;
    }

    private static void refuseUnknown(CommandSpec spec, Map<String, ConfigSetting> values, Path file) {
        var known = new TreeSet<String>();
        spec.options().stream()
                .map(OptionSpec::longestName)
                .filter(name -> !name.equals(FLAG) && !name.equals("--help"))
                .forEach(name -> known.add(key(name)));
        var unknown = values.values().stream()
                .filter(setting ->
                        !known.contains(key(setting.key())) && !setting.key().startsWith(PLUGIN_PREFIX))
                .toList();
        if (!unknown.isEmpty()) {
            throw FailedException.usage(
                    "Config file '%s' has settings that 'moor %s' does not recognize: %s."
                            .formatted(
                                    file,
                                    spec.name(),
                                    unknown.stream().map(ConfigSetting::key).collect(Collectors.joining(", "))),
                    "Valid settings: " + String.join(", ", known) + ".",
                    unknown.stream().map(setting -> advice(setting, known)).collect(Collectors.joining("\n")));
        }
    }

    private static String advice(ConfigSetting unknown, Set<String> known) {
        return "Fix or remove line %d.%s"
                .formatted(
                        unknown.line(),
                        Spelling.nearest(unknown.key(), known)
                                .map(" Did you mean '%s'?"::formatted)
                                .orElse(""));
    }

    static String key(String name) {
        return name.replaceFirst("^--?", "");
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return null;
        }
        // Picocli sets a flag without a value to the opposite of its default.
        boolean given = option.arity().max() == 0 && Stream.of(option.names()).anyMatch(arguments::contains);
        var setting = values.get(key(option.longestName()));
        return given || setting == null ? null : setting.value();
    }
}
