package io.moorage.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Where ours answers otherwise than Mesos did, against the list of those differences that are known, each with its reason.
 *
 * <p>A line of the list is {@code PLACE PATH REASON}. In both {@code *} stands for anything; a path stands for all below it unless it ends in {@code $}, and begins with {@code -}
 * for what ours lacks, {@code +} for what only ours has and {@code ~} for what is another value. The list may only shrink: a difference without a
 * line fails, and so does a line without a difference, but for those whose place begins with {@code ?}: they depend on the moment.
 */
final class Differences {
    /** What an item of a list may be known by, the first that it has. */
    private static final List<String> NAMES = List.of(
            "/name",
            "/framework_info/name",
            "/task_id/value",
            "/agent_info/id/value",
            "/role",
            "/key",
            "/state",
            "/type",
            "/id",
            "/hostname");

    private record Line(String text, Pattern place, Pattern path, boolean always) {}

    private final List<Line> known;
    private final Set<Line> met = new LinkedHashSet<>();
    private final Map<String, String> unknown = new LinkedHashMap<>();

    Differences() {
        try (var lines = Files.lines(Path.of("src/test/resources/mesos-traces/differences.txt"))) {
            known = lines.filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Differences::line)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Line line(String text) {
        var words = text.split(" ", 3);
        if (words.length < 3) {
            throw new IllegalArgumentException("A difference has a place, a path and a reason: " + text);
        }
        boolean always = !words[0].startsWith("?");
        var place = always ? words[0] : words[0].substring(1);
        return new Line(text, pattern(place), pattern(words[1]), always);
    }

    private static Pattern pattern(String glob) {
        return Pattern.compile("\\Q" + glob.replace("$", "\\E$\\Q").replace("*", "\\E.*\\Q") + "\\E");
    }

    private Optional<Line> line(String place, String path) {
        return known.stream()
                .filter(one -> one.place().matcher(place).matches()
                        && one.path().matcher(path).lookingAt())
                .findFirst();
    }

    /** Whether the list has it, so that nobody waits for what does not come. */
    boolean known(String place, String path) {
        return line(place, path).isPresent();
    }

    void differs(String place, String path, String detail) {
        line(place, path).ifPresentOrElse(met::add, () -> unknown.putIfAbsent(place + " " + path, detail));
    }

    /** Both as {@link Normal} makes them. */
    void compare(String place, String mesos, String ours) {
        if (mesos.equals(ours)) {
            return;
        }
        if (!isJson(mesos) || !isJson(ours)) {
            differs(place, "~", "Mesos: %s, ours: %s".formatted(shortened(mesos), shortened(ours)));
            return;
        }
        int before = met.size() + unknown.size();
        var differences = new ArrayList<String>();
        compare(place, "", Recording.json(mesos), Recording.json(ours), differences);
        if (differences.isEmpty() && before == met.size() + unknown.size()) {
            differs(place, "~bytes", "Mesos: %s, ours: %s".formatted(shortened(mesos), shortened(ours)));
        }
    }

    private static boolean isJson(String text) {
        return text.startsWith("{") || text.startsWith("[");
    }

    private void compare(String place, String path, JsonNode mesos, JsonNode ours, List<String> found) {
        if (mesos instanceof ObjectNode theirs && ours instanceof ObjectNode mine) {
            theirs.fieldNames().forEachRemaining(name -> {
                if (mine.has(name)) {
                    compare(place, path + "." + name, theirs.get(name), mine.get(name), found);
                } else {
                    add(place, "-" + path + "." + name, theirs.get(name).toString(), found);
                }
            });
            mine.fieldNames().forEachRemaining(name -> {
                if (!theirs.has(name)) {
                    add(place, "+" + path + "." + name, mine.get(name).toString(), found);
                }
            });
        } else if (mesos instanceof ArrayNode theirs
                && ours instanceof ArrayNode mine
                && !compareNamed(place, path, theirs, mine, found)) {
            for (int i = 0; i < Math.min(theirs.size(), mine.size()); i++) {
                compare(place, path + "[]", theirs.get(i), mine.get(i), found);
            }
            if (theirs.size() != mine.size()) {
                add(
                        place,
                        (theirs.size() > mine.size() ? "-" : "+") + path + "[]",
                        "Mesos has %d, ours %d".formatted(theirs.size(), mine.size()),
                        found);
            }
        } else if (!(mesos instanceof ArrayNode && ours instanceof ArrayNode) && !mesos.equals(ours)) {
            add(place, "~" + path, "Mesos: %s, ours: %s".formatted(mesos, ours), found);
        }
    }

    /** Lists whose items have names: each is compared with its namesake, wherever that stands. False if they are no such lists. */
    private boolean compareNamed(String place, String path, ArrayNode theirs, ArrayNode mine, List<String> found) {
        // The frameworks of several scenarios use the same task names.
        boolean repeats = path.equals(".tasks");
        var recorded = byName(theirs, repeats);
        var said = byName(mine, repeats);
        if (recorded.isEmpty() || said.isEmpty()) {
            return false;
        }
        recorded.get().forEach((name, item) -> {
            if (said.get().containsKey(name)) {
                compare(place, path + "[]", item, said.get().get(name), found);
            } else {
                add(place, "-" + path + "[]", item.toString(), found);
            }
        });
        said.get().forEach((name, item) -> {
            if (!recorded.get().containsKey(name)) {
                add(place, "+" + path + "[]", item.toString(), found);
            }
        });
        return true;
    }

    private static Optional<Map<String, JsonNode>> byName(ArrayNode items, boolean repeats) {
        var named = new LinkedHashMap<String, JsonNode>();
        for (var item : items) {
            var name = item.isTextual()
                    ? item.asText()
                    : NAMES.stream()
                            .map(item::at)
                            .filter(JsonNode::isTextual)
                            .map(JsonNode::asText)
                            .findFirst()
                            .orElse("");
            while (repeats && named.containsKey(name)) {
                name += "+";
            }
            if (name.isEmpty() || named.put(name, item) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(named);
    }

    private void add(String place, String path, String detail, List<String> found) {
        found.add(path);
        differs(place, path, detail);
    }

    private static String shortened(String text) {
        return text.length() > 300 ? text.substring(0, 300) + "..." : text;
    }

    /** What has no line, and lines that nothing is any more. */
    List<String> problems() {
        var problems = new ArrayList<>(unlisted());
        known.stream()
                .filter(line -> line.always() && !met.contains(line))
                .forEach(line -> problems.add("No longer differs, take the line out: " + line.text()));
        return problems;
    }

    /** Returns the differences that were found but are not listed. */
    List<String> unlisted() {
        return unknown.entrySet().stream()
                .map(found -> "%s  <- %s".formatted(found.getKey(), shortened(found.getValue())))
                .toList();
    }
}
