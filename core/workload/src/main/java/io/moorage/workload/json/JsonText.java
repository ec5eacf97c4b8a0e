package io.moorage.workload.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thread-safe JSON parsing and printing. The parser limits nesting depth and the length of numbers and strings, and
 * rejects trailing content and duplicate keys.
 */
@Experimental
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

    private static final ObjectReader LAST_KEY_WINS = JsonMapper.builder(MAPPER.getFactory()
                    .rebuild()
                    .disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build()
            .reader();

    private interface Source {
        @Nullable
        JsonNode read() throws IOException;
    }

    private JsonText() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    public static Parsed parse(String text) {
        return read(() -> MAPPER.readTree(text));
    }

    /** Parses UTF-8, UTF-16 or UTF-32, with or without a byte order mark. */
    public static Parsed parseBytes(byte[] bytes) {
        return read(() -> MAPPER.readTree(bytes));
    }

    /** Parses like {@link #parseBytes}, but keeps the last value of a duplicate key. */
    public static Parsed parseAllowingDuplicateKeys(byte[] bytes) {
        return read(() -> LAST_KEY_WINS.readTree(bytes));
    }

    private static Parsed read(Source source) {
        try {
            var node = source.read();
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
        } catch (IOException undecodable) {
            return new Parsed.Malformed("The body is not valid text; send JSON in UTF-8.");
        }
    }

    /** The parser also says how a programmer would allow it, which is no help to who wrote the document. */
    private static String withoutParserAdvice(String message) {
        return message.replaceFirst("(?s): maybe a .non-standard. comment.*", ": comments are not allowed")
                .replaceFirst("(?s): enable `.*", " is not allowed")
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
