package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One value of a Compose file, which may be absent. It records which keys were read, so that {@link UnusedKeys} can report
 * all others.
 */
final class Setting {
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,15}(?:\\.\\d+)?) ?(?:([kmgt])i?)?b?");
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}(?:\\.\\d+)?)(ns|us|ms|s|m|h)");
    private static final Map<String, Double> SECONDS =
            Map.of("ns", 1e-9, "us", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3600.0);

    /**
     * The file that a value comes from.
     *
     * @param main whether the command names this file
     * @param local resolves its relative paths
     * @param origins those of the nodes of all files
     */
    record Origin(
            String file,
            boolean main,
            LocalFiles local,
            Interpolation interpolation,
            SourceMap source,
            Map<JsonNode, Origin> origins,
            Consumer<String> warnings) {
        /** Returns the origin of another file of the project. */
        Origin of(String other, LocalFiles paths, Interpolation variables) {
            return new Origin(other, false, paths, variables, source, origins, warnings);
        }
    }

    private final Origin origin;
    private final JsonNode json;
    private final String path;
    private final int line;
    private final Map<String, Setting> read = new LinkedHashMap<>();

    Setting(Origin origin, JsonNode json, String path, int line) {
        this.origin = origin.origins().getOrDefault(json, origin);
        this.json = json;
        this.path = path;
        this.line = line;
    }

    JsonNode json() {
        return json;
    }

    Origin origin() {
        return origin;
    }

    /** Returns another value at the same place. */
    Setting with(JsonNode other) {
        return new Setting(origin, other, path, line);
    }

    /** Resolves a path that this value gives. */
    Path localPath(String given) {
        return origin.local().resolve(this, given);
    }

    Optional<String> variable(String name) {
        return origin.interpolation().variables().apply(name);
    }

    int line() {
        return line;
    }

    boolean present() {
        return !json.isMissingNode() && !json.isNull();
    }

    Setting get(String key) {
        if (present() && !json.isObject()) {
            throw invalid("must be a mapping");
        }
        return read.computeIfAbsent(
                key,
                absent -> new Setting(
                        origin,
                        json.path(key),
                        path.isEmpty() ? key : path + "." + key,
                        json.has(key) ? origin.source().line(json, key) : line));
    }

    /** Returns a key of the long syntax, or else this value, which is the short syntax. */
    Setting orKey(String key) {
        return json.isObject() ? get(key) : this;
    }

    /** Returns a key of the long syntax, which is absent in the short one. */
    Setting option(String key) {
        return json.isObject() ? get(key) : new Setting(origin, json.path(key), path, line);
    }

    /** Returns the elements of a list. Any other value counts as a list of one. */
    List<Setting> list() {
        if (!json.isArray()) {
            return present() ? List.of(this) : List.of();
        }
        return IntStream.range(0, json.size())
                .mapToObj(i -> read.computeIfAbsent(
                        "[" + i + "]",
                        key -> new Setting(
                                origin,
                                json.get(i),
                                path + key,
                                json.get(i).isObject() ? origin.source().line(json.get(i), "") : line)))
                .toList();
    }

    /** Returns the entries of a mapping, or the names in a list without values. */
    Map<String, Setting> entries() {
        var entries = new LinkedHashMap<String, Setting>();
        if (json.isObject()) {
            json.fieldNames().forEachRemaining(key -> entries.put(key, get(key)));
        } else {
            list().forEach(name -> entries.put(name.text(), name.option("")));
        }
        return entries;
    }

    /** Reads a mapping, or a list of {@code NAME=VALUE}. */
    Map<String, Optional<String>> pairs() {
        var pairs = new LinkedHashMap<String, Optional<String>>();
        if (json.isObject()) {
            entries().forEach((key, value) -> pairs.put(key, value.optional()));
        } else {
            texts().stream()
                    .map(text -> text.split("=", 2))
                    .forEach(pair -> pairs.put(pair[0], Stream.of(pair).skip(1).findFirst()));
        }
        return pairs;
    }

    String text() {
        if (!present() || json.isContainerNode()) {
            throw invalid(present() ? "must be a single value; quote it if it contains ': '" : "needs a value");
        }
        try {
            return origin.interpolation().apply(json.asText());
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    Optional<String> optional() {
        return present() ? Optional.of(text()) : Optional.empty();
    }

    List<String> texts() {
        return list().stream().map(Setting::text).toList();
    }

    /** Returns the whole value with its variables replaced. */
    JsonNode tree() {
        if (json.isObject()) {
            var copy = Json.object();
            entries().forEach((key, value) -> origin.source().put(copy, key, value.tree(), value.line()));
            return copy;
        } else if (json.isArray()) {
            return Json.object()
                    .arrayNode()
                    .addAll(list().stream().map(Setting::tree).toList());
        }
        return json.asText().contains("$") ? TextNode.valueOf(text()) : json;
    }

    boolean flag(boolean absent) {
        return switch (optional().orElse(String.valueOf(absent)).toLowerCase(Locale.ROOT)) {
            case "true", "yes", "y", "on" -> true;
            case "false", "no", "n", "off" -> false;
            default -> throw invalid("must be true or false");
        };
    }

    Optional<Integer> count() {
        return matching("\\d{1,9}", "a whole number").map(Integer::valueOf);
    }

    Optional<Double> number() {
        return matching("\\d{1,9}(\\.\\d*)?|\\.\\d+", "a number such as 0.5").map(Double::valueOf);
    }

    /** Reads a size, and rounds it up. */
    Optional<Long> mebibytes() {
        return matching(SIZE.pattern(), "a size such as 512m or 2g")
                .flatMap(text -> SIZE.matcher(text).results().findFirst())
                .map(size -> {
                    int power = size.group(2) == null
                            ? 0
                            : 1 + "kmgt".indexOf(size.group(2).toLowerCase(Locale.ROOT));
                    return (long) Math.ceil(Double.parseDouble(size.group(1)) * Math.pow(1024, power - 2));
                });
    }

    /** Reads a duration, and rounds it up. */
    Optional<Long> seconds() {
        return matching("0|(%s){1,6}".formatted(DURATION.pattern()), "a duration such as 10s or 1m30s")
                .map(text -> (long) Math.ceil(DURATION.matcher(text)
                        .results()
                        .mapToDouble(
                                part -> Double.parseDouble(part.group(1)) * SECONDS.getOrDefault(part.group(2), 1.0))
                        .sum()));
    }

    Optional<String> matching(String pattern, String expected) {
        var text = optional();
        if (text.isPresent() && !text.get().matches(pattern)) {
            throw invalid("must be %s, but is '%s'".formatted(expected, text.get()));
        }
        return text;
    }

    boolean untouched() {
        return read.isEmpty();
    }

    /** Marks all keys below this value as read. */
    void skip() {
        (json.isObject() ? entries().values() : json.isArray() ? list() : List.<Setting>of()).forEach(Setting::skip);
    }

    /** Calls the action with this value and with each one below it that was read. */
    void visit(BiConsumer<Setting, Set<String>> action) {
        var children = new ArrayList<>(read.values());
        action.accept(this, Set.copyOf(read.keySet()));
        children.forEach(child -> child.visit(action));
    }

    void warn(String message) {
        origin.warnings().accept("%s, line %d: '%s' %s.".formatted(origin.file(), line, path, message));
    }

    /** The command adds the name of its own file to an {@link InvalidTextException}. */
    RuntimeException invalid(String message) {
        var invalid = new InvalidTextException(line, "'%s' %s".formatted(path, message));
        return origin.main()
                ? invalid
                : FailedException.usage(
                        "Cannot read '%s'.".formatted(origin.file()),
                        String.valueOf(invalid.getMessage()),
                        "Fix the file and retry.");
    }
}
