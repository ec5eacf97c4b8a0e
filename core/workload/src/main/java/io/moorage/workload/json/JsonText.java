package io.moorage.workload.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;

/**
 * Thread-safe JSON parsing and printing. The parser limits nesting depth and the length of numbers and strings, and
 * rejects trailing content and duplicate keys.
 */
@Experimental(since = "0.1")
public final class JsonText {
    public static final int DEPTH_MAX = 64;
    public static final int STRING_LENGTH_MAX = 1024 * 1024;
    public static final int NUMBER_LENGTH_MAX = 64;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(DEPTH_MAX)
                            .maxStringLength(STRING_LENGTH_MAX)
                            .maxNumberLength(NUMBER_LENGTH_MAX)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private JsonText() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    public static Parsed parse(String text) {
        try {
            var node = MAPPER.readTree(text);
            return node == null || node.isMissingNode()
                    ? new Parsed.Malformed("The body is empty; send a JSON document.")
                    : new Parsed.Document(node);
        } catch (JsonProcessingException e) {
            var at = e.getLocation();
            return new Parsed.Malformed("The body is not JSON: %.200s (line %d, column %d)."
                    .formatted(
                            withoutParserAdvice(e.getOriginalMessage()),
                            at == null ? 0 : at.getLineNr(),
                            at == null ? 0 : at.getColumnNr()));
        }
    }

    /** The parser also says how a programmer would allow it, which is no help to who wrote the document. */
    private static String withoutParserAdvice(String message) {
        return message.replaceFirst("(?s): enable `.*", " is not allowed")
                .replaceFirst("(?s) allowed \\(.*", " allowed: reduce the nesting depth or length")
                .replaceFirst("(?s) \\(from `.*", "");
    }

    public static String print(JsonNode node) {
        try {
            return MAPPER.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Cannot serialize the JSON tree.", e);
        }
    }
}
