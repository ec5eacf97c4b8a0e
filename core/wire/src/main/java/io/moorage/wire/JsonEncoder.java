package io.moorage.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.moorage.api.Blob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Writes JSON as Mesos does, which is not proto3's: names in snake_case and the order of declaration, numbers of 64 bits as
 * numbers, defaults spelled out, bytes as base64 with padding, no blanks.
 */
final class JsonEncoder {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonEncoder() {}

    static byte[] encode(Message message) {
        try (var bytes = new ByteArrayBuilder()) {
            try (var json = FACTORY.createGenerator(bytes)) {
                write(json, message);
            }
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(JsonGenerator json, Message message) throws IOException {
        json.writeStartObject();
        for (var field : message.schema().declared()) {
            var value = message.value(field);
            if (value != null) {
                json.writeFieldName(field.name());
                writeField(json, field, value);
            } else if (field.assumed().isPresent() && field.rule() == Field.Rule.OPTIONAL && !field.deprecated()) {
                json.writeFieldName(field.name());
                writeValue(json, field.type(), field.assumed().get());
            } else if (field.listed()) {
                json.writeFieldName(field.name());
                writeField(json, field, List.of());
            }
        }
        json.writeEndObject();
    }

    private static void writeField(JsonGenerator json, Field field, Object value) throws IOException {
        if (field.repeated()) {
            json.writeStartArray();
            for (var item : (List<?>) value) {
                writeValue(json, field.type(), item);
            }
            json.writeEndArray();
        } else if (field.map()) {
            json.writeStartObject();
            for (var entry : ((Map<?, ?>) value).entrySet()) {
                json.writeFieldName((String) entry.getKey());
                writeValue(json, field.type(), entry.getValue());
            }
            json.writeEndObject();
        } else {
            writeValue(json, field.type(), value);
        }
    }

    private static void writeValue(JsonGenerator json, FieldType type, Object value) throws IOException {
        switch (value) {
            case Message message -> write(json, message);
            case String text -> json.writeString(text);
            case Boolean flag -> json.writeBoolean(flag);
            case Blob bytes -> json.writeString(Base64.getEncoder().encodeToString(bytes.toBytes()));
            case Double number when Double.isFinite(number) -> json.writeNumber(JsonDecimals.format(number));
            // JSON has no number for it; Mesos reads the text.
            case Double number -> json.writeString(number.toString());
            case Long number when type == ScalarType.UINT64 -> json.writeNumber(Long.toUnsignedString(number));
            case Long number -> json.writeNumber(number);
            default -> throw new IllegalStateException("Unsupported message value %s.".formatted(value));
        }
    }
}
