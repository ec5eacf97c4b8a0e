package io.moorage.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.moorage.codec.RecordCodec;
import io.moorage.codec.VersionedCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;

/**
 * One stored or transmitted format, with its production codec.
 *
 * @param name the key of its golden records; never changes
 * @param examples values to record; if empty, values are generated from the type
 */
public record Format<T>(
        String name,
        Class<T> type,
        Encoding encoding,
        Function<T, byte[]> encoder,
        Decoder<T> decoder,
        List<T> examples) {
    /** How the bytes are laid out. */
    public enum Encoding {
        CBOR,
        VERSIONED_CBOR,
        JSON,
        /** JSON from a hand-written codec, whose keys need not match the record. */
        CUSTOM_JSON,
        /** A positional layout, which cannot be extended. */
        FIXED;

        boolean reflective() {
            return this != CUSTOM_JSON && this != FIXED;
        }
    }

    /** Reads one value. */
    public interface Decoder<T> {
        T decode(byte[] bytes) throws Exception;
    }

    private static final ObjectMapper CBOR = new CBORMapper();

    public static <T> Format<T> of(
            String name, Class<T> type, Encoding encoding, Function<T, byte[]> encoder, Decoder<T> decoder) {
        return new Format<>(name, type, encoding, encoder, decoder, List.of());
    }

    public static <T> Format<T> cbor(String name, Class<T> type) {
        var codec = RecordCodec.cbor(type);
        return of(name, type, Encoding.CBOR, codec::encode, codec::decode);
    }

    public static <T> Format<T> versioned(String name, Class<T> type, VersionedCodec<T> codec) {
        return of(name, type, Encoding.VERSIONED_CBOR, codec::encode, codec::decode);
    }

    public static <T> Format<T> json(
            String name, Class<T> type, Function<T, ObjectNode> write, Function<ObjectNode, T> read) {
        return of(
                name,
                type,
                Encoding.CUSTOM_JSON,
                value -> write.apply(value).toString().getBytes(UTF_8),
                bytes -> read.apply((ObjectNode) Trees.JSON.readTree(bytes)));
    }

    public Format<T> withExamples(List<T> values) {
        return new Format<>(name, type, encoding, encoder, decoder, values);
    }

    /** Takes the examples from {@code examples.json}, for types that only accept valid user input. */
    public Format<T> withJsonExamples() {
        return withExamples(Trees.resource("examples.json")
                .required(name)
                .valueStream()
                .map(json -> decode(json.toString().getBytes(UTF_8)))
                .toList());
    }

    byte[] encode(Object value) {
        return encoder.apply(type.cast(value));
    }

    T decode(byte[] bytes) {
        try {
            return decoder.decode(bytes);
        } catch (Exception e) {
            throw new IllegalArgumentException("Cannot decode '%s' record %s".formatted(name, tree(bytes)), e);
        }
    }

    /** The content of the bytes, read without the production codec. */
    JsonNode tree(byte[] bytes) {
        try {
            return switch (encoding) {
                case CBOR -> CBOR.readTree(bytes);
                case VERSIONED_CBOR ->
                    ((ObjectNode) CBOR.readTree(bytes, 1, bytes.length - 1)).put("(version byte)", bytes[0]);
                case JSON, CUSTOM_JSON -> Trees.JSON.readTree(bytes);
                case FIXED -> JsonNodeFactory.instance.textNode(HexFormat.of().formatHex(bytes));
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
