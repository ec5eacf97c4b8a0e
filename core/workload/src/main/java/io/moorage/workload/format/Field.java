package io.moorage.workload.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Stable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One row of a {@link FieldTable}: a name, a type, a description and a default. Fields are immutable.
 *
 * <pre>{@code
 * Field.duration("timeout", "The time limit of each attempt.").byDefault("1h").or("never")
 * }</pre>
 */
@Stable
public final class Field {
    private static final Duration DURATION_MAX = Duration.ofDays(3650);
    private static final double MIB_MAX = 1e9;

    private final String name;
    private final FieldType type;
    private final String description;
    private final Presence presence;
    private final List<String> olderNames;
    private final List<String> inherited;

    /** What an omitted field means. */
    sealed interface Presence {
        record Absent() implements Presence {}

        record Required() implements Presence {}

        record Rejected() implements Presence {}

        record Dependent(String sibling, String message) implements Presence {}

        record Layered(Presence last) implements Presence {}

        record Constant(JsonNode value) implements Presence {}

        record Computed(String description, Function<JsonNode, Optional<?>> rule, boolean fromSiblings)
                implements Presence {}
    }

    private Field(
            String name,
            FieldType type,
            String description,
            Presence presence,
            List<String> olderNames,
            List<String> inherited) {
        this.name = name;
        this.type = type;
        this.description = description;
        this.presence = presence;
        this.olderNames = List.copyOf(olderNames);
        this.inherited = List.copyOf(inherited);
    }

    private static Field of(String name, FieldType type, String description) {
        return new Field(name, type, description, new Presence.Absent(), List.of(), List.of());
    }

    /** Declares text of up to 32,768 characters. Integers, true and false count as text. */
    public static Field text(String name, String description) {
        return text(name, Cursor.VALUE_LENGTH_MAX, description);
    }

    public static Field text(String name, int lengthMax, String description) {
        return of(name, new FieldType.Text(lengthMax), description);
    }

    /** Declares a field that is true or false, and false by default. */
    public static Field flag(String name, String description) {
        return of(name, new FieldType.Flag(), description).byDefault(false);
    }

    public static Field integer(String name, int min, int max, String description) {
        return of(name, new FieldType.Numeric(min, max, true), description);
    }

    public static Field number(String name, double min, double max, String description) {
        return of(name, new FieldType.Numeric(min, max, false), description);
    }

    /** Declares a size with a unit, such as {@code 256MiB}. */
    public static Field size(String name, double minMib, String description) {
        return of(name, new FieldType.Size(minMib, MIB_MAX), description);
    }

    /** Declares a duration with a unit, in whole seconds and of up to ten years. */
    public static Field duration(String name, int minSeconds, String description) {
        return duration(name, Duration.ofSeconds(minSeconds), DURATION_MAX, description);
    }

    /** Declares a duration. It must be in whole seconds if both limits are. */
    public static Field duration(String name, Duration min, Duration max, String description) {
        return of(name, new FieldType.Time(min, max), description);
    }

    /** Declares a percentage such as {@code 50%}. The limits are fractions. */
    public static Field percent(String name, double min, double max, String description) {
        return of(name, new FieldType.Percent(min, max), description);
    }

    public static Field choice(String name, List<String> words, String description) {
        return of(name, new FieldType.Choice(List.copyOf(words)), description);
    }

    public static Field object(String name, String description, Field... fields) {
        return object(name, description, List.of(fields));
    }

    public static Field object(String name, String description, List<Field> fields) {
        return of(name, new FieldType.Group(List.copyOf(fields), Optional.empty()), description);
    }

    /** Declares a value that the kind validates itself, and that a schema cannot describe. */
    public static Field any(String name, String description) {
        return of(name, new FieldType.Any(), description);
    }

    /** Declares a field that is rejected with this reason, for example one that only other kinds have. It is not listed. */
    public static Field rejected(String name, String reason) {
        return any(name, reason).with(new Presence.Rejected());
    }

    /** Returns an object for which the value of one of its fields may stand, as in {@code health: /ready}. */
    public Field shortFor(String field) {
        var group = (FieldType.Group) type;
        var inner =
                group.fields().stream().filter(one -> one.name.equals(field)).findFirst();
        return with(new FieldType.Group(group.fields(), Optional.of(inner.orElseThrow())));
    }

    /** Returns a list of this field's values. A single value stands for a list of one. */
    public Field list(int max) {
        return with(new FieldType.ListOf(type, max));
    }

    /** Returns an object of this field's values, whose keys the user chooses. The reference shows {@code key}, such as NAME. */
    public Field map(String key, int max) {
        return with(new FieldType.MapOf(key, type, max));
    }

    /** Returns a field that also accepts these words, such as {@code never}. */
    public Field or(String... words) {
        return with(new FieldType.Either(type, new FieldType.Choice(List.of(words))));
    }

    /** Returns a field that also accepts the values of another field. */
    public Field or(Field other) {
        return with(new FieldType.Either(type, other.type));
    }

    public Field required() {
        return with(new Presence.Required());
    }

    /** Returns a field without a default that is rejected with this message unless its object also has another field. */
    public Field needs(String sibling, String message) {
        return with(new Presence.Dependent(sibling, message));
    }

    /** Returns a field that stays absent if it is omitted. */
    public Field withoutDefault() {
        return with(new Presence.Absent());
    }

    /**
     * Returns a field of one of several layers of settings. It stays absent if it is omitted and stays present if it is empty. The
     * reference lists it only at the top level.
     */
    public Field layered() {
        return with(new Presence.Layered(presence));
    }

    /** Sets the default as a user would write it: text, a number, a flag, a list or a map. An empty map gives an object its own defaults. */
    public Field byDefault(Object value) {
        return with(new Presence.Constant(json(value)));
    }

    /**
     * Sets a default that depends on other fields.
     *
     * @param text describes the default in the reference
     * @param rule gets the definition, or the element that inherits from it. The fields before this one are complete there.
     */
    public Field byDefault(String text, Function<JsonNode, Optional<?>> rule) {
        return with(new Presence.Computed(text, rule, false));
    }

    /** Sets a default like {@link #byDefault(String, Function)}, whose rule gets the object that has this field. */
    public Field byDefaultFromSiblings(String text, Function<JsonNode, Optional<?>> rule) {
        return with(new Presence.Computed(text, rule, true));
    }

    /** Names the other spellings of this idea, for which an error suggests this field. */
    public Field formerly(String... names) {
        return new Field(name, type, description, presence, List.of(names), inherited);
    }

    /**
     * Returns a list or map of objects for which these fields of the enclosing object are defaults. Maps are merged. If there are
     * elements, the enclosing object loses these fields.
     */
    public Field inheriting(List<Field> fields) {
        return new Field(
                name,
                type,
                description,
                presence,
                olderNames,
                fields.stream().map(Field::name).toList());
    }

    public Field describedAs(String text) {
        return new Field(name, type, text, presence, olderNames, inherited);
    }

    /** Returns the fields with the given ones in place of those of the same name. Further ones are appended. */
    public static List<Field> merge(List<Field> fields, Field... changed) {
        return merge(fields, List.of(changed));
    }

    public static List<Field> merge(List<Field> fields, List<Field> changed) {
        var byName = new LinkedHashMap<String, Field>();
        Stream.concat(fields.stream(), changed.stream()).forEach(field -> byName.put(field.name, field));
        return List.copyOf(byName.values());
    }

    public String name() {
        return name;
    }

    public String description() {
        return description;
    }

    FieldType type() {
        return type;
    }

    Presence presence() {
        return presence;
    }

    List<String> olderNames() {
        return olderNames;
    }

    List<String> inherited() {
        return inherited;
    }

    boolean listed() {
        return !(presence instanceof Presence.Rejected);
    }

    Optional<JsonNode> defaultIn(JsonNode scope, JsonNode siblings) {
        if (presence instanceof Presence.Computed computed) {
            return computed.rule()
                    .apply(computed.fromSiblings() ? siblings : scope)
                    .map(Field::json);
        }
        return presence instanceof Presence.Constant(var value) ? Optional.of(value) : Optional.empty();
    }

    Field with(FieldType other) {
        return new Field(name, other, description, presence, olderNames, inherited);
    }

    private Field with(Presence other) {
        return new Field(name, type, description, other, olderNames, inherited);
    }

    private static JsonNode json(Object value) {
        return switch (value) {
            case Boolean flag -> BooleanNode.valueOf(flag);
            case Integer number -> IntNode.valueOf(number);
            case Double number -> DoubleNode.valueOf(number);
            case String text -> TextNode.valueOf(text);
            case List<?> list ->
                JsonText.array().addAll(list.stream().map(Field::json).toList());
            case Map<?, ?> map -> {
                var object = JsonText.object();
                map.forEach((key, element) -> object.set(key.toString(), json(element)));
                yield object;
            }
            default -> throw new IllegalArgumentException("A default cannot be a " + value.getClass());
        };
    }
}
