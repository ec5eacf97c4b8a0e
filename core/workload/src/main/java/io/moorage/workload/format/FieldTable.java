package io.moorage.workload.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.List;
import java.util.stream.Stream;

/**
 * The fields of one kind of workload in the format {@code moorage: 1}. Validation, defaults, {@code moor fields} and the JSON
 * Schema follow from it.
 *
 * <p>Store a definition in its <em>complete</em> form, which has every default. A later release then cannot change the workload
 * by changing a default. A table must keep accepting what it once accepted.
 */
@Stable
public final class FieldTable {
    /** The field that selects the format. */
    public static final String MARKER = "moorage";

    public static final int VERSION = 1;

    private final String kind;
    private final List<Field> fields;

    /**
     * One line of the reference.
     *
     * @param path the names from the definition down to the field, joined by dots
     * @param byDefault the default as text, {@code required}, or empty
     */
    public record Row(String path, String type, String byDefault, String description) {}

    /** Creates a table with {@code moorage}, {@code kind}, {@code id}, {@code role} and {@code source}, and the given fields. */
    public FieldTable(String kind, List<Field> fields) {
        this.kind = kind;
        this.fields = Field.merge(
                List.of(
                        Field.integer(MARKER, VERSION, VERSION, "The version of this format, which is 1.")
                                .required(),
                        Field.choice("kind", List.of(kind), "The kind of workload.")
                                .required(),
                        Field.text("id", Cursor.NAME_LENGTH_MAX, "The workload's name, or a path such as shop/nightly.")
                                .required()
                                .formerly("name"),
                        Field.text(
                                "role",
                                Cursor.NAME_LENGTH_MAX,
                                "The role whose resources and secrets the tasks use. If omitted, an existing workload keeps its role, and a new one gets that of a team's token, or else '*'."),
                        Field.text(
                                "source",
                                Cursor.NAME_LENGTH_MAX,
                                "The folder or the operator's workload that owns the workload. 'moor run DIR' or the operator sets it; if omitted, the workload keeps its owner.")),
                fields);
    }

    /** Returns whether a definition is meant to be in this format, of whatever version. */
    public static boolean selects(JsonNode definition) {
        return definition.has(MARKER);
    }

    public String kind() {
        return kind;
    }

    public List<Field> fields() {
        return fields;
    }

    /** Returns the start of a definition of this kind. */
    public ObjectNode begin(String id) {
        return JsonText.object().put(MARKER, VERSION).put("kind", kind).put("id", id);
    }

    /** Validates a definition and completes it. Use the result only if no problem was reported. */
    @Experimental
    public Values read(JsonNode definition, Problems problems) {
        var version = definition.path(MARKER);
        if (version.isInt() && version.intValue() > VERSION) {
            problems.value("/" + MARKER, "This release reads only version %d of the format; got %s.", VERSION, version);
            return new Values(JsonText.object(), problems);
        }
        return read(fields, definition, problems);
    }

    /**
     * Validates and completes an object that is no definition, such as an action's arguments.
     *
     * @since 0.6
     */
    @Experimental
    public static Values read(List<Field> fields, JsonNode object, Problems problems) {
        return new Values(new Completion(problems).document(fields, object), problems);
    }

    /** Reads a definition that is known to be valid, such as a stored one, or throws {@link IllegalArgumentException}. */
    public Values read(JsonNode definition) {
        return read(definition, new Problems(Dialect.NATIVE)).requireValid();
    }

    /** Returns the shortest definition that means the same as a complete one. */
    public ObjectNode shorten(ObjectNode complete) {
        return Shortening.object(fields, complete, complete);
    }

    /** Describes the fields, in the table's order. Fields that elements inherit are listed only once. */
    public List<Row> rows() {
        return rows(fields);
    }

    /**
     * Describes fields that belong to no table, such as an action's parameters.
     *
     * @since 0.6
     */
    @Experimental
    public static List<Row> rows(List<Field> fields) {
        return rows("", fields).toList();
    }

    private static Stream<Row> rows(String prefix, List<Field> fields) {
        return fields.stream()
                .filter(Field::listed)
                .flatMap(field -> Stream.concat(
                        Stream.of(new Row(
                                prefix + field.name(),
                                field.type().label(),
                                byDefault(field.presence()),
                                field.description())),
                        rowsBelow(prefix + field.name(), field.type(), field.inherited())));
    }

    private static Stream<Row> rowsBelow(String path, FieldType type, List<String> inherited) {
        return switch (type) {
            case FieldType.Group group ->
                rows(
                        path + ".",
                        group.fields().stream()
                                .filter(field -> !inherited.contains(field.name()))
                                .filter(field -> !(field.presence() instanceof Field.Presence.Layered))
                                .toList());
            case FieldType.ListOf list -> rowsBelow(path, list.element(), inherited);
            case FieldType.MapOf map -> rowsBelow(path + "." + map.key(), map.element(), inherited);
            case FieldType.Either either ->
                Stream.of(either.first(), either.second()).flatMap(one -> rowsBelow(path, one, inherited));
            case FieldType.Single single -> Stream.empty();
            case FieldType.Any any -> Stream.empty();
        };
    }

    private static String byDefault(Field.Presence presence) {
        return switch (presence) {
            case Field.Presence.Layered(var last) -> byDefault(last);
            case Field.Presence.Required required -> "required";
            case Field.Presence.Computed computed -> computed.description();
            case Field.Presence.Constant(var value) -> value.isArray() ? value.toString() : value.asText();
            case Field.Presence.Absent absent -> "";
            case Field.Presence.Rejected rejected -> "";
            case Field.Presence.Dependent dependent -> "";
        };
    }
}
