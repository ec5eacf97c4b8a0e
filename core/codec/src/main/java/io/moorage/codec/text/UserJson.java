package io.moorage.codec.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Parses user-written JSON, which may have comments, trailing commas, single quotes and unquoted keys. */
public final class UserJson {
    public static final int DEPTH_MAX = 64;

    /** No longer value fits into a request. */
    public static final int VALUE_CHARS_MAX = 8 << 20;

    /** Each key, value and bracket counts. An export of 100,000 jobs has about half as many. */
    private static final int TOKENS_MAX = 15_000_000;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA,
                    JsonReadFeature.ALLOW_SINGLE_QUOTES,
                    JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxStringLength(VALUE_CHARS_MAX)
                    .maxTokenCount(TOKENS_MAX)
                    .build())
            .build();

    /** Replacements for Jackson's messages, which quote the input and name parser features. The first match wins. */
    private static final List<Map.Entry<String, String>> CAUSES = List.of(
            Map.entry("end-of-input", "the file ends too early; a closing bracket or quote is missing"),
            Map.entry("0x201", "found a typographic quote or dash; use plain \" and -"),
            Map.entry("code 160", "found a no-break space; use a plain space"),
            Map.entry("code 96)", "found a backtick; remove the Markdown fence, or use plain quotes"),
            Map.entry("close marker", "the closing bracket does not match an opening bracket"),
            Map.entry("expecting comma", "expected a comma or a closing bracket"),
            Map.entry("a colon", "expected a colon after the key"),
            Map.entry("field name", "expected a key in double quotes"),
            Map.entry("unquoted character", "a string contains a line break or tab; close it, or write \\n or \\t"),
            Map.entry("escape", "invalid escape sequence; write a backslash as \\\\"),
            Map.entry("numeric value", "invalid number; write it like 5 or 0.5, or quote it if it is text"),
            Map.entry("nesting depth", "values are nested more than %d levels deep".formatted(DEPTH_MAX)),
            Map.entry("String value length", "a value is longer than %d characters".formatted(VALUE_CHARS_MAX)),
            Map.entry("Token count", "the file has more than %d keys, values and brackets".formatted(TOKENS_MAX)),
            Map.entry("exceeds the maximum", "a key is longer than 50000 characters, or a number longer than 1000"));

    private UserJson() {}

    /** Returns whether the text starts like a JSON object or list, ignoring comments. */
    public static boolean looksLikeJson(String text) {
        return text.lines()
                .map(UserText::strip)
                .filter(UserText::isContent)
                .limit(1)
                .anyMatch(line -> Stream.of("{", "[", "/*").anyMatch(line::startsWith));
    }

    /** Parses exactly one value and rejects duplicate keys. Throws {@link InvalidTextException} on errors. */
    public static JsonNode parseOne(String text, SourceMap source) {
        var values = parseAll(text, source);
        if (values.size() != 1) {
            throw values.isEmpty()
                    ? new InvalidTextException(1, "the file is empty")
                    : new InvalidTextException(source.line(values.get(1), ""), "expected only one JSON value");
        }
        if (!source.duplicates().isEmpty()) {
            var duplicate = source.duplicates().getFirst();
            throw new InvalidTextException(
                    duplicate.line(),
                    "key '%s' is already set on line %d; combine the two"
                            .formatted(duplicate.key(), duplicate.earlierLine()));
        }
        return values.getFirst();
    }

    /** Parses a sequence of values. Throws {@link InvalidTextException} on errors. */
    public static List<JsonNode> parseAll(String text, SourceMap source) {
        var values = new ArrayList<JsonNode>();
        try (var parser = FACTORY.createParser(text)) {
            try {
                while (parser.nextToken() != null) {
                    values.add(value(parser, source));
                }
            } catch (JsonProcessingException malformed) {
                var at = Objects.requireNonNullElse(malformed.getLocation(), parser.currentLocation());
                throw new InvalidTextException(at.getLineNr(), at.getColumnNr(), cause(malformed));
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return values;
    }

    private static JsonNode value(JsonParser parser, SourceMap source) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                var object = JsonNodeFactory.instance.objectNode();
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    var key = parser.currentName();
                    int line = parser.currentTokenLocation().getLineNr();
                    parser.nextToken();
                    source.put(object, key, value(parser, source), line);
                }
                yield object;
            }
            case START_ARRAY -> {
                var array = JsonNodeFactory.instance.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(parser, source));
                }
                yield array;
            }
            case VALUE_NUMBER_INT -> JsonNodeFactory.instance.numberNode(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> DecimalNode.valueOf(parser.getDecimalValue());
            case VALUE_TRUE, VALUE_FALSE -> BooleanNode.valueOf(parser.getBooleanValue());
            case VALUE_NULL -> NullNode.getInstance();
            default -> TextNode.valueOf(parser.getText());
        };
    }

    private static String cause(JsonProcessingException malformed) {
        return CAUSES.stream()
                .filter(cause -> malformed.getOriginalMessage().contains(cause.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("expected a JSON value: quoted text, a number, true, false, null, a list or an object");
    }
}
