package io.moorage.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.moorage.api.Blob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON as Mesos does: unknown fields and nulls are skipped, an unknown name of an optional enum too; numbers and booleans
 * may be quoted; one value may stand for a list of one; of a field that is there twice the last counts.
 */
final class JsonDecoder {
    private static final int NEAR_CHARS_MAX = 80;

    private final WireLimits limits;
    private final JsonFactory factory;

    JsonDecoder(WireLimits limits) {
        this.limits = limits;
        // Arrays lie between messages, and what is skipped may be nested, too.
        this.factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(2 * limits.depthMax() + 2)
                        .maxStringLength(limits.bytesMax())
                        .build())
                .build();
    }

    Message decode(byte[] body, MessageSchema schema) throws WireException {
        limits.requireBytes(body.length);
        try (var json = factory.createParser(body)) {
            return new Reading(json, schema).message();
        } catch (JsonParseException e) {
            throw syntaxError(body, e);
        } catch (StreamConstraintsException e) {
            throw new WireException("Failed to parse body into JSON: " + e.getOriginalMessage(), e);
        } catch (WireException e) {
            throw e;
        } catch (IOException e) {
            throw syntaxError(body, e);
        }
    }

    /** As Mesos says it: what stands from the error to the end of its line. */
    private static WireException syntaxError(byte[] body, IOException cause) {
        int line = 1;
        int offset = body.length;
        if (cause instanceof JsonParseException parse && parse.getLocation() != null) {
            line = Math.max(1, parse.getLocation().getLineNr());
            offset = Math.clamp(parse.getLocation().getByteOffset(), 0, body.length);
        }
        var near = new String(body, offset, Math.min(body.length - offset, NEAR_CHARS_MAX), StandardCharsets.UTF_8);
        return new WireException(
                "Failed to parse body into JSON: syntax error at line %d near: %s"
                        .formatted(line, near.lines().findFirst().orElse("")),
                cause);
    }

    /** One body being read. */
    private final class Reading {
        private final JsonParser json;
        private final MessageSchema schema;
        private int values;

        Reading(JsonParser json, MessageSchema schema) {
            this.json = json;
            this.schema = schema;
        }

        Message message() throws IOException {
            var first = json.nextToken();
            if (first == null) {
                throw new JsonParseException(json, "empty");
            }
            if (first != JsonToken.START_OBJECT) {
                json.skipChildren();
                requireEnd();
                throw refusal("Expecting a JSON object");
            }
            var message = object(schema, 1);
            requireEnd();
            var missing = message.missing();
            if (!missing.isEmpty()) {
                throw refusal("Missing required fields: " + String.join(", ", missing));
            }
            return message;
        }

        private void requireEnd() throws IOException {
            if (json.nextToken() != null) {
                throw new WireException(
                        "Failed to parse body into JSON: Parsed JSON included non-whitespace trailing characters");
            }
        }

        private WireException refusal(String why) {
            return new WireException("Failed to convert JSON into %s protobuf: %s".formatted(schema.simpleName(), why));
        }

        private Message object(MessageSchema type, int depth) throws IOException {
            limits.requireDepth(depth);
            var message = Message.builder(type);
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                var field = type.fieldIfKnown(json.currentName());
                var token = json.nextToken();
                if (field.isEmpty()) {
                    json.skipChildren();
                } else if (token != JsonToken.VALUE_NULL) {
                    message.put(field.get(), value(field.get(), token, depth));
                }
            }
            return message.build();
        }

        private @Nullable Object value(Field field, JsonToken token, int depth) throws IOException {
            if (field.map()) {
                return entries(field, token, depth);
            }
            if (!field.repeated()) {
                return single(field, token, depth);
            }
            var items = new ArrayList<Object>();
            if (token == JsonToken.START_ARRAY) {
                for (var next = json.nextToken(); next != JsonToken.END_ARRAY; next = json.nextToken()) {
                    add(items, next == JsonToken.VALUE_NULL ? null : single(field, next, depth));
                }
            } else {
                add(items, single(field, token, depth));
            }
            return items;
        }

        private static void add(List<Object> items, @Nullable Object item) {
            if (item != null) {
                items.add(item);
            }
        }

        private Object entries(Field field, JsonToken token, int depth) throws IOException {
            if (token != JsonToken.START_OBJECT) {
                throw unexpected(field, token);
            }
            var entries = new LinkedHashMap<String, Object>();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                var key = json.currentName();
                var next = json.nextToken();
                var value = next == JsonToken.VALUE_NULL ? null : single(field, next, depth);
                if (value != null) {
                    entries.put(key, value);
                }
            }
            return entries;
        }

        /** Null where it is to be skipped. */
        private @Nullable Object single(Field field, JsonToken token, int depth) throws IOException {
            limits.requireValues(++values);
            return switch (field.type()) {
                case MessageSchema message when token == JsonToken.START_OBJECT -> object(message, depth + 1);
                case EnumSchema names when token == JsonToken.VALUE_STRING -> name(field, names);
                case ScalarType scalar when token.isScalarValue() -> scalar(field, scalar, token);
                case MessageSchema message -> throw unexpected(field, token);
                case EnumSchema names -> throw unexpected(field, token);
                case ScalarType scalar -> throw unexpected(field, token);
            };
        }

        private @Nullable Object name(Field field, EnumSchema names) throws IOException {
            var name = json.getText();
            if (!names.has(name) && field.rule() == Field.Rule.REQUIRED) {
                throw refusal("Failed to find enum for '%s'".formatted(name));
            }
            return names.has(name) ? name : null;
        }

        private Object scalar(Field field, ScalarType type, JsonToken token) throws IOException {
            boolean fits = switch (type) {
                case STRING, BYTES -> token == JsonToken.VALUE_STRING;
                case BOOL -> token == JsonToken.VALUE_STRING || token.isBoolean();
                case DOUBLE, INT32, INT64, UINT32, UINT64 -> token == JsonToken.VALUE_STRING || token.isNumeric();
            };
            if (!fits) {
                throw unexpected(field, token);
            }
            return switch (type) {
                case STRING -> json.getText();
                case BYTES -> bytes(field);
                case BOOL -> flag(field);
                case DOUBLE -> JsonNumbers.decimal(json.getText()).orElseThrow(() -> notParsed(field));
                case INT32, INT64, UINT32, UINT64 ->
                    JsonNumbers.whole(json.getText(), type).orElseThrow(() -> notParsed(field));
            };
        }

        private Blob bytes(Field field) throws IOException {
            var text = json.getText();
            return Blob.of(JsonBytes.decode(text)
                    .orElseThrow(() -> refusal("Failed to base64 decode bytes field '%s': %s"
                            .formatted(field.name(), JsonBytes.problem(text)))));
        }

        private String text() {
            try {
                return json.getText();
            } catch (IOException e) {
                return "";
            }
        }

        /** Quoted or not, it reads the same. */
        private Boolean flag(Field field) throws IOException {
            return switch (json.getText()) {
                case "true", "1" -> true;
                case "false", "0" -> false;
                default -> throw notParsed(field);
            };
        }

        private WireException notParsed(Field field) {
            return refusal(
                    "Failed to parse field '%s': invalid value '%s'".formatted(field.name(), abbreviated(text())));
        }

        private WireException unexpected(Field field, JsonToken token) {
            var kind = switch (token) {
                case START_OBJECT -> "object";
                case START_ARRAY -> "array";
                case VALUE_STRING -> "string";
                case VALUE_TRUE, VALUE_FALSE -> "boolean";
                default -> "number";
            };
            return refusal("Not expecting a JSON %s for field '%s'".formatted(kind, field.name()));
        }
    }

    private static String abbreviated(String text) {
        return text.length() <= NEAR_CHARS_MAX ? text : text.substring(0, NEAR_CHARS_MAX) + "...";
    }
}
