package io.moorage.engines.template;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.stream.Collectors;

/** The formats of configuration files. */
enum ConfigFormat {
    HADOOP_XML,
    YAML,
    PROPERTIES;

    static ConfigFormat of(String path) {
        return path.endsWith(".xml") ? HADOOP_XML : path.matches(".*\\.ya?ml") ? YAML : PROPERTIES;
    }

    String write(Map<String, String> properties) {
        var lines = properties.entrySet().stream()
                .map(entry -> line(escape(entry.getKey()), escape(entry.getValue())) + "\n")
                .collect(Collectors.joining());
        return this == HADOOP_XML ? "<configuration>\n" + lines + "</configuration>\n" : lines;
    }

    private String line(String key, String value) {
        return switch (this) {
            case HADOOP_XML -> "<property><name>" + key + "</name><value>" + value + "</value></property>";
            case YAML -> key + ": " + value;
            case PROPERTIES ->
                key.replaceAll("[=:#!]", "\\\\$0").replace(" ", "\\u0020") + "=" + value.replaceFirst("^ ", "\\\\ ");
        };
    }

    private String escape(String text) {
        return switch (this) {
            case HADOOP_XML -> text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
            case YAML ->
                text.matches("true|false|0|[1-9][0-9]{0,8}")
                        ? text
                        : TextNode.valueOf(text).toString();
            case PROPERTIES ->
                text.chars()
                        .mapToObj(c -> c < ' ' || c > '~' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
                        .collect(Collectors.joining());
        };
    }
}
