package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a definition would change, field by field. Only fields that the definition names count: the master keeps the others
 * as they are.
 */
public final class FieldDiff {
    /** One field; absent before if it is new, absent after if it goes. */
    public record Entry(String path, Optional<JsonNode> before, Optional<JsonNode> after) {
        public String sign() {
            return before.isEmpty() ? "+" : after.isEmpty() ? "-" : "~";
        }

        /** Returns the change as a line, or as the changed lines of a longer text. */
        public String line() {
            var only = before.isPresent() == after.isPresent() ? Optional.<JsonNode>empty() : before.or(() -> after);
            if (only.filter(value -> value.isObject() && hasLines(value)).isPresent()) {
                return only.get()
                        .propertyStream()
                        .map(field -> new Entry(
                                path + "." + field.getKey(),
                                before.map(any -> field.getValue()),
                                after.map(any -> field.getValue())))
                        .map(Entry::line)
                        .collect(Collectors.joining("\n"));
            }
            var texts = Stream.of(before, after)
                    .map(side -> side.orElse(TextNode.valueOf("")))
                    .toList();
            if (texts.stream().allMatch(JsonNode::isTextual) && texts.stream().anyMatch(Entry::hasLines)) {
                return LineDiff.of(texts.getFirst().asText(), texts.getLast().asText()).stream()
                        .collect(Collectors.joining("\n      ", "  %s %s:\n      ".formatted(sign(), path), ""));
            }
            return "  %s %s: %s"
                    .formatted(
                            sign(),
                            path,
                            Stream.concat(before.stream(), after.stream())
                                    .map(Json::compact)
                                    .map(StoredImage::abbreviate)
                                    .collect(Collectors.joining(" -> ")));
        }

        private static boolean hasLines(JsonNode value) {
            return value.asText().strip().contains("\n") || value.valueStream().anyMatch(Entry::hasLines);
        }

        public JsonNode json() {
            var json = Json.object().put("field", path);
            before.ifPresent(value -> json.set("before", value));
            after.ifPresent(value -> json.set("after", value));
            return json;
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    /** Whether both sides are complete definitions, so that an absent field has been removed. */
    private final boolean complete;

    private FieldDiff(boolean complete) {
        this.complete = complete;
    }

    /** Returns the changes in a master's dry-run response. For a new definition, lists only the fields given. */
    public static List<Entry> ofDryRun(JsonNode response, JsonNode given) {
        if (!response.has("before")) {
            ObjectNode shown = response.path("after").deepCopy();
            shown.properties().removeIf(field -> !given.has(field.getKey()));
            return between(Json.object(), shown);
        }
        return ofComplete(response.path("before"), response.path("after"));
    }

    public static List<Entry> ofComplete(JsonNode before, JsonNode after) {
        var diff = new FieldDiff(true);
        var fields = new LinkedHashSet<String>();
        after.fieldNames().forEachRemaining(fields::add);
        before.fieldNames().forEachRemaining(fields::add);
        fields.forEach(field -> diff.compare(field, before.path(field), after.path(field)));
        return List.copyOf(diff.entries);
    }

    public static List<Entry> between(JsonNode current, JsonNode wanted) {
        var diff = new FieldDiff(false);
        wanted.properties().stream()
                .filter(field -> !field.getKey().equals("id"))
                .forEach(field -> diff.compare(field.getKey(), current.path(field.getKey()), field.getValue()));
        return List.copyOf(diff.entries);
    }

    /** Prints a heading and the changes, and adds them to the JSON output as {@code changes}. */
    public static ObjectNode print(Verb verb, String heading, List<Entry> entries, ObjectNode json) {
        verb.say(heading);
        entries.forEach(entry -> verb.say(entry.line()));
        json.putArray("changes").addAll(entries.stream().map(Entry::json).toList());
        return json;
    }

    /** Whether running instances would be replaced by new ones. */
    public static boolean replaces(List<Entry> entries) {
        return entries.stream().anyMatch(entry -> !entry.path().equals("instances"));
    }

    private void compare(String path, JsonNode before, JsonNode after) {
        if (before.isObject() && after.isObject()) {
            compareObjects(path, before, after);
        } else if (before.isArray() && after.isArray()) {
            compareArrays(path, before, after);
        } else if (!same(before, after)) {
            entries.add(new Entry(path, present(before), present(after)));
        }
    }

    private void compareObjects(String path, JsonNode before, JsonNode after) {
        after.properties()
                .forEach(field -> compare(path + "." + field.getKey(), before.path(field.getKey()), field.getValue()));
        // Names in these are the user's own, so one that is left out goes; elsewhere it is a default that the master
        // added.
        if (complete || path.equals("env") || path.equals("labels")) {
            before.properties().stream()
                    .filter(field -> !after.has(field.getKey()))
                    .forEach(field -> entries.add(
                            new Entry(path + "." + field.getKey(), Optional.of(field.getValue()), Optional.empty())));
        }
    }

    private void compareArrays(String path, JsonNode before, JsonNode after) {
        for (int i = 0; i < after.size(); i++) {
            compare("%s[%d]".formatted(path, i), before.path(i), after.get(i));
        }
        List<JsonNode> surplus = Json.elements(before).subList(Math.min(after.size(), before.size()), before.size());
        for (int i = 0; i < surplus.size(); i++) {
            entries.add(new Entry(
                    "%s[%d]".formatted(path, after.size() + i), Optional.of(surplus.get(i)), Optional.empty()));
        }
    }

    private static boolean same(JsonNode before, JsonNode after) {
        if (before.isNumber() && after.isNumber()) {
            return Double.compare(before.asDouble(), after.asDouble()) == 0;
        }
        boolean nothingBefore = before.isMissingNode() || before.isNull();
        boolean nothingAfter = after.isNull() || after.isContainerNode() && after.isEmpty();
        return nothingBefore && nothingAfter || before.equals(after);
    }

    private static Optional<JsonNode> present(JsonNode node) {
        return node.isMissingNode() || node.isNull() ? Optional.empty() : Optional.of(node);
    }
}
