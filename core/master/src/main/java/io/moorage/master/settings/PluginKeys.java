package io.moorage.master.settings;

import io.moorage.api.PluginId;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings of plugins under the names {@code PLUGIN.KEY}, or {@code PLUGIN/KEY} where a dot would be ambiguous. */
public final class PluginKeys {
    private PluginKeys() {}

    public static Map<String, String> flatten(Map<PluginId, Map<String, String>> settings) {
        var named = new TreeMap<String, String>();
        settings.forEach((plugin, values) -> values.forEach((key, value) -> {
            var separator = plugin.value().contains(".") || key.contains("/") ? "/" : ".";
            named.put(plugin.value() + separator + key, value);
        }));
        return named;
    }

    /** Adds one setting. Throws {@link IllegalArgumentException} for an invalid name. */
    public static void put(Map<PluginId, Map<String, String>> settings, String name, String value) {
        var parts = name.split(name.contains("/") ? "/" : "[.]", 2);
        if (parts.length < 2 || parts[1].isEmpty()) {
            throw new IllegalArgumentException("The name needs both a plugin ID and a key.");
        }
        settings.computeIfAbsent(new PluginId(parts[0]), id -> new TreeMap<>()).put(parts[1], value);
    }

    /** Returns the text of a properties file. */
    public static String format(Map<PluginId, Map<String, String>> settings) {
        return flatten(settings).entrySet().stream()
                .map(entry -> escape(entry.getKey()) + "=" + escape(entry.getValue()))
                .collect(Collectors.joining("\n"));
    }

    static Map<PluginId, Map<String, String>> parse(String text) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var settings = new HashMap<PluginId, Map<String, String>>();
        properties.stringPropertyNames().forEach(name -> put(settings, name, properties.getProperty(name)));
        return settings;
    }

    private static String escape(String text) {
        return Pattern.compile("[\\s\\\\=:]")
                .matcher(text)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
