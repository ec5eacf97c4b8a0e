package io.moorage.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.moorage.api.Blob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads protobuf's second version: unknown fields and unknown numbers of enums are skipped, lists may be packed, of a field that
 * is there twice the last counts and messages are merged.
 */
final class ProtobufDecoder {
    private static final int KEY = 1;
    private static final int VALUE = 2;

    private final WireLimits limits;

    ProtobufDecoder(WireLimits limits) {
        this.limits = limits;
    }

    Message decode(byte[] body, MessageSchema schema) throws WireException {
        limits.requireBytes(body.length);
        try {
            var in = CodedInputStream.newInstance(body);
            // Groups in what is skipped; our own messages are counted below.
            in.setRecursionLimit(limits.depthMax());
            var message = new Reading(in).message(Message.builder(schema), 1).build();
            if (!message.missing().isEmpty()) {
                throw refusal(schema, null);
            }
            return message;
        } catch (InvalidProtocolBufferException e) {
            throw refusal(schema, e);
        } catch (WireException e) {
            throw e;
        } catch (IOException e) {
            throw refusal(schema, e);
        }
    }

    private static WireException refusal(MessageSchema schema, @Nullable Throwable cause) {
        return new WireException("Failed to parse body into %s protobuf".formatted(schema.simpleName()), cause);
    }

    /** One body being read. */
    private final class Reading {
        private final CodedInputStream in;
        private int values;

        Reading(CodedInputStream in) {
            this.in = in;
        }

        Message.Builder message(Message.Builder message, int depth) throws IOException {
            limits.requireDepth(depth);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                var field = message.schema().field(WireFormat.getTagFieldNumber(tag));
                if (field.isEmpty() || !read(message, field.get(), WireFormat.getTagWireType(tag), depth)) {
                    skip(tag);
                }
            }
            return message;
        }

        /** The end of a group that never began is not skipped. */
        private void skip(int tag) throws IOException {
            if (!in.skipField(tag)) {
                throw new InvalidProtocolBufferException("Found an end-group tag without a matching start.");
            }
        }

        /** False if the field does not look as its type does: then it is as unknown as another. */
        private boolean read(Message.Builder message, Field field, int wireType, int depth) throws IOException {
            if (wireType == wireTypeOf(field.type())) {
                if (field.map()) {
                    entry(message, field, depth);
                } else {
                    put(message, field, value(field.type(), previous(message, field), depth));
                }
                return true;
            }
            if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.repeated()) {
                int end = in.pushLimit(in.readRawVarint32());
                while (!in.isAtEnd()) {
                    put(message, field, value(field.type(), null, depth));
                }
                in.popLimit(end);
                return true;
            }
            if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.map()) {
                entry(message, field, depth);
                return true;
            }
            return false;
        }

        private static @Nullable Message previous(Message.Builder message, Field field) {
            return !field.repeated() && message.value(field) instanceof Message there ? there : null;
        }

        @SuppressWarnings("unchecked")
        private static void put(Message.Builder message, Field field, @Nullable Object value) {
            if (value == null) {
                return;
            }
            if (!field.repeated()) {
                message.put(field, value);
                return;
            }
            var items = (List<Object>) message.value(field);
            if (items == null) {
                items = new ArrayList<>();
                message.put(field, items);
            }
            items.add(value);
        }

        @SuppressWarnings("unchecked")
        private void entry(Message.Builder message, Field field, int depth) throws IOException {
            int end = in.pushLimit(in.readRawVarint32());
            var key = "";
            Object value = null;
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                int number = WireFormat.getTagFieldNumber(tag);
                int wireType = WireFormat.getTagWireType(tag);
                if (number == KEY && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                    key = in.readStringRequireUtf8();
                } else if (number == VALUE && wireType == wireTypeOf(field.type())) {
                    value = value(field.type(), null, depth);
                } else {
                    skip(tag);
                }
            }
            in.popLimit(end);
            var entries = (LinkedHashMap<String, Object>) message.value(field);
            if (entries == null) {
                entries = new LinkedHashMap<>();
                message.put(field, entries);
            }
            entries.put(key, value == null ? empty(field.type()) : value);
        }

        /** What an entry without a value stands for. */
        private static Object empty(FieldType type) {
            return type instanceof MessageSchema schema
                    ? Message.builder(schema).build()
                    : "";
        }

        private static int wireTypeOf(FieldType type) {
            return switch (type) {
                case MessageSchema message -> WireFormat.WIRETYPE_LENGTH_DELIMITED;
                case EnumSchema names -> WireFormat.WIRETYPE_VARINT;
                case ScalarType scalar ->
                    switch (scalar) {
                        case DOUBLE -> WireFormat.WIRETYPE_FIXED64;
                        case INT32, INT64, UINT32, UINT64, BOOL -> WireFormat.WIRETYPE_VARINT;
                        case STRING, BYTES -> WireFormat.WIRETYPE_LENGTH_DELIMITED;
                    };
            };
        }

        /** Null where it is to be skipped. */
        private @Nullable Object value(FieldType type, @Nullable Message previous, int depth) throws IOException {
            limits.requireValues(++values);
            return switch (type) {
                case MessageSchema schema -> {
                    int end = in.pushLimit(in.readRawVarint32());
                    var message = message(previous == null ? Message.builder(schema) : previous.toBuilder(), depth + 1);
                    in.popLimit(end);
                    yield message.build();
                }
                case EnumSchema names -> names.nameOf(in.readEnum()).orElse(null);
                case ScalarType scalar -> scalar(scalar);
            };
        }

        private Object scalar(ScalarType type) throws IOException {
            return switch (type) {
                case DOUBLE -> in.readDouble();
                case INT32 -> (long) in.readInt32();
                case UINT32 -> Integer.toUnsignedLong(in.readUInt32());
                case INT64 -> in.readInt64();
                case UINT64 -> in.readUInt64();
                case BOOL -> in.readBool();
                case STRING -> in.readStringRequireUtf8();
                case BYTES -> Blob.of(in.readByteArray());
            };
        }
    }
}
