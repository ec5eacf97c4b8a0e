package io.moorage.codec.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records the line of each key in a parsed file, and the keys that occur twice in one object. */
public final class SourceMap {
    /** A repeated key, with the lines of both occurrences. */
    public record Duplicate(String key, int earlierLine, int line) {}

    private final IdentityHashMap<JsonNode, Map<String, Integer>> lines = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, Set<String>> replacing = new IdentityHashMap<>();
    private final Set<Duplicate> duplicates = new LinkedHashSet<>();

    /** Sets a field and records its line. The last value of a key wins. */
    public void put(ObjectNode object, String key, JsonNode value, int line) {
        object.set(key, value);
        var earlier =
                lines.computeIfAbsent(object, absent -> new LinkedHashMap<>()).put(key, line);
        if (earlier != null) {
            duplicates.add(new Duplicate(key, earlier, line));
        }
    }

    /** Returns the line of a key, or of the object's first key if that key is absent. */
    public int line(JsonNode object, String key) {
        var keys = lines.getOrDefault(object, Map.of());
        return keys.getOrDefault(key, keys.values().stream().findFirst().orElse(1));
    }

    /** Records that a key replaces the one of a file that this one overrides. The key need not have a value. */
    public void markReplacing(JsonNode object, String key) {
        replacing.computeIfAbsent(object, absent -> new LinkedHashSet<>()).add(key);
    }

    public Set<String> replacingKeys(JsonNode object) {
        return Set.copyOf(replacing.getOrDefault(object, Set.of()));
    }

    public List<Duplicate> duplicates() {
        return List.copyOf(duplicates);
    }
}
