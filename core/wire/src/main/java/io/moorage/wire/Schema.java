package io.moorage.wire;

import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All messages of the API, read once from {@code mesos-v1.schema}; the file says how it is written. */
public final class Schema {
    private static final Schema MESOS_V1 = parse(resource("mesos-v1.schema"));

    private final Map<String, FieldType> types = new LinkedHashMap<>();

    private Schema() {}

    /** Mesos' scheduler and operator API, version 1. */
    public static Schema mesosV1() {
        return MESOS_V1;
    }

    /** By its whole name; one that is not there is a bug. */
    public MessageSchema message(String name) {
        if (types.get(name) instanceof MessageSchema message) {
            return message;
        }
        throw new IllegalArgumentException("The schema has no message '%s'.".formatted(name));
    }

    private static String resource(String file) {
        try (var in = Schema.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("'%s' is not on the classpath.".formatted(file));
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Schema parse(String text) {
        var schema = new Schema();
        var bodies = new LinkedHashMap<String, List<String>>();
        var body = new ArrayList<String>();
        for (var line : text.lines().toList()) {
            if (line.startsWith("  ")) {
                body.add(line);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                body = new ArrayList<>();
                bodies.put(schema.declare(words(line)), body);
            }
        }
        // Messages name each other and the values of enums, so all names and all enums come first.
        bodies.forEach(schema::defineIfEnum);
        bodies.forEach(schema::defineIfMessage);
        return schema;
    }

    private String declare(List<String> words) {
        var name = words.get(1);
        var type = switch (words.get(0)) {
            case "message" -> new MessageSchema(name);
            case "enum" -> new EnumSchema(name);
            default -> throw new IllegalArgumentException("Unexpected schema entry %s.".formatted(words));
        };
        if (types.put(name, type) != null) {
            throw new IllegalArgumentException("The schema has '%s' twice.".formatted(name));
        }
        return name;
    }

    private void defineIfEnum(String name, List<String> lines) {
        if (type(name) instanceof EnumSchema names) {
            lines.stream().map(Schema::words).forEach(words -> names.add(words.get(0), Integer.parseInt(words.get(1))));
        }
    }

    private void defineIfMessage(String name, List<String> lines) {
        if (type(name) instanceof MessageSchema message) {
            message.complete(fields(lines));
        }
    }

    private List<Field> fields(List<String> lines) {
        var fields = new ArrayList<Field>(lines.size());
        for (var line : lines) {
            fields.add(field(fields.size(), words(line)));
        }
        return fields;
    }

    private Field field(int index, List<String> words) {
        var type = type(words.get(3));
        int equals = words.indexOf("=");
        return new Field(
                index,
                Field.Rule.of(words.get(0)),
                new SerializedString(words.get(1)),
                Integer.parseInt(words.get(2)),
                type,
                equals < 0 ? Optional.empty() : Optional.of(assumed(type, words.get(equals + 1))),
                words.get(words.size() - 1).equals("deprecated"),
                words.get(words.size() - 1).equals("listed"));
    }

    private static List<String> words(String line) {
        return List.of(line.strip().split(" ", -1));
    }

    private FieldType type(String name) {
        for (var scalar : ScalarType.values()) {
            if (scalar.typeName().equals(name)) {
                return scalar;
            }
        }
        var type = types.get(name);
        if (type == null) {
            throw new IllegalArgumentException("The schema refers to undefined type '%s'.".formatted(name));
        }
        return type;
    }

    private static Object assumed(FieldType type, String text) {
        Object value = type instanceof ScalarType scalar
                ? switch (scalar) {
                    case DOUBLE -> Double.valueOf(text);
                    case INT32, INT64, UINT32, UINT64 -> Long.valueOf(text);
                    case BOOL -> Boolean.valueOf(text);
                    case STRING, BYTES -> text;
                }
                : text;
        if (!type.accepts(value)) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid default for type '%s'.".formatted(text, type.typeName()));
        }
        return value;
    }
}
