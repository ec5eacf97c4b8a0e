package io.moorage.server.options;

import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** One setting of a config file, which uses the Java properties syntax. */
record ConfigSetting(String key, String value, int line) {
    /** Parses a file. Rejects text that {@link Properties} would silently drop or take as part of a value. */
    static List<ConfigSetting> parseAll(String text) {
        var settings = new ArrayList<ConfigSetting>();
        var lines = text.lines().map(UserText::strip).toList().listIterator();
        while (lines.hasNext()) {
            var line = lines.next();
            int number = lines.nextIndex();
            if (UserText.isContent(line) && !line.startsWith("!")) {
                while (continues(line) && lines.hasNext()) {
                    line = line.substring(0, line.length() - 1) + lines.next();
                }
                settings.addAll(parse(line, number));
            }
        }
        return settings;
    }

    static boolean continues(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }

    private static List<ConfigSetting> parse(String line, int number) {
        if (line.replace("\\\\", "").matches(".*\\\\(?![tnrf]|u\\p{XDigit}{4})[\\w.].*")) {
            throw new InvalidTextException(number, "invalid escape sequence; write a backslash as \\\\");
        }
        if (line.matches(".*\\h(#|//\\h).*")) {
            throw new InvalidTextException(number, "put the comment on its own line, or write \\# for a literal #");
        }
        if (line.matches("[\\w-]+[\\h=:]+[\"'“].*[\"'”]")) {
            throw new InvalidTextException(number, "remove the quotes, which would become part of the value");
        }
        var parsed = new Properties();
        try {
            parsed.load(new StringReader(line));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return parsed.stringPropertyNames().stream()
                .map(key -> new ConfigSetting(UserText.strip(key), UserText.strip(parsed.getProperty(key, "")), number))
                .toList();
    }
}
