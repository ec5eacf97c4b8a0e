package io.moorage.workload.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Stable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Problems;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One object of a complete definition, which a {@link FieldTable} has validated. An accessor without {@code Optional} is for a field
 * that is required or has a default, and throws if the field is absent. Report the violations of other rules with {@link #invalid}.
 */
@Stable
public final class Values {
    private final ObjectNode json;
    private final String path;
    private final ObjectNode root;
    private final Problems problems;

    Values(ObjectNode json, Problems problems) {
        this(json, "", json, problems);
    }

    private Values(ObjectNode json, String path, ObjectNode root, Problems problems) {
        this.json = json;
        this.path = path;
        this.root = root;
        this.problems = problems;
    }

    public ObjectNode json() {
        return json;
    }

    /** Returns the whole definition. */
    public Values root() {
        return new Values(root, problems);
    }

    /** Returns this object for a reader that takes a cursor. */
    public Cursor cursor() {
        return Cursor.at(json, path, problems);
    }

    public boolean has(String name) {
        return json.has(name);
    }

    /** Returns whether a field has a word such as {@code never}. */
    public boolean is(String name, String word) {
        return json.path(name).isTextual() && json.get(name).textValue().equals(word);
    }

    public String text(String name) {
        return json.required(name).asText();
    }

    public Optional<String> optionalText(String name) {
        return json.optional(name).map(JsonNode::asText);
    }

    /** Returns false for an absent field. */
    public boolean flag(String name) {
        return json.path(name).booleanValue();
    }

    public int integer(String name) {
        return json.required(name).intValue();
    }

    /** Returns empty if the field is absent or has a word. */
    public Optional<Integer> optionalInteger(String name) {
        return json.optional(name).filter(JsonNode::isNumber).map(JsonNode::intValue);
    }

    public double number(String name) {
        return json.required(name).doubleValue();
    }

    /** Returns a size in MiB. */
    public double mib(String name) {
        return Units.mib(text(name)).orElseThrow();
    }

    public Duration duration(String name) {
        return Units.duration(text(name)).orElseThrow();
    }

    /** Returns empty if the field is absent or has a word. */
    public Optional<Duration> optionalDuration(String name) {
        return optionalText(name).flatMap(Units::duration);
    }

    public int seconds(String name) {
        return Math.toIntExact(duration(name).toSeconds());
    }

    /** Returns a percentage as a fraction. */
    public double fraction(String name) {
        return Units.fraction(text(name)).orElseThrow();
    }

    /** Returns a list of text; empty if the field is absent. */
    public List<String> texts(String name) {
        return json.path(name).valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the entries of a map whose values are text; empty if the field is absent. */
    public SortedMap<String, String> textByName(String name) {
        var texts = new TreeMap<String, String>();
        json.path(name).forEachEntry((key, value) -> {
            if (value.isValueNode()) {
                texts.put(key, value.asText());
            }
        });
        return texts;
    }

    /** Returns empty if the field is absent or is not an object. */
    public Optional<Values> object(String name) {
        return child(json.path(name), name);
    }

    /** Returns the objects of a list; empty if the field is absent. */
    public List<Values> objects(String name) {
        var list = json.path(name);
        return IntStream.range(0, list.size())
                .mapToObj(i -> child(list.path(i), name + "/" + i))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the entries of a map whose values are objects, in their order; empty if the field is absent. */
    public SequencedMap<String, Values> objectByName(String name) {
        var objects = new LinkedHashMap<String, Values>();
        json.path(name)
                .forEachEntry((key, value) ->
                        child(value, name + "/" + Cursor.shorten(key)).ifPresent(one -> objects.put(key, one)));
        return objects;
    }

    /** Reports an error in a field of this object, or in the object itself if the name is empty. */
    @SuppressWarnings("AnnotateFormatMethod") // Plugins cannot see the annotation's library.
    public void invalid(String name, String format, Object... arguments) {
        problems.value(name.isEmpty() ? path : path + "/" + name, format, arguments);
    }

    /** Returns whether no error has been reported in the whole definition. */
    public boolean isValid() {
        return problems.all().isEmpty();
    }

    /** Throws {@link IllegalArgumentException} if an error has been reported. */
    public Values requireValid() {
        if (!isValid()) {
            var first = problems.all().getFirst();
            throw new IllegalArgumentException(
                    "Field '%s': %s".formatted(first.path().replaceFirst("^/", ""), first.message()));
        }
        return this;
    }

    private Optional<Values> child(JsonNode node, String name) {
        return node instanceof ObjectNode object
                ? Optional.of(new Values(object, path + "/" + name, root, problems))
                : Optional.empty();
    }
}
