package io.moorage.workload.variables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Experimental;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Spelling;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces {@code ${var.NAME}} in the values of a parsed file. It makes one pass over the parsed values, so an inserted
 * value can neither change the structure nor be expanded again.
 */
@Experimental
public final class Variables {
    public static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_-]*");

    /** Limits the characters that variables insert into one file. */
    public static final int INSERTED_MAX = 16 << 20;

    private static final Pattern REFERENCE =
            Pattern.compile("(?<escape>\\$)?\\$\\{var\\.(?<name>" + NAME + ")(?::-(?<default>[^}]*))?}");

    private static final Pattern WRONG_CASE = Pattern.compile("\\$\\{(?!var)(?i:var)\\." + NAME);

    /** Keys that hold text in every kind, including the kinds whose fields are not known here. */
    private static final Set<String> TEXT_KEYS =
            Set.of("env", "labels", "args", "cmd", "command", "image", "version", "files");

    /** A reference to a variable, as it is written. */
    public record Reference(String name, String text, Optional<String> byDefault) {}

    /** A reference that cannot be filled. The message is a clause for the user. */
    public static final class InvalidReferenceException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        private final transient Position at;
        private final String reference;

        private InvalidReferenceException(Position at, String reference, String message) {
            super(message);
            this.at = at;
            this.reference = reference;
        }

        /** Returns the innermost object that contains the reference. */
        public JsonNode object() {
            return at.object();
        }

        /** Returns the key in that object, or nothing for a document that is not an object. */
        public String key() {
            return at.key();
        }

        /** Returns the reference as it is written, or nothing if no single one is at fault. */
        public String reference() {
            return reference;
        }
    }

    private final Map<String, String> values;
    private final Set<String> used = new HashSet<>();
    private final SortedMap<String, String> usedInIds = new TreeMap<>();
    private long inserted;

    public Variables(Map<String, String> values) {
        this.values = new TreeMap<>(values);
    }

    /**
     * Returns a copy of a definition in the format {@code moorage: 1} with its variables filled in. A value that is one
     * reference gets the type of its field.
     *
     * @throws IllegalArgumentException if a reference cannot be filled
     */
    public static ObjectNode fill(ObjectNode definition, Map<String, String> values) {
        var filled = definition.deepCopy();
        new Variables(values).substitute(filled);
        ScalarTypes.apply(filled);
        return filled;
    }

    /** Returns a copy from which {@link #fill} gives the original. */
    public static JsonNode escape(JsonNode node) {
        if (node instanceof ArrayNode array) {
            return array.arrayNode()
                    .addAll(array.valueStream().map(Variables::escape).toList());
        }
        if (node instanceof ObjectNode object) {
            var copy = object.objectNode();
            object.forEachEntry((key, value) -> copy.set(key, escape(value)));
            return copy;
        }
        return node.isTextual() && node.asText().contains("${var.") ? TextNode.valueOf(escape(node.asText())) : node;
    }

    /** Returns the first reference to each variable in the documents' values. */
    public static Collection<Reference> references(List<JsonNode> documents) {
        var references = new LinkedHashMap<String, Reference>();
        documents.stream()
                .flatMap(Variables::texts)
                .flatMap(text -> REFERENCE
                        .matcher(text.substring(0, text.lastIndexOf('}') + 1))
                        .results())
                .filter(found -> found.group("escape") == null)
                .forEach(found -> references.putIfAbsent(
                        found.group("name"),
                        new Reference(
                                found.group("name"), found.group(), Optional.ofNullable(found.group("default")))));
        return references.values();
    }

    private static Stream<String> texts(JsonNode node) {
        return node.isTextual() ? Stream.of(node.asText()) : node.valueStream().flatMap(Variables::texts);
    }

    /** Returns text from which substitution gives the original. */
    public static String escape(String text) {
        int end = text.lastIndexOf('}') + 1;
        return REFERENCE.matcher(text.substring(0, end)).replaceAll("\\$$0") + text.substring(end);
    }

    /** Returns the sorted names that nothing has referred to. */
    public List<String> unused() {
        return values.keySet().stream().filter(name -> !used.contains(name)).toList();
    }

    /** Returns the values that have become part of the ID of a definition in the format {@code moorage: 1}. */
    public SortedMap<String, String> usedInIds() {
        return usedInIds;
    }

    /** Returns warnings about references and values that are probably mistakes. Call it before substituting. */
    public List<String> cautions(List<JsonNode> documents) {
        var references = documents.stream()
                .flatMap(Variables::texts)
                .flatMap(text -> WRONG_CASE.matcher(text).results())
                .map(reference -> "'%s}' is sent as text. To refer to a variable, write 'var' in lower case."
                        .formatted(reference.group()));
        // The shell's $(cat FILE) removes only the final line feed.
        var fromFiles = values.entrySet().stream()
                .filter(value ->
                        value.getValue().endsWith("\r") || value.getValue().startsWith("\uFEFF"))
                .map(value ->
                        "The value of '%s' keeps its carriage return or byte order mark. If it is from a file, save that as UTF-8 with LF and no mark."
                                .formatted(value.getKey()));
        return Stream.concat(references, fromFiles).distinct().toList();
    }

    /**
     * Changes a document in place. A value that is one reference becomes a {@link PlainScalar}.
     *
     * @throws InvalidReferenceException if a reference cannot be filled
     */
    public void substitute(JsonNode document) {
        substitute(document, new Position(document, "", false, false));
    }

    private JsonNode substitute(JsonNode node, Position at) {
        if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, substitute(array.get(i), at));
            }
        } else if (node.isObject()) {
            for (var field : node.properties()) {
                field.setValue(substitute(field.getValue(), at.below(node, field.getKey())));
            }
        } else if (node.isTextual() && node.asText().contains("${var.")) {
            // Each unclosed reference would be searched to the end.
            int end = node.asText().lastIndexOf('}') + 1;
            var references = REFERENCE.matcher(node.asText().substring(0, end));
            var rest = node.asText().substring(end);
            boolean whole = rest.isEmpty() && references.matches();
            var text = references.replaceAll(reference -> Matcher.quoteReplacement(value(reference, at))) + rest;
            return whole && !at.textOnly() ? new PlainScalar(text) : TextNode.valueOf(text);
        }
        return node;
    }

    private String value(MatchResult reference, Position at) {
        if (reference.group("escape") != null) {
            return reference.group().substring(1);
        }
        var name = reference.group("name");
        var byDefault = reference.group("default");
        var value = byDefault != null && values.getOrDefault(name, "").isEmpty() ? byDefault : values.get(name);
        if (value == null) {
            var advice = Spelling.nearest(name, List.copyOf(values.keySet()))
                    .map(" (did you mean '%s'?)"::formatted)
                    .orElse("");
            throw new InvalidReferenceException(
                    at,
                    reference.group(),
                    "variable '%1$s' has no value%2$s; pass --var %1$s=VALUE, or write $%3$s for the text itself"
                            .formatted(name, advice, reference.group()));
        }
        if (at.inFiles() && value.contains("{{")) {
            throw new InvalidReferenceException(
                    at,
                    reference.group(),
                    "variable '%s' contains '{{', which the file's template would evaluate; put it in 'env' and insert it from there"
                            .formatted(name));
        }
        used.add(name);
        if (at.inId()) {
            usedInIds.put(name, value);
        }
        inserted += value.length();
        if (inserted > INSERTED_MAX) {
            throw new InvalidReferenceException(
                    at, "", "variables insert more than %d characters".formatted(INSERTED_MAX));
        }
        return value;
    }

    private record Position(JsonNode object, String key, boolean textOnly, boolean inFiles) {
        Position below(JsonNode inner, String innerKey) {
            return new Position(
                    inner, innerKey, textOnly || TEXT_KEYS.contains(innerKey), inFiles || innerKey.equals("files"));
        }

        boolean inId() {
            return key.equals("id") && FieldTable.selects(object);
        }
    }
}
