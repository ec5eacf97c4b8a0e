package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.YamlWriter;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.variables.Variables;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps the variables of a file through a conversion. The master converts only values, so each variable gets a stand-in that is then
 * looked for in the result. A stand-in is a prime number, which is valid in most fields and keeps its digits when it gets a unit.
 */
public final class FileTemplate {
    private static final int STAND_IN_MIN = 107;

    private final String file;
    private final String text;
    private final Map<String, String> given;
    private final Map<String, Variables.Reference> references = new LinkedHashMap<>();
    private final Map<String, String> standIns = new HashMap<>();
    private final Map<String, String> known = new LinkedHashMap<>();

    /** Throws {@link InvalidTextException} if the text is malformed. */
    public FileTemplate(String file, String text, Map<String, String> values) {
        this.file = file;
        this.text = text;
        var documents = DefinitionFile.documents(file, text, new SourceMap());
        var taken = text + values.values();
        var prime = BigInteger.valueOf(STAND_IN_MIN);
        for (var reference : Variables.references(documents)) {
            do {
                prime = prime.nextProbablePrime();
            } while (taken.contains(prime.toString()));
            references.put(reference.name(), reference);
            standIns.put(reference.name(), prime.toString());
            Optional.ofNullable(values.get(reference.name()))
                    .or(reference::byDefault)
                    .ifPresent(value -> known.put(reference.name(), value));
        }
        given = Map.copyOf(values);
    }

    /** Returns the variables that have a value or a default. */
    public Set<String> withValue() {
        return known.keySet();
    }

    public Set<String> withoutValue() {
        return references.keySet().stream()
                .filter(name -> !known.containsKey(name))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Parses the file with stand-ins for these variables. */
    public List<Definition> parse(Set<String> kept, Consumer<String> warnings) {
        return DefinitionFile.parse(file, text, Optional.of(values(kept)), warnings);
    }

    /** Parses the output of {@link #restore} in the same way. */
    public Definition parseRestored(JsonNode restored, Set<String> kept) {
        return DefinitionFile.parse("converted.yaml", YamlWriter.of(restored), Optional.of(values(kept)), unused -> {})
                .getFirst();
    }

    private Map<String, String> values(Set<String> kept) {
        var values = new HashMap<>(standIns);
        values.keySet().retainAll(kept);
        given.forEach(values::putIfAbsent);
        return values;
    }

    /** Returns a copy with references in place of the stand-ins of these variables. */
    public JsonNode restore(JsonNode converted, Set<String> kept) {
        var byStandIn = kept.stream()
                .collect(Collectors.toMap(
                        name -> Objects.requireNonNull(standIns.get(name)),
                        name -> Objects.requireNonNull(references.get(name)).text()));
        var pattern = Pattern.compile(byStandIn.isEmpty() ? "(?!)" : String.join("|", byStandIn.keySet()));
        return replaceValues(
                converted,
                value -> value.startsWith(BundleManifest.idOf(""))
                        ? value
                        : pattern.matcher(Variables.escape(value))
                                .replaceAll(found -> Matcher.quoteReplacement(
                                        Objects.requireNonNull(byStandIn.get(found.group())))));
    }

    /** Returns a copy in which nothing is taken for a variable. */
    public static JsonNode escape(JsonNode definition) {
        return replaceValues(definition, Variables::escape);
    }

    /** Returns a copy with changed text and numbers. A value that changes becomes text. */
    public static JsonNode replaceValues(JsonNode node, UnaryOperator<String> change) {
        if (node.isArray()) {
            return Json.object()
                    .arrayNode()
                    .addAll(node.valueStream()
                            .map(element -> replaceValues(element, change))
                            .toList());
        }
        if (node.isObject()) {
            var copy = Json.object();
            node.forEachEntry((key, value) -> copy.set(key, replaceValues(value, change)));
            return copy;
        }
        var changed = change.apply(node.asText());
        return changed.equals(node.asText()) ? node : TextNode.valueOf(changed);
    }
}
