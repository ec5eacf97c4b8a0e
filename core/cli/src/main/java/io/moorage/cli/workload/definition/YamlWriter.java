package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.Json;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints a definition as YAML. Text is quoted if a reader of YAML 1.1 or 1.2 could take it for anything else. */
public final class YamlWriter {
    private static final int INLINE_CHARS_MAX = 80;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9/_$][ -~]*+");
    private static final Pattern PLAIN_IN_LIST = Pattern.compile("[\\w/.=@ -]++");
    private static final Pattern AMBIGUOUS = Pattern.compile(
            "(?i)y|n|yes|no|on|off|true|false|null|[\\d_][-+\\d_.:etz ]*|0[box][\\da-f_]+|.*(: | #).*|.*[: ]");
    private static final Pattern BLOCK = Pattern.compile("[!-~][ -~\\n]*+");

    private final StringBuilder text = new StringBuilder();

    private YamlWriter() {}

    public static String of(JsonNode definition) {
        var writer = new YamlWriter();
        writer.fields(definition, "", "");
        return writer.text.toString();
    }

    private void fields(JsonNode object, String firstIndent, String indent) {
        var prefix = firstIndent;
        for (var field : object.properties()) {
            text.append(prefix)
                    .append(inline(TextNode.valueOf(field.getKey()), true))
                    .append(':');
            value(field.getValue(), indent + "  ");
            prefix = indent;
        }
    }

    private void value(JsonNode value, String indent) {
        if (value.isTextual() && isBlock(value.asText())) {
            text.append(value.asText().endsWith("\n") ? " |\n" : " |-\n");
            value.asText()
                    .lines()
                    .forEach(line -> text.append(line.isEmpty() ? "" : indent)
                            .append(line)
                            .append('\n'));
        } else if (value.isEmpty()
                || (value.isArray()
                        && value.valueStream().allMatch(JsonNode::isValueNode)
                        && inline(value, false).length() <= INLINE_CHARS_MAX)) {
            text.append(' ').append(inline(value, false)).append('\n');
        } else if (value.isObject()) {
            text.append('\n');
            fields(value, indent, indent);
        } else {
            text.append('\n');
            for (var element : value) {
                if (element.isObject() && !element.isEmpty()) {
                    fields(element, indent + "- ", indent + "  ");
                } else {
                    text.append(indent).append('-');
                    value(element, indent + "  ");
                }
            }
        }
    }

    private static boolean isBlock(String value) {
        return value.strip().contains("\n")
                && BLOCK.matcher(value).matches()
                && value.stripTrailing().length() >= value.length() - 1
                && !value.endsWith(" ")
                && !value.contains(" \n");
    }

    private static String inline(JsonNode value, boolean inList) {
        if (value.isArray()) {
            return value.valueStream()
                    .map(element -> inline(element, true))
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        var text = value.asText();
        if (value.isNumber()) {
            return value.decimalValue().stripTrailingZeros().toPlainString();
        }
        if (value.isTextual()
                && PLAIN.matcher(text).matches()
                && !AMBIGUOUS.matcher(text).matches()
                && (!inList || PLAIN_IN_LIST.matcher(text).matches())) {
            return text;
        }
        return Json.compact(value)
                .codePoints()
                .mapToObj(c -> c <= '~' || Character.isLetter(c)
                        ? Character.toString(c)
                        : (c > 0xFFFF ? "\\U%08X" : "\\u%04X").formatted(c))
                .collect(Collectors.joining());
    }
}
