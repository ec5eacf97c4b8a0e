package io.moorage.driver;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The top-level fields of a protobuf message. Absent fields read as zero or empty. */
final class ProtoFields {
    private final Map<Integer, Long> numbers = new HashMap<>();
    private final Map<Integer, List<byte[]>> delimited = new HashMap<>();

    /** Parses a message, or throws {@link IllegalArgumentException} if it is malformed. */
    ProtoFields(byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        try {
            while (in.hasRemaining()) {
                readField(in);
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("The protobuf message is truncated.", e);
        }
    }

    long number(int field) {
        return numbers.getOrDefault(field, 0L);
    }

    List<byte[]> repeated(int field) {
        return delimited.getOrDefault(field, Collections.emptyList());
    }

    byte[] bytes(int field) {
        List<byte[]> values = repeated(field);
        return values.isEmpty() ? new byte[0] : values.get(values.size() - 1);
    }

    ProtoFields message(int field) {
        return new ProtoFields(bytes(field));
    }

    private void readField(ByteBuffer in) {
        long tag = varint(in);
        int field = (int) (tag >>> 3);
        switch ((int) (tag & 7)) {
            case 0:
                numbers.put(field, varint(in));
                break;
            case 1:
                numbers.put(field, in.getLong());
                break;
            case 2:
                delimited.computeIfAbsent(field, absent -> new ArrayList<>()).add(take(in, varint(in)));
                break;
            case 5:
                numbers.put(field, (long) in.getInt());
                break;
            default:
                throw new IllegalArgumentException("Protobuf field " + field + " has an unsupported wire type.");
        }
    }

    private static byte[] take(ByteBuffer in, long length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] value = new byte[(int) length];
        in.get(value);
        return value;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("A protobuf integer is longer than ten bytes.");
    }
}
