package io.moorage.wire;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.moorage.api.Blob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** Writes protobuf's second version: fields in the order of their numbers, lists not packed, only what is set. */
final class ProtobufEncoder {
    private static final int KEY = 1;
    private static final int VALUE = 2;

    private ProtobufEncoder() {}

    static byte[] encode(Message message) {
        var bytes = new byte[size(message)];
        try {
            var out = CodedOutputStream.newInstance(bytes);
            write(out, message);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }

    /** Each message keeps its size, so nested messages are written in place and measured once. */
    private static int size(Message message) {
        int size = message.protobufSize;
        if (size > 0) {
            return size;
        }
        for (var field : message.schema().numbered()) {
            var value = message.value(field);
            if (value == null) {
                continue;
            }
            if (field.repeated()) {
                for (var item : (List<?>) value) {
                    size += size(field.number(), field.type(), item);
                }
            } else if (field.map()) {
                for (var entry : ((Map<?, ?>) value).entrySet()) {
                    size += withHeader(field.number(), entrySize(field, entry));
                }
            } else {
                size += size(field.number(), field.type(), value);
            }
        }
        message.protobufSize = size;
        return size;
    }

    private static int size(int number, FieldType type, Object value) {
        if (type instanceof ScalarType scalar) {
            return switch (scalar) {
                case DOUBLE -> CodedOutputStream.computeDoubleSize(number, (Double) value);
                case INT32, INT64, UINT32, UINT64 -> CodedOutputStream.computeInt64Size(number, (Long) value);
                case BOOL -> CodedOutputStream.computeBoolSize(number, (Boolean) value);
                case STRING -> CodedOutputStream.computeStringSize(number, (String) value);
                case BYTES -> withHeader(number, ((Blob) value).length());
            };
        }
        return type instanceof EnumSchema names
                ? CodedOutputStream.computeEnumSize(number, names.number((String) value))
                : withHeader(number, size((Message) value));
    }

    private static int entrySize(Field field, Map.Entry<?, ?> entry) {
        return size(KEY, ScalarType.STRING, entry.getKey()) + size(VALUE, field.type(), entry.getValue());
    }

    private static int withHeader(int number, int length) {
        return CodedOutputStream.computeTagSize(number) + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }

    private static void write(CodedOutputStream out, Message message) throws IOException {
        for (var field : message.schema().numbered()) {
            var value = message.value(field);
            if (value == null) {
                continue;
            }
            if (field.repeated()) {
                for (var item : (List<?>) value) {
                    writeValue(out, field.number(), field.type(), item);
                }
            } else if (field.map()) {
                for (var entry : ((Map<?, ?>) value).entrySet()) {
                    writeHeader(out, field.number(), entrySize(field, entry));
                    out.writeString(KEY, (String) entry.getKey());
                    writeValue(out, VALUE, field.type(), entry.getValue());
                }
            } else {
                writeValue(out, field.number(), field.type(), value);
            }
        }
    }

    private static void writeHeader(CodedOutputStream out, int number, int length) throws IOException {
        out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(length);
    }

    private static void writeValue(CodedOutputStream out, int number, FieldType type, Object value) throws IOException {
        if (type instanceof ScalarType scalar) {
            switch (scalar) {
                case DOUBLE -> out.writeDouble(number, (Double) value);
                // A value within its type's range has the same varint in all four.
                case INT32, INT64, UINT32, UINT64 -> out.writeInt64(number, (Long) value);
                case BOOL -> out.writeBool(number, (Boolean) value);
                case STRING -> out.writeString(number, (String) value);
                case BYTES -> out.writeByteArray(number, ((Blob) value).toBytes());
            }
        } else if (type instanceof EnumSchema names) {
            out.writeEnum(number, names.number((String) value));
        } else {
            writeHeader(out, number, size((Message) value));
            write(out, (Message) value);
        }
    }
}
