package io.moorage.server.settings;

import io.moorage.cli.client.FailedException;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import io.moorage.master.settings.Setting;
import io.moorage.master.settings.SettingType;
import io.moorage.master.settings.Settings;
import io.moorage.master.stores.StoreLocations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A master's flag for each of the cluster's settings. No error message repeats a value, which may be a secret. */
public final class SettingOptions {
    private static final String FILE = "file://";

    private final Map<Setting<?>, OptionSpec> options = new LinkedHashMap<>();

    @Spec
    void addOptions(CommandSpec mixin) {
        for (var setting : Setting.ALL) {
            var option = OptionSpec.builder("--" + setting.name())
                    .description(
                            "%s (a cluster setting; default: %s)".formatted(setting.help(), setting.defaultText()));
            if (setting.type().equals(SettingType.SWITCH)) {
                option.type(Boolean.class).negatable(true).arity("0..1").fallbackValue("true");
            } else if (setting.type().isList()) {
                option.type(List.class).auxiliaryTypes(String.class).splitRegex(",");
            } else {
                option.type(String.class);
            }
            options.put(setting, option.paramLabel(setting.type().label()).build());
        }
        options.values().forEach(mixin::addOption);
    }

    /** Returns the values of the flags that were given, by name. */
    public Map<String, String> values(boolean hasClusterSecret) {
        var values = new HashMap<String, String>();
        given().forEach((setting, text) -> values.put(setting.name(), resolve(setting, text)));
        new Settings(values).conflicts(hasClusterSecret).stream().findFirst().ifPresent(conflict -> {
            throw FailedException.usage("Cannot combine these flags.", conflict, "Correct the flags and retry.");
        });
        return values;
    }

    /** Fails for an invalid value, unless that is in a file. */
    public void checkWithoutFiles() {
        given().forEach((setting, text) -> {
            if (!namesFile(setting, text)) {
                resolve(setting, text);
            }
        });
    }

    /** Returns the text, or the content of the file that it names. Throws {@link IllegalArgumentException}. */
    static String read(Setting<?> setting, String text) {
        if (setting.type().equals(SettingType.LOCATION) && !text.isBlank()) {
            return StoreLocations.normalized(text);
        }
        try {
            return namesFile(setting, text)
                    ? UserText.read(Path.of(text.replaceFirst("^" + FILE, ""))).strip()
                    : text.strip();
        } catch (IOException | InvalidTextException e) {
            throw new IllegalArgumentException(
                    "Cannot read its file: %s.".formatted(e.getClass().getSimpleName()), e);
        }
    }

    private static boolean namesFile(Setting<?> setting, String text) {
        return setting.type().label().equals(SettingType.FILE)
                || (setting.isSecret() && (text.startsWith(FILE) || text.startsWith("/")));
    }

    private static String resolve(Setting<?> setting, String text) {
        try {
            var value = read(setting, text);
            setting.check(value);
            return value;
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Invalid value for --%s.".formatted(setting.name()),
                    String.valueOf(e.getMessage()),
                    "Correct or remove the flag.");
        }
    }

    private Map<Setting<?>, String> given() {
        var given = new LinkedHashMap<Setting<?>, String>();
        options.forEach((setting, option) -> Optional.<Object>ofNullable(option.getValue())
                .map(value -> value instanceof List<?> list
                        ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                        : value.toString())
                .ifPresent(text -> given.put(setting, text)));
        return given;
    }
}
