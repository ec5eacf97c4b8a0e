package io.moorage.api.settings;

import io.moorage.api.Stable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The validated, immutable values of a plugin's settings. */
@Stable
public final class Settings {
    private final SortedMap<String, String> texts;

    private Settings(SortedMap<String, String> texts) {
        this.texts = Collections.unmodifiableSortedMap(texts);
    }

    /**
     * Validates values against their declarations and adds the defaults. If a key is declared more than once, its value
     * must satisfy every declaration.
     *
     * @throws IllegalArgumentException with a message that lists every unknown, missing and invalid setting
     */
    public static Settings of(List<Setting<?>> declared, Map<String, String> given) {
        var problems = new LinkedHashSet<String>();
        var unknown = new TreeSet<>(given.keySet());
        var texts = new TreeMap<>(given);
        for (var setting : declared) {
            unknown.remove(setting.key());
            setting.defaultText().ifPresent(text -> texts.putIfAbsent(setting.key(), text));
            try {
                parse(setting, texts);
            } catch (IllegalArgumentException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (!unknown.isEmpty()) {
            problems.add("Unknown setting '%s'. %s".formatted(String.join("', '", unknown), summary(declared)));
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join(" ", problems));
        }
        return new Settings(texts);
    }

    /**
     * Validates the values and passes them to each extension that is {@link Configurable}, as a host does on loading.
     *
     * @throws IllegalArgumentException if the values are invalid or an extension rejects them
     */
    public static Settings apply(List<?> extensions, Map<String, String> given) {
        var configurables = extensions.stream()
                .filter(Configurable.class::isInstance)
                .map(Configurable.class::cast)
                .toList();
        var declared = new ArrayList<Setting<?>>();
        configurables.forEach(extension -> declared.addAll(extension.settings()));
        var settings = of(declared, given);
        configurables.forEach(extension -> extension.configure(settings));
        return settings;
    }

    /** Configures one extension and returns it, which is convenient in tests. */
    public static <E extends Configurable> E configured(E extension, Map<String, String> given) {
        apply(List.of(extension), given);
        return extension;
    }

    /** Returns the value of a declared setting. */
    public <T> T get(Setting<T> setting) {
        if (!texts.containsKey(setting.key())) {
            throw new IllegalArgumentException(
                    "The plugin reads setting '%s', which its settings() does not return.".formatted(setting.key()));
        }
        return parse(setting, texts);
    }

    /** Returns all values as text, defaults included. */
    public SortedMap<String, String> asText() {
        return texts;
    }

    private static <T> T parse(Setting<T> setting, Map<String, String> texts) {
        var text = texts.get(setting.key());
        if (text == null) {
            throw new IllegalArgumentException("Setting '%s' (%s) is required; pass --set %s=VALUE."
                    .formatted(setting.key(), setting.description(), setting.key()));
        }
        return setting.parse(text);
    }

    private static String summary(List<Setting<?>> declared) {
        return declared.isEmpty()
                ? "The plugin has no settings."
                : declared.stream()
                        .map(setting -> "%s (%s)".formatted(setting.key(), setting.description()))
                        .distinct()
                        .collect(Collectors.joining(", ", "The plugin's settings are: ", "."));
    }
}
