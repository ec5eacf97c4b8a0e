package io.moorage.server.options;

import io.moorage.codec.text.UserText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of a config file. Changing a setting keeps the comments and all other lines. */
public final class ConfigText {
    private String text;

    /** Throws {@link InvalidTextException} if the text is not valid. */
    public ConfigText(String text) {
        ConfigSetting.parseAll(text);
        this.text = text;
    }

    public Map<String, String> values() {
        var values = new LinkedHashMap<String, String>();
        ConfigSetting.parseAll(text).forEach(setting -> values.put(ConfigFile.key(setting.key()), setting.value()));
        return values;
    }

    public Optional<String> get(String key) {
        return Optional.ofNullable(values().get(key));
    }

    public void setIfAbsent(String key, String value) {
        if (get(key).isEmpty()) {
            set(key, value);
        }
    }

    /** Sets a value. An empty one removes the setting. */
    public void set(String key, String value) {
        if (get(key).orElse("").equals(value)) {
            return;
        }
        var lines = new ArrayList<>(text.lines().toList());
        int position = lines.size();
        for (var setting : ConfigSetting.parseAll(text).reversed()) {
            if (ConfigFile.key(setting.key()).equals(key)) {
                position = setting.line() - 1;
                boolean continued = true;
                while (continued && position < lines.size()) {
                    continued = ConfigSetting.continues(UserText.strip(lines.remove(position)));
                }
            }
        }
        if (!value.isEmpty()) {
            lines.add(position, escape(key, "[^\\w./-]") + "=" + escape(value, "[^ -~]|[\\\\#]|[\"']$|(?<= )/"));
        }
        text = String.join("\n", lines) + "\n";
    }

    private static String escape(String value, String special) {
        return Pattern.compile(special)
                .matcher(value)
                .replaceAll(match -> match.group()
                        .chars()
                        .mapToObj(c -> "\\\\u%04x".formatted(c))
                        .collect(Collectors.joining()));
    }

    public String text() {
        return text;
    }
}
