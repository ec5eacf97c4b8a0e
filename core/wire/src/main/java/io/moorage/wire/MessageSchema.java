package io.moorage.wire;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields of a message. Immutable once its {@link Schema} is read. */
public final class MessageSchema implements FieldType {
    private final String name;
    private List<Field> declared = List.of();
    private Field[] numbered = {};
    private Map<String, Field> byName = Map.of();
    private Map<Integer, Field> byNumber = Map.of();

    MessageSchema(String name) {
        this.name = name;
    }

    void complete(List<Field> fields) {
        declared = List.copyOf(fields);
        var sorted = new ArrayList<>(fields);
        sorted.sort(Comparator.comparingInt(Field::number));
        numbered = sorted.toArray(Field[]::new);
        byName = new HashMap<>();
        byNumber = new HashMap<>();
        for (var field : fields) {
            if (byName.put(field.name().getValue(), field) != null || byNumber.put(field.number(), field) != null) {
                throw new IllegalArgumentException(
                        "Message '%s' has '%s' or %d twice.".formatted(name, field.name(), field.number()));
            }
        }
    }

    /** With the names of the messages around it: {@code Offer.Operation}. */
    public String name() {
        return name;
    }

    /** Alone: {@code Operation}. */
    public String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    public boolean declares(String fieldName) {
        return byName.containsKey(fieldName);
    }

    /** In the order of declaration, which is that of JSON. */
    List<Field> declared() {
        return declared;
    }

    /** In the order of numbers, which is that of protobuf. */
    Field[] numbered() {
        return numbered;
    }

    Optional<Field> field(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    Optional<Field> fieldIfKnown(String fieldName) {
        return Optional.ofNullable(byName.get(fieldName));
    }

    /** A name that the code spells: one that is not there is a bug. */
    Field field(String fieldName) {
        // No orElseThrow: this is the hottest method of the Mesos APIs, and C1 creates each capturing lambda in a
        // native call.
        var field = byName.get(fieldName);
        if (field == null) {
            throw new IllegalArgumentException("Message '%s' has no field '%s'.".formatted(name, fieldName));
        }
        return field;
    }

    @Override
    public String typeName() {
        return name;
    }

    @Override
    public boolean accepts(Object value) {
        return value instanceof Message message && message.schema() == this;
    }

    @Override
    public String toString() {
        return name;
    }
}
