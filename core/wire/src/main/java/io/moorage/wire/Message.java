package io.moorage.wire;

import io.moorage.api.Blob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message of the API: which of its schema's fields are set, and to what. Immutable. Fields are named as in the schema; a
 * name that it does not have, or a value of another type, is a bug and thrown.
 */
public final class Message {
    private final MessageSchema schema;
    /** By {@link Field#index()}; null where the field is absent. */
    private final @Nullable Object[] values;

    /** Set by {@link ProtobufEncoder}; 0 until then. Threads that race compute the same value. */
    int protobufSize;

    private Message(MessageSchema schema, @Nullable Object[] values) {
        this.schema = schema;
        this.values = values;
    }

    public static Builder builder(MessageSchema schema) {
        return new Builder(schema);
    }

    /** Starts a message of Mesos' v1 API, such as {@code master.Response}. */
    public static Builder newMessage(String name) {
        return new Builder(Schema.mesosV1().message(name));
    }

    /** A builder that has all of this. */
    public Builder toBuilder() {
        var builder = new Builder(schema);
        for (var field : schema.declared()) {
            builder.put(field, mutable(value(field)));
        }
        return builder;
    }

    /** Lists grow while a message is merged. */
    private static @Nullable Object mutable(@Nullable Object value) {
        return value instanceof List<?> items
                ? new ArrayList<>(items)
                : value instanceof Map<?, ?> entries ? new LinkedHashMap<>(entries) : value;
    }

    public MessageSchema schema() {
        return schema;
    }

    @Nullable
    Object value(Field field) {
        return values[field.index()];
    }

    public boolean has(String field) {
        return value(schema.field(field)) != null;
    }

    /** The text, or the name of the enum's value; absent with a default, the default. */
    public Optional<String> text(String field) {
        return read(field, String.class);
    }

    /** A whole number; one of 64 bits without a sign is the same bits. */
    public Optional<Long> number(String field) {
        return read(field, Long.class);
    }

    public Optional<Double> decimal(String field) {
        return read(field, Double.class);
    }

    public Optional<Boolean> flag(String field) {
        return read(field, Boolean.class);
    }

    public Optional<Blob> bytes(String field) {
        return read(field, Blob.class);
    }

    public Optional<Message> message(String field) {
        return read(field, Message.class);
    }

    public List<Message> messages(String field) {
        return list(field, Message.class);
    }

    public List<String> texts(String field) {
        return list(field, String.class);
    }

    /** The entries of a map whose values are messages, in the order in which they came. */
    public Map<String, Message> entries(String field) {
        var entries = new LinkedHashMap<String, Message>();
        if (value(schema.field(field)) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> entries.put((String) key, (Message) value));
        }
        return Collections.unmodifiableMap(entries);
    }

    private <T> Optional<T> read(String name, Class<T> valueClass) {
        var field = schema.field(name);
        var value = value(field);
        return Optional.ofNullable(
                valueClass.cast(value == null ? field.assumed().orElse(null) : value));
    }

    @SuppressWarnings("unchecked") // The list is immutable, and all its items have the type of the first.
    private <T> List<T> list(String name, Class<T> itemClass) {
        if (value(schema.field(name)) instanceof List<?> items) {
            var unused = itemClass.cast(items.getFirst());
            return (List<T>) items;
        }
        return List.of();
    }

    /** Where required fields are absent, as paths: {@code subscribe.framework_info.user}. */
    List<String> missing() {
        if (complete()) {
            return List.of();
        }
        var paths = new ArrayList<String>();
        missing("", paths);
        return paths;
    }

    private boolean complete() {
        for (var field : schema.declared()) {
            var value = value(field);
            if (value == null ? field.rule() == Field.Rule.REQUIRED : !completeBelow(field, value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean completeBelow(Field field, Object value) {
        if (!(field.type() instanceof MessageSchema)) {
            return true;
        }
        if (value instanceof Message message) {
            return message.complete();
        }
        for (var item : field.map() ? ((Map<?, ?>) value).values() : (List<?>) value) {
            if (!((Message) item).complete()) {
                return false;
            }
        }
        return true;
    }

    private void missing(String prefix, List<String> paths) {
        for (var field : schema.declared()) {
            var path = prefix + field.name();
            var value = value(field);
            if (value == null) {
                if (field.rule() == Field.Rule.REQUIRED) {
                    paths.add(path);
                }
            } else if (field.type() instanceof MessageSchema) {
                missingBelow(path, value, paths);
            }
        }
    }

    private static void missingBelow(String path, Object value, List<String> paths) {
        switch (value) {
            case Message message -> message.missing(path + ".", paths);
            case List<?> items -> {
                for (int i = 0; i < items.size(); i++) {
                    missingBelow("%s[%d]".formatted(path, i), items.get(i), paths);
                }
            }
            case Map<?, ?> entries ->
                entries.forEach((key, entry) -> missingBelow(path + "[" + key + "]", entry, paths));
            default -> throw new IllegalStateException("'%s' is not a message field.".formatted(path));
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Message message && schema == message.schema && Arrays.equals(values, message.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    /** As JSON, for people. */
    @Override
    public String toString() {
        return new String(JsonEncoder.encode(this), StandardCharsets.UTF_8);
    }

    /** Collects the fields of one message. Not for several threads. */
    public static final class Builder {
        private final MessageSchema schema;
        private final @Nullable Object[] values;

        private Builder(MessageSchema schema) {
            this.schema = schema;
            this.values = new @Nullable Object[schema.declared().size()];
        }

        public Builder set(String name, Object value) {
            var field = schema.field(name);
            if (!field.accepts(value)) {
                throw new IllegalArgumentException(
                        "Field '%s' of '%s' cannot be %s.".formatted(name, schema.name(), value));
            }
            return put(field, value);
        }

        public Builder set(String name, Optional<?> value) {
            return value.isPresent() ? set(name, value.get()) : this;
        }

        Builder put(Field field, @Nullable Object value) {
            if (field.rule() == Field.Rule.ONE_OF && value != null) {
                clearOthers();
            }
            values[field.index()] = value;
            return this;
        }

        private void clearOthers() {
            for (var field : schema.declared()) {
                if (field.rule() == Field.Rule.ONE_OF) {
                    values[field.index()] = null;
                }
            }
        }

        @Nullable
        Object value(Field field) {
            return values[field.index()];
        }

        MessageSchema schema() {
            return schema;
        }

        /** An empty list is an absent field, as on the wire. */
        public Message build() {
            var copy = values.clone();
            for (int i = 0; i < copy.length; i++) {
                if (copy[i] != null) {
                    copy[i] = frozen(schema.declared().get(i), copy[i]);
                }
            }
            return new Message(schema, copy);
        }

        private static @Nullable Object frozen(Field field, Object value) {
            if (field.repeated() && value instanceof List<?> items) {
                return items.isEmpty() ? null : List.copyOf(items);
            }
            if (field.map() && value instanceof Map<?, ?> entries) {
                return entries.isEmpty() ? null : Collections.unmodifiableMap(new LinkedHashMap<>(entries));
            }
            return value;
        }
    }
}
