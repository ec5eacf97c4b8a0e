package io.moorage.endpoints;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.wire.Encoding;
import io.moorage.wire.JsonDecimals;
import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes JSON as Mesos' older endpoints have it, piece by piece. */
public final class ClassicJson implements AutoCloseable {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final WireCodec MESSAGES = new WireCodec(WireLimits.DEFAULT);
    /** They stand in every bundle, in this order, also where there is none. */
    private static final List<String> ALWAYS = List.of(Resources.DISK, Resources.MEM, Resources.GPUS, Resources.CPUS);

    private final JsonGenerator out;

    /** What stands in an object or a list. */
    public interface Part {
        void write() throws IOException;
    }

    public interface Item<T> {
        void write(T item) throws IOException;
    }

    public ClassicJson(OutputStream bytes) throws IOException {
        out = FACTORY.createGenerator(bytes);
    }

    public ClassicJson object(Part fields) throws IOException {
        out.writeStartObject();
        fields.write();
        out.writeEndObject();
        return this;
    }

    public ClassicJson object(String name, Part fields) throws IOException {
        out.writeFieldName(name);
        return object(fields);
    }

    public <T> ClassicJson list(String name, Collection<T> items, Item<T> item) throws IOException {
        out.writeFieldName(name);
        return list(items, item);
    }

    public <T> ClassicJson list(Collection<T> items, Item<T> item) throws IOException {
        out.writeStartArray();
        for (var each : items) {
            item.write(each);
        }
        out.writeEndArray();
        return this;
    }

    public ClassicJson texts(String name, Collection<String> texts) throws IOException {
        return list(name, texts, out::writeString);
    }

    public ClassicJson text(String name, String value) throws IOException {
        out.writeStringField(name, value);
        return this;
    }

    /** Writes the value's string form, or nothing if it is empty. */
    public ClassicJson text(String name, Optional<?> value) throws IOException {
        return value.isPresent() ? text(name, value.get().toString()) : this;
    }

    /** Returns the generator, for values that are not in Mesos' format. */
    public JsonGenerator generator() {
        return out;
    }

    public ClassicJson flag(String name, boolean value) throws IOException {
        out.writeBooleanField(name, value);
        return this;
    }

    public ClassicJson whole(String name, long value) throws IOException {
        out.writeNumberField(name, value);
        return this;
    }

    public ClassicJson decimal(String name, double value) throws IOException {
        out.writeFieldName(name);
        out.writeNumber(JsonDecimals.format(value));
        return this;
    }

    /** In seconds, to the microsecond. */
    public ClassicJson time(String name, Instant at) throws IOException {
        return decimal(name, StatusMessages.seconds(at));
    }

    /** A message of the v1 API, as it stands there. */
    public ClassicJson message(String name, Message message) throws IOException {
        out.writeFieldName(name);
        return message(message);
    }

    public ClassicJson message(Message message) throws IOException {
        out.writeRawValue(new String(MESSAGES.encode(Encoding.JSON, message), StandardCharsets.UTF_8));
        return this;
    }

    /** Scalars summed over all kinds but the revocable, which have names of their own; the rest as texts. */
    public ClassicJson resources(String name, Resources some) throws IOException {
        return object(name, () -> {
            var plain = some.nonRevocable().flattened();
            for (var always : ALWAYS) {
                decimal(always, plain.units(always));
            }
            for (var other : plain.byName().entrySet()) {
                if (!ALWAYS.contains(other.getKey())) {
                    value(other.getKey(), other.getValue());
                }
            }
            for (var revocable : revocable(some).entrySet()) {
                value(revocable.getKey() + "_revocable", revocable.getValue());
            }
        });
    }

    private static Map<String, Value> revocable(Resources some) {
        return some.special().isEmpty()
                ? Map.of()
                : some.revocable().flattened().byName();
    }

    /** Scalars by name; what is not there is left out. */
    public ClassicJson values(String name, Map<String, ? extends Value> values) throws IOException {
        return object(name, () -> {
            for (var entry : values.entrySet()) {
                value(entry.getKey(), entry.getValue());
            }
        });
    }

    private void value(String name, Value value) throws IOException {
        switch (value) {
            case Value.Scalar scalar -> decimal(name, scalar.units());
            case Value.Ranges ranges -> text(name, ranges.toString());
            case Value.Items items -> text(name, "{" + String.join(", ", items.items()) + "}");
            case Value.Text text -> text(name, text.text());
        }
    }

    public ClassicJson labels(Map<String, String> labels) throws IOException {
        if (labels.isEmpty()) {
            return this;
        }
        return list(
                "labels",
                labels.entrySet(),
                label -> object(() -> text("key", label.getKey()).text("value", label.getValue())));
    }

    public ClassicJson time(String name, Optional<Instant> at) throws IOException {
        return at.isPresent() ? time(name, at.get()) : decimal(name, 0);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
