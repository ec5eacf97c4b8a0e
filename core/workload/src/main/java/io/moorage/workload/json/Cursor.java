package io.moorage.workload.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A position in a JSON document that is being validated. An accessor reports an invalid field to {@link Problems} and
 * returns a default, so one pass finds every error. A null counts as absent.
 */
@Stable
public final class Cursor {
    public static final int NAME_LENGTH_MAX = 256;
    public static final int VALUE_LENGTH_MAX = 32 * 1024;
    private static final int TEXT_SHOWN_MAX = 60;

    private final JsonNode node;
    private final String path;
    private final Problems problems;
    private final Set<String> known = new HashSet<>();

    /** Creates a cursor at the root of a document. */
    @Experimental
    public Cursor(JsonNode node, Problems problems) {
        this(node, "", problems);
    }

    private Cursor(JsonNode node, String path, Problems problems) {
        this.node = node;
        this.path = path;
        this.problems = problems;
    }

    /** Creates a cursor at a part of a document, whose position is {@code path}. */
    @Experimental
    public static Cursor at(JsonNode node, String path, Problems problems) {
        return new Cursor(node, path, problems);
    }

    public String path() {
        return path;
    }

    public JsonNode node() {
        return node;
    }

    @Experimental
    public Problems problems() {
        return problems;
    }

    @Experimental
    public Dialect dialect() {
        return problems.dialect();
    }

    /** Returns a field without validating it. */
    public JsonNode get(String name) {
        if (dialect() == Dialect.NATIVE) {
            known.add(name);
        }
        return node.path(name);
    }

    public boolean has(String name) {
        var value = get(name);
        return !value.isMissingNode() && !value.isNull();
    }

    public void invalid(String format, Object... arguments) {
        problems.value(path, format, arguments);
    }

    public void invalidAt(String name, String format, Object... arguments) {
        problems.value(path + "/" + name, format, arguments);
    }

    public void wrongTypeAt(String name, String error) {
        problems.type(path + "/" + name, error);
    }

    /** In {@link Dialect#NATIVE}, reports each field that has not been read through this cursor. */
    public void rejectUnknown() {
        if (dialect() == Dialect.NATIVE) {
            node.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(name -> !known.contains(name))
                    .forEach(
                            name -> invalidAt(shorten(name), "Unknown field. Valid fields: %s.", new TreeSet<>(known)));
        }
    }

    public Optional<String> text(String name, int lengthMax) {
        return has(name) ? child(name).asText(lengthMax) : Optional.empty();
    }

    public String text(String name, String absent, int lengthMax) {
        return text(name, lengthMax).orElse(absent);
    }

    /** Reads a string that must be present and not blank. */
    public String requiredText(String name, int lengthMax) {
        var text = text(name, lengthMax);
        if (!has(name) || text.filter(String::isBlank).isPresent()) {
            invalidAt(name, "Must not be empty.");
        }
        return text.orElse("");
    }

    /** Reads the string at this position. */
    public Optional<String> asText(int lengthMax) {
        if (!expect(node.isTextual() || (lenient() && node.isValueNode() && !node.isNull()), "jsstring", "a string")) {
            return Optional.empty();
        }
        var text = node.asText();
        if (text.length() > lengthMax) {
            invalid("Too long: %d characters (limit %d).", text.length(), lengthMax);
            return Optional.empty();
        }
        if (text.indexOf('\0') >= 0) {
            invalid("Must not contain a NUL character, which cannot be passed to a process.");
            return Optional.empty();
        }
        return Optional.of(text);
    }

    public double number(String name, double absent, double min, double max) {
        return field(name).flatMap(field -> field.asNumber(min, max, false)).orElse(absent);
    }

    public int integer(String name, int absent, int min, int max) {
        return integer(name, min, max).orElse(absent);
    }

    public Optional<Integer> integer(String name, int min, int max) {
        return field(name).flatMap(field -> field.asNumber(min, max, true)).map(Double::intValue);
    }

    private Optional<Double> asNumber(double min, double max, boolean whole) {
        double value = node.isNumber() || lenient() ? node.asDouble(Double.NaN) : Double.NaN;
        boolean inRange = value >= min && value <= max;
        if (inRange && (!whole || value == Math.rint(value))) {
            return Optional.of(value);
        }
        if (dialect() == Dialect.MARATHON && (inRange || !node.isNumber())) {
            problems.type(path, inRange ? "error.expected.int" : "error.expected.jsnumber");
        } else {
            var message = dialect().outOfRange(whole ? "an integer" : "a number", shown(), plain(min), plain(max));
            invalid("%s%s", message, quotingAdvice("jsnumber"));
        }
        return Optional.empty();
    }

    public boolean bool(String name, boolean absent) {
        return field(name).map(Cursor::asBoolean).orElse(absent);
    }

    private boolean asBoolean() {
        var text = node.asText();
        expect(node.isBoolean() || (lenient() && text.matches("true|false|0|1")), "jsboolean", "true or false");
        return text.equals("true") || text.equals("1");
    }

    public Optional<Cursor> object(String name) {
        return field(name).filter(Cursor::expectObject);
    }

    public List<Cursor> objects(String name, int max) {
        return array(name, max).stream().filter(Cursor::expectObject).toList();
    }

    /** Reads the list at this position. */
    public List<Cursor> elements(int max) {
        var elements = new ArrayList<Cursor>();
        if (expect(node.isArray(), "jsarray", "a list") && expectSize(max)) {
            for (int i = 0; i < node.size(); i++) {
                elements.add(new Cursor(node.get(i), dialect().elementPath(path, i), problems));
            }
        }
        return elements;
    }

    /** Reads an object whose keys the user chooses. */
    public SortedMap<String, Cursor> entries(String name, int max) {
        var entries = new TreeMap<String, Cursor>();
        object(name)
                .filter(object -> object.expectSize(max))
                .ifPresent(object -> object.node.fieldNames().forEachRemaining(key -> {
                    if (key.isEmpty() || key.length() > NAME_LENGTH_MAX) {
                        object.child(key).invalid("The name must be 1 to %d characters long.", NAME_LENGTH_MAX);
                    } else {
                        entries.put(key, object.child(key));
                    }
                }));
        return entries;
    }

    public SortedMap<String, String> textByName(String name, int max) {
        var texts = new TreeMap<String, String>();
        entries(name, max)
                .forEach((key, value) -> value.asText(VALUE_LENGTH_MAX).ifPresent(text -> texts.put(key, text)));
        return texts;
    }

    /** Reads the number at this position. */
    public Optional<Double> asAmount(double max) {
        return asNumber(0, max, false);
    }

    /** Reads an enum constant, ignoring case. */
    public <E extends Enum<E>> E choice(String name, Class<E> type, E absent) {
        return text(name, NAME_LENGTH_MAX)
                .flatMap(text -> choiceOf(name, type, text))
                .orElse(absent);
    }

    private <E extends Enum<E>> Optional<E> choiceOf(String name, Class<E> type, String text) {
        var wanted = text.toUpperCase(Locale.ROOT);
        var found = Arrays.stream(type.getEnumConstants())
                .filter(value -> value.name().equals(wanted))
                .findFirst();
        if (found.isEmpty()) {
            invalidAt(
                    name,
                    "Unknown value '%s'. Use one of %s.",
                    shorten(text),
                    Arrays.toString(type.getEnumConstants()));
        }
        return found;
    }

    public List<Cursor> array(String name, int max) {
        var field = field(name);
        return field.isEmpty() ? List.of() : field.get().elements(max);
    }

    public List<String> texts(String name, int max, int lengthMax) {
        return array(name, max).stream()
                .map(element -> element.asText(lengthMax))
                .flatMap(Optional::stream)
                .toList();
    }

    public static String shorten(String text) {
        return text.length() <= TEXT_SHOWN_MAX ? text : text.substring(0, TEXT_SHOWN_MAX) + "...";
    }

    private boolean expectObject() {
        return expect(node.isObject(), "jsobject", "an object");
    }

    private boolean expectSize(int max) {
        if (node.size() > max) {
            invalid("Too many entries: %d (limit %d).", node.size(), max);
        }
        return node.size() <= max;
    }

    private boolean expect(boolean holds, String code, String expected) {
        if (!holds) {
            problems.type(path, dialect().wrongType(code, expected, shown()) + quotingAdvice(code));
        }
        return holds;
    }

    /** Marathon's errors are codes, which the CLI explains, and Chronos converts such values. */
    private String quotingAdvice(String code) {
        if (dialect() != Dialect.NATIVE) {
            return "";
        }
        return switch (code) {
            case "jsnumber" -> node.isTextual() ? " Write it without quotes, units or leading zeros." : "";
            case "jsboolean" -> {
                if (!node.isTextual()) {
                    yield "";
                }
                yield node.asText().matches("true|false")
                        ? " Write it without quotes."
                        : " Write it without quotes and in lower case.";
            }
            case "jsstring" -> node.isNumber() || node.isBoolean() ? " Put the value in quotes." : "";
            default -> "";
        };
    }

    /** Returns a field that is not expected to be a string. Chronos treats a blank string there as absent. */
    private Optional<Cursor> field(String name) {
        boolean blank = lenient() && get(name).isTextual() && get(name).asText().isBlank();
        return has(name) && !blank ? Optional.of(child(name)) : Optional.empty();
    }

    private Cursor child(String name) {
        return new Cursor(node.path(name), path + "/" + shorten(name), problems);
    }

    private boolean lenient() {
        return dialect() == Dialect.CHRONOS;
    }

    private String shown() {
        return shorten(node.toString());
    }

    private static String plain(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }
}
