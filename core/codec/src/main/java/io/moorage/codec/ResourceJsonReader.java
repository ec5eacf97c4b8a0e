package io.moorage.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.Disk;
import io.moorage.api.Disk.Source;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceRules;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads resources as Mesos' JSON has them: an array of objects with {@code name}, {@code type} and a value, and of their kind a
 * {@code role} or {@code reservations}, a {@code disk} with a {@code source}, or with a {@code persistence} and a {@code volume}, and the
 * empty objects {@code revocable} and {@code shared}.
 */
public final class ResourceJsonReader {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private static final int PART_CHARS_MAX = 200;
    private static final Set<String> FIELDS =
            Set.of("name", "type", "scalar", "ranges", "set", "role", "reservations", "disk", "shared", "revocable");
    private static final Set<String> DISK_FIELDS = Set.of("source", "persistence", "volume");

    private final JsonNode resource;

    private ResourceJsonReader(JsonNode resource) {
        this.resource = resource;
    }

    /**
     * Reads resources.
     *
     * @throws IllegalArgumentException with a sentence that says which part is wrong and what to write
     */
    public static Resources read(String text) {
        return Resources.of(entries(text));
    }

    /** Reads the resources as listed, including empty ones, which a bundle drops. */
    public static List<Resource> entries(String text) {
        var all = new ArrayList<Resource>();
        for (var entry : array(text)) {
            all.add(new ResourceJsonReader(object(entry, text)).read());
            if (all.size() > ResourceRules.RESOURCES_MAX) {
                throw wrong(text, "at most %d resources".formatted(ResourceRules.RESOURCES_MAX));
            }
        }
        return all;
    }

    private static JsonNode array(String text) {
        try {
            var array = MAPPER.readTree(text);
            if (array.isArray()) {
                return array;
            }
        } catch (JsonProcessingException malformed) {
            // said below
        }
        throw wrong(text, "a JSON array of resources");
    }

    private static JsonNode object(JsonNode value, String part) {
        if (value.isObject()) {
            return value;
        }
        throw wrong(part, "an object for each resource");
    }

    private Resource read() {
        known(
                resource,
                FIELDS,
                "a resource has a name, a value, a role or reservations, a disk, and is 'shared' or 'revocable' or not");
        var kind = new ResourceKind(
                reservations(),
                child(resource, "disk").map(this::disk),
                child(resource, "shared").isPresent(),
                child(resource, "revocable").isPresent());
        return Resource.of(text(resource, "name").orElseThrow(() -> wrong("a 'name'")), value(), kind);
    }

    private Value value() {
        var type = text(resource, "type").orElseThrow(() -> wrong("a 'type' of SCALAR, RANGES or SET"));
        return switch (type) {
            case "SCALAR" -> scalar(child(resource, "scalar").orElseThrow(() -> wrong("a 'scalar' with its 'value'")));
            case "RANGES" -> ranges(child(resource, "ranges").orElseThrow(() -> wrong("'ranges' with a 'range' list")));
            case "SET" -> items(child(resource, "set").orElseThrow(() -> wrong("a 'set' with its 'item' list")));
            default -> throw wrong("a 'type' of SCALAR, RANGES or SET");
        };
    }

    private Value scalar(JsonNode scalar) {
        var units = scalar.path("value");
        if (units.isNumber() && units.doubleValue() >= 0 && units.doubleValue() <= Value.Scalar.UNITS_MAX) {
            return Value.Scalar.of(units.doubleValue());
        }
        throw wrong("a number from 0 to %.0f as the scalar's 'value'".formatted(Value.Scalar.UNITS_MAX));
    }

    private Value ranges(JsonNode ranges) {
        return new Value.Ranges(list(ranges, "range", entry -> range(object(entry, resource.toString()))));
    }

    private Value.Range range(JsonNode range) {
        var begin = range.path("begin");
        var end = range.path("end");
        if (begin.isInt() && end.isInt() && begin.intValue() >= 0 && begin.intValue() <= end.intValue()) {
            return new Value.Range(begin.intValue(), end.intValue());
        }
        throw wrong(
                "ranges of whole numbers that go from 'begin' up to 'end', to %d at most".formatted(Integer.MAX_VALUE));
    }

    private Value items(JsonNode set) {
        return new Value.Items(new TreeSet<>(list(set, "item", item -> {
            if (item.isTextual()) {
                return item.textValue();
            }
            throw wrong("strings as items");
        })));
    }

    private <T> List<T> list(JsonNode parent, String field, Function<JsonNode, T> each) {
        var array = parent.path(field);
        if (!array.isArray()) {
            throw wrong("a list '%s'".formatted(field));
        }
        if (array.size() > ResourceRules.RANGES_MAX) {
            throw wrong("at most %d entries in '%s'".formatted(ResourceRules.RANGES_MAX, field));
        }
        return array.valueStream().map(each).toList();
    }

    /** Mesos' older form has a role beside the name, its newer one a list; a resource is in one of them. */
    private List<Reservation> reservations() {
        var role = text(resource, "role").filter(name -> !name.equals(Role.DEFAULT.value()));
        if (!resource.has("reservations")) {
            return role.map(Role::new).map(Reservation::fixed).stream().toList();
        }
        if (role.isPresent()) {
            throw wrong("either a 'role' or 'reservations', not both");
        }
        return list(resource, "reservations", entry -> reservation(object(entry, resource.toString())));
    }

    private Reservation reservation(JsonNode reservation) {
        var type = text(reservation, "type").orElse("STATIC");
        if (!type.equals("STATIC") && !type.equals("DYNAMIC")) {
            throw wrong("reservations of type STATIC or DYNAMIC");
        }
        return new Reservation(
                Reservation.Type.valueOf(type),
                new Role(text(reservation, "role").orElseThrow(() -> wrong("a 'role' to reserve for"))),
                text(reservation, "principal"),
                child(reservation, "labels").map(this::labels).orElseGet(TreeMap::new));
    }

    private Disk disk(JsonNode disk) {
        known(disk, DISK_FIELDS, "a disk has a source, or a persistence with its volume");
        var source = child(disk, "source").map(this::source);
        var persistence = child(disk, "persistence").map(this::persistence);
        var volume = child(disk, "volume").map(this::volume);
        if (persistence.isPresent() != volume.isPresent()) {
            throw wrong("a disk with both a 'persistence' and a 'volume', or none of them");
        }
        if (source.isEmpty() && persistence.isEmpty()) {
            throw wrong("a disk with a 'source', or a 'persistence' and a 'volume'");
        }
        return new Disk(persistence, volume, source);
    }

    private Disk.Persistence persistence(JsonNode persistence) {
        return new Disk.Persistence(
                text(persistence, "id").orElseThrow(() -> wrong("an 'id' in the persistence")),
                text(persistence, "principal"));
    }

    private Disk.Volume volume(JsonNode volume) {
        var mode = text(volume, "mode").orElse("RW");
        if (!mode.equals("RW") && !mode.equals("RO")) {
            throw wrong("a volume's 'mode' of RW or RO");
        }
        return new Disk.Volume(
                text(volume, "container_path").orElseThrow(() -> wrong("a 'container_path' in the volume")),
                Disk.Volume.Mode.valueOf(mode));
    }

    private Source source(JsonNode source) {
        return switch (text(source, "type").orElse("")) {
            case "PATH" -> source(Source.Type.PATH, source, root(source, "path"));
            case "MOUNT" -> source(Source.Type.MOUNT, source, root(source, "mount"));
            case "BLOCK" -> source(Source.Type.BLOCK, source, Optional.empty());
            case "RAW" -> source(Source.Type.RAW, source, Optional.empty());
            default -> throw wrong("a disk source of type PATH, MOUNT, BLOCK or RAW");
        };
    }

    private Source source(Source.Type type, JsonNode source, Optional<String> root) {
        return new Source(
                type,
                root,
                text(source, "vendor"),
                text(source, "id"),
                text(source, "profile"),
                child(source, "metadata").map(this::labels).orElseGet(TreeMap::new));
    }

    private Optional<String> root(JsonNode source, String field) {
        var root = child(source, field).flatMap(path -> text(path, "root")).filter(path -> !path.isBlank());
        if (root.isEmpty()) {
            throw wrong("a '%s' with its 'root' in the disk's source".formatted(field));
        }
        return root;
    }

    private TreeMap<String, String> labels(JsonNode metadata) {
        var labels = new TreeMap<String, String>();
        list(metadata, "labels", entry -> object(entry, resource.toString()))
                .forEach(label -> labels.put(
                        text(label, "key").orElseThrow(() -> wrong("a 'key' in each label")),
                        text(label, "value").orElse("")));
        return labels;
    }

    private void known(JsonNode object, Set<String> fields, String has) {
        object.fieldNames().forEachRemaining(field -> {
            if (!fields.contains(field)) {
                throw wrong("no field '%s': %s".formatted(field, has));
            }
        });
    }

    private Optional<String> text(JsonNode parent, String field) {
        var value = parent.get(field);
        if (value != null && !value.isTextual()) {
            throw wrong("a string as '%s'".formatted(field));
        }
        return Optional.ofNullable(value).map(JsonNode::textValue);
    }

    private Optional<JsonNode> child(JsonNode parent, String field) {
        var value = parent.get(field);
        if (value != null && !value.isObject()) {
            throw wrong("an object as '%s'".formatted(field));
        }
        return Optional.ofNullable(value);
    }

    private IllegalArgumentException wrong(String expected) {
        return wrong(resource.toString(), expected);
    }

    private static IllegalArgumentException wrong(String part, String expected) {
        return new IllegalArgumentException("Cannot read the resource '%s': expected %s."
                .formatted(
                        part.length() <= PART_CHARS_MAX ? part : part.substring(0, PART_CHARS_MAX) + "...", expected));
    }
}
