package io.moorage.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Disk;
import io.moorage.api.Resource;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import java.io.IOException;
import java.util.Map;

/** Writes resources in Mesos' JSON, with reservations as a list, and a {@code count} for a repeated resource. */
public final class ResourceJsonWriter {
    private ResourceJsonWriter() {}

    public static void write(Resource resource, JsonGenerator out) throws IOException {
        try (var tokens = json(resource).traverse()) {
            tokens.nextToken();
            out.copyCurrentStructure(tokens);
        }
    }

    /** Returns the resources that are not plain, as an array that {@link ResourceJsonReader} reads. */
    public static String text(Resources resources) {
        var array = JsonNodeFactory.instance.arrayNode();
        resources.special().forEach(resource -> array.add(json(resource)));
        return array.toString();
    }

    private static ObjectNode json(Resource resource) {
        var kind = resource.kind();
        var json = JsonNodeFactory.instance.objectNode().put("name", resource.name());
        putValue(json, resource.value());
        for (var reservation : kind.reservations()) {
            var entry = json.withArrayProperty("reservations")
                    .addObject()
                    .put("type", reservation.type().name())
                    .put("role", reservation.role().value());
            reservation.principal().ifPresent(principal -> entry.put("principal", principal));
            putLabels(entry, "labels", reservation.labels());
        }
        kind.disk().ifPresent(disk -> putDisk(json.putObject("disk"), disk));
        if (kind.shared()) {
            json.putObject("shared");
        }
        if (kind.revocable()) {
            json.putObject("revocable");
        }
        return resource.count() > 1 ? json.put("count", resource.count()) : json;
    }

    private static void putValue(ObjectNode json, Value value) {
        switch (value) {
            case Value.Scalar scalar ->
                json.put("type", "SCALAR").putObject("scalar").put("value", scalar.units());
            case Value.Ranges ranges -> {
                var list = json.put("type", "RANGES").putObject("ranges").putArray("range");
                ranges.ranges()
                        .forEach(range ->
                                list.addObject().put("begin", range.begin()).put("end", range.end()));
            }
            case Value.Items items ->
                items.items().forEach(json.put("type", "SET").putObject("set").putArray("item")::add);
            case Value.Text text -> throw new IllegalStateException("A resource cannot have a text value: " + text);
        }
    }

    private static void putDisk(ObjectNode json, Disk disk) {
        disk.persistence().ifPresent(persistence -> {
            var entry = json.putObject("persistence").put("id", persistence.id());
            persistence.principal().ifPresent(principal -> entry.put("principal", principal));
        });
        disk.volume()
                .ifPresent(volume -> json.putObject("volume")
                        .put("container_path", volume.containerPath())
                        .put("mode", volume.mode().name()));
        disk.source().ifPresent(source -> putSource(json.putObject("source"), source));
    }

    private static void putSource(ObjectNode json, Disk.Source source) {
        json.put("type", source.type().name());
        var rootField = source.type() == Disk.Source.Type.MOUNT ? "mount" : "path";
        source.root().ifPresent(root -> json.putObject(rootField).put("root", root));
        source.vendor().ifPresent(vendor -> json.put("vendor", vendor));
        source.id().ifPresent(id -> json.put("id", id));
        source.profile().ifPresent(profile -> json.put("profile", profile));
        putLabels(json, "metadata", source.metadata());
    }

    private static void putLabels(ObjectNode json, String field, Map<String, String> labels) {
        labels.forEach((key, value) -> json.withObjectProperty(field)
                .withArrayProperty("labels")
                .addObject()
                .put("key", key)
                .put("value", value));
    }
}
