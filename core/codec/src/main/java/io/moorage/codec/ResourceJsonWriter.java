package io.moorage.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/** Writes a resource with its kind as Mesos' JSON has it, reservations in the newer form. */
public final class ResourceJsonWriter {
    private static final JsonFactory FACTORY = new JsonFactory();

    private final JsonGenerator out;

    private ResourceJsonWriter(JsonGenerator out) {
        this.out = out;
    }

    public static void write(Resource resource, JsonGenerator out) throws IOException {
        new ResourceJsonWriter(out).write(resource);
    }

    /** All that is not plain, as an array that {@link ResourceJsonReader} reads. */
    public static String text(Resources resources) {
        var text = new StringWriter();
        try (var out = FACTORY.createGenerator(text)) {
            out.writeStartArray();
            for (var resource : resources.special()) {
                write(resource, out);
            }
            out.writeEndArray();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }

    private void write(Resource resource) throws IOException {
        var kind = resource.kind();
        out.writeStartObject();
        out.writeStringField("name", resource.name());
        value(resource.value());
        if (!kind.reservations().isEmpty()) {
            out.writeArrayFieldStart("reservations");
            for (var reservation : kind.reservations()) {
                reservation(reservation);
            }
            out.writeEndArray();
        }
        if (kind.disk().isPresent()) {
            disk(kind.disk().get());
        }
        if (kind.shared()) {
            out.writeObjectFieldStart("shared");
            out.writeEndObject();
        }
        if (kind.revocable()) {
            out.writeObjectFieldStart("revocable");
            out.writeEndObject();
        }
        if (resource.count() > 1) {
            out.writeNumberField("count", resource.count());
        }
        out.writeEndObject();
    }

    private void value(Value value) throws IOException {
        switch (value) {
            case Value.Scalar scalar -> {
                out.writeStringField("type", "SCALAR");
                out.writeObjectFieldStart("scalar");
                out.writeNumberField("value", scalar.units());
                out.writeEndObject();
            }
            case Value.Ranges ranges -> {
                out.writeStringField("type", "RANGES");
                out.writeObjectFieldStart("ranges");
                out.writeArrayFieldStart("range");
                for (var range : ranges.ranges()) {
                    out.writeStartObject();
                    out.writeNumberField("begin", range.begin());
                    out.writeNumberField("end", range.end());
                    out.writeEndObject();
                }
                out.writeEndArray();
                out.writeEndObject();
            }
            case Value.Items items -> {
                out.writeStringField("type", "SET");
                out.writeObjectFieldStart("set");
                out.writeArrayFieldStart("item");
                for (var item : items.items()) {
                    out.writeString(item);
                }
                out.writeEndArray();
                out.writeEndObject();
            }
            case Value.Text text -> throw new IllegalStateException("A resource cannot have a text value: " + text);
        }
    }

    private void reservation(Reservation reservation) throws IOException {
        out.writeStartObject();
        out.writeStringField("type", reservation.type().name());
        out.writeStringField("role", reservation.role().value());
        text("principal", reservation.principal());
        labels("labels", reservation.labels());
        out.writeEndObject();
    }

    private void disk(Disk disk) throws IOException {
        out.writeObjectFieldStart("disk");
        if (disk.persistence().isPresent()) {
            out.writeObjectFieldStart("persistence");
            out.writeStringField("id", disk.persistence().get().id());
            text("principal", disk.persistence().get().principal());
            out.writeEndObject();
        }
        if (disk.volume().isPresent()) {
            out.writeObjectFieldStart("volume");
            out.writeStringField("container_path", disk.volume().get().containerPath());
            out.writeStringField("mode", disk.volume().get().mode().name());
            out.writeEndObject();
        }
        if (disk.source().isPresent()) {
            source(disk.source().get());
        }
        out.writeEndObject();
    }

    private void source(Disk.Source source) throws IOException {
        out.writeObjectFieldStart("source");
        out.writeStringField("type", source.type().name());
        if (source.root().isPresent()) {
            out.writeObjectFieldStart(source.type() == Disk.Source.Type.MOUNT ? "mount" : "path");
            text("root", source.root());
            out.writeEndObject();
        }
        text("vendor", source.vendor());
        text("id", source.id());
        text("profile", source.profile());
        labels("metadata", source.metadata());
        out.writeEndObject();
    }

    private void text(String field, Optional<String> value) throws IOException {
        if (value.isPresent()) {
            out.writeStringField(field, value.get());
        }
    }

    private void labels(String field, Map<String, String> labels) throws IOException {
        if (labels.isEmpty()) {
            return;
        }
        out.writeObjectFieldStart(field);
        out.writeArrayFieldStart("labels");
        for (var label : labels.entrySet()) {
            out.writeStartObject();
            out.writeStringField("key", label.getKey());
            out.writeStringField("value", label.getValue());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }
}
