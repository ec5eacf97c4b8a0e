package io.moorage.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns records of one type, or of one sealed family, into bytes and back. Unknown fields are ignored and absent ones are
 * empty, so that fields may be added; the version of the format stands in the header that the owner of the bytes writes.
 * Thread-safe.
 */
public final class RecordCodec<T> {
    private final Class<T> type;
    private final ObjectWriter writer;
    private final ObjectReader reader;

    private RecordCodec(Class<T> type, ObjectWriter writer, ObjectReader reader) {
        this.type = type;
        this.writer = writer;
        this.reader = reader;
    }

    /** Compact bytes, for disks and for links between our own processes. */
    public static <T> RecordCodec<T> cbor(Class<T> type) {
        return new RecordCodec<>(type, Mappers.CBOR.writerFor(type), Mappers.CBOR.readerFor(type));
    }

    /** The same records as JSON text, for people and tests. */
    public static <T> RecordCodec<T> json(Class<T> type) {
        return new RecordCodec<>(type, Mappers.JSON.writerFor(type), Mappers.JSON.readerFor(type));
    }

    /** Builds the CBOR serializers of a type and its sealed subtypes now, instead of at their first use. */
    public static void prepare(Class<?> type) {
        if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(RecordCodec::prepare);
        } else {
            var unused = cbor(type);
        }
    }

    /** Returns the length of a record's CBOR encoding, without keeping the bytes. */
    public static long cborSize(Object record) {
        var counter = new CountingStream(OutputStream.nullOutputStream(), Long.MAX_VALUE);
        try {
            Mappers.CBOR.writeValue(counter, record);
        } catch (IOException e) {
            throw unencodable(record.getClass(), e);
        }
        return counter.count();
    }

    public byte[] encode(T value) {
        try {
            return writer.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw unencodable(type, e);
        }
    }

    /** Returns the encoding, or empty as soon as it exceeds the limit. */
    public Optional<byte[]> encodeWithin(T value, int bytesMax) {
        var bytes = new ByteArrayOutputStream(512);
        var counter = new CountingStream(bytes, bytesMax);
        try {
            writer.writeValue(counter, value);
            return Optional.of(bytes.toByteArray());
        } catch (IOException e) {
            if (counter.count() > bytesMax) {
                return Optional.empty();
            }
            throw unencodable(type, e);
        }
    }

    private static IllegalStateException unencodable(Class<?> type, IOException cause) {
        return new IllegalStateException(
                "Cannot encode %s. This is a bug in the record type.".formatted(type.getName()), cause);
    }

    /**
     * Reads a record.
     *
     * @throws CodecException if the bytes are no such record; the sentence says where
     */
    public T decode(byte[] bytes) throws CodecException {
        return decode(bytes, 0, bytes.length);
    }

    /**
     * Reads a record.
     *
     * @throws CodecException if the bytes are no such record; the sentence says where
     */
    public T decode(byte[] bytes, int offset, int length) throws CodecException {
        try {
            T value = reader.readValue(bytes, offset, length);
            if (value == null) {
                throw new CodecException("Cannot decode %s: the value is null.".formatted(type.getSimpleName()), null);
            }
            return value;
        } catch (IOException | IllegalArgumentException e) {
            throw new CodecException(
                    "Cannot decode %s from %d bytes: %s".formatted(type.getSimpleName(), length, firstLine(e)), e);
        }
    }

    private static String firstLine(Exception e) {
        var text = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
        return text == null
                ? e.getClass().getSimpleName()
                : text.lines().findFirst().orElse("");
    }
}
