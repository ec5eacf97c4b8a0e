package io.moorage.workload.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.moorage.api.Internal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The fields in which two definitions differ. The work is linear in their size. */
@Internal
public final class FieldDiff {
    public static final int ENTRIES_MAX = 1_000;

    /** Deeper values are compared as a whole. */
    static final int DEPTH_MAX = 32;

    /** Every value repeats the names above it, so long names would make the work quadratic. */
    static final int PATH_LENGTH_MAX = 500;

    private static final int SUMMARY_FIELDS_MAX = 5;
    private static final Pattern BUNDLE = Pattern.compile("(bundle:)?(sha256:[0-9a-f]{64})");

    /**
     * One value. {@code before} is empty if it is new, {@code after} if it was removed, and both if it is hidden.
     *
     * @param field the path up to its first list
     */
    public record Entry(String path, String field, Optional<JsonNode> before, Optional<JsonNode> after) {
        /** Whether one uploaded directory replaces another. */
        public boolean replacesUpload() {
            return bundleBefore().isPresent() && bundleAfter().isPresent();
        }

        public Optional<String> bundleBefore() {
            return before.flatMap(this::bundle);
        }

        public Optional<String> bundleAfter() {
            return after.flatMap(this::bundle);
        }

        private Optional<String> bundle(JsonNode value) {
            var uri = BUNDLE.matcher(value.asText());
            return uri.matches() && (uri.group(1) != null || path.endsWith("workdir"))
                    ? Optional.of(uri.group(2))
                    : Optional.empty();
        }
    }

    private record Place(String path, String field, int depth) {
        Place at(String name) {
            var inner = path.isEmpty() ? limited(name) : limited(path + "." + name);
            return new Place(inner, path.equals(field) ? inner : field, depth + 1);
        }

        Place at(int index) {
            return new Place(limited(path + "[" + index + "]"), field, depth + 1);
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    private final boolean partial;
    private int omitted;

    private FieldDiff(JsonNode before, JsonNode after, boolean partial) {
        this.partial = partial;
        compareObjects(new Place("", "", 0), before, after);
    }

    /** Compares two complete definitions, so that an absent field has been removed. */
    public static FieldDiff ofComplete(JsonNode before, JsonNode after) {
        return new FieldDiff(before, after, false);
    }

    /** Compares the fields that an update names, except its ID. */
    public static FieldDiff ofUpdate(JsonNode current, JsonNode update) {
        return new FieldDiff(current, update, true);
    }

    /** Adds those of the changed fields that look the same, because the definitions were read with their values hidden. */
    public FieldDiff withHidden(List<String> changed) {
        var known = new HashSet<>(fields());
        for (var field : changed) {
            if (omitted == 0 && known.add(limited(field))) {
                add(new Place(limited(field), limited(field), 0), MissingNode.getInstance(), MissingNode.getInstance());
            }
        }
        return this;
    }

    public List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Returns the number of entries beyond {@link #ENTRIES_MAX}. */
    public int omitted() {
        return omitted;
    }

    /** Returns the changed fields. A list counts as one. */
    public List<String> fields() {
        return entries.stream().map(Entry::field).distinct().toList();
    }

    /** Returns the first changed fields of a version in one line. {@code naming} may replace a field with more detail. */
    public static String summary(List<String> fields, UnaryOperator<String> naming) {
        return fields.isEmpty()
                ? "(restart)"
                : fields.stream()
                        .limit(SUMMARY_FIELDS_MAX)
                        .map(naming)
                        .collect(Collectors.joining(", ", "", fields.size() > SUMMARY_FIELDS_MAX ? ", ..." : ""));
    }

    static String limited(String path) {
        return path.length() > PATH_LENGTH_MAX ? path.substring(0, PATH_LENGTH_MAX) + "..." : path;
    }

    private void compare(Place place, JsonNode before, JsonNode after) {
        boolean descends = place.depth() < DEPTH_MAX;
        if (descends && before.isObject() && after.isObject()) {
            compareObjects(place, before, after);
        } else if (descends && before.isArray() && after.isArray()) {
            for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
                compare(place.at(i), before.path(i), after.path(i));
            }
        } else if (!same(before, after)) {
            add(place, before, after);
        }
    }

    private void compareObjects(Place place, JsonNode before, JsonNode after) {
        for (var field : after.properties()) {
            if (!(partial && place.depth() == 0 && field.getKey().equals("id"))) {
                compare(place.at(field.getKey()), before.path(field.getKey()), field.getValue());
            }
        }
        // An update replaces these two maps. Any other field that it omits keeps its value.
        if (!partial || place.path().equals("env") || place.path().equals("labels")) {
            for (var field : before.properties()) {
                if (!after.has(field.getKey())) {
                    compare(place.at(field.getKey()), field.getValue(), MissingNode.getInstance());
                }
            }
        }
    }

    private void add(Place place, JsonNode before, JsonNode after) {
        if (entries.size() < ENTRIES_MAX) {
            entries.add(new Entry(place.path(), place.field(), present(before), present(after)));
        } else {
            omitted++;
        }
    }

    /** A stored number may be read back as another type, and an update's empty list or map may not be stored. */
    private boolean same(JsonNode before, JsonNode after) {
        if (before.isNumber() && after.isNumber()) {
            return Double.compare(before.asDouble(), after.asDouble()) == 0;
        }
        boolean nothingAfter = present(after).isEmpty() || (partial && after.isContainerNode() && after.isEmpty());
        return (present(before).isEmpty() && nothingAfter) || before.equals(after);
    }

    private static Optional<JsonNode> present(JsonNode node) {
        return node.isMissingNode() || node.isNull() ? Optional.empty() : Optional.of(node);
    }
}
