package io.moorage.workload.diff;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.api.bundle.StoredImage;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a {@link FieldDiff} as lines such as {@code ~ mem: 64 -> 128}. The changed lines of a text follow its field, indented. */
@Internal
public final class DiffText {
    public static final String INDENT = "    ";

    static final int LINES_MAX = 5_000;

    private final LineDiff texts = new LineDiff();
    private final List<String> lines = new ArrayList<>();

    private DiffText() {}

    /** Returns the lines. {@code own} may supply better ones for an entry. */
    public static List<String> of(FieldDiff diff, Function<FieldDiff.Entry, Optional<List<String>>> own) {
        var text = new DiffText();
        for (var entry : diff.entries()) {
            own.apply(entry)
                    .ifPresentOrElse(
                            text.lines::addAll, () -> text.write(entry.path(), entry.before(), entry.after(), 0));
        }
        return text.isFull() || diff.omitted() > 0
                ? Stream.concat(text.lines.stream().limit(LINES_MAX), Stream.of("Further changes are not shown."))
                        .toList()
                : List.copyOf(text.lines);
    }

    private boolean isFull() {
        return lines.size() > LINES_MAX;
    }

    private void write(String path, Optional<JsonNode> before, Optional<JsonNode> after, int depth) {
        if (isFull()) {
            return;
        }
        var values = Stream.concat(before.stream(), after.stream()).toList();
        var heading = "%s %s:".formatted(values.size() != 1 ? "~" : after.isPresent() ? "+" : "-", path);
        boolean hasLines = depth < FieldDiff.DEPTH_MAX && values.stream().anyMatch(DiffText::hasLines);
        if (values.isEmpty()) {
            lines.add(heading + " (hidden from a read-only token)");
        } else if (hasLines && values.size() == 1 && values.getFirst().isObject()) {
            values.getFirst()
                    .forEachEntry((name, value) -> write(
                            FieldDiff.limited(path + "." + name),
                            before.map(any -> value),
                            after.map(any -> value),
                            depth + 1));
        } else if (hasLines && values.stream().allMatch(JsonNode::isTextual)) {
            lines.add(heading);
            texts.of(
                            before.map(JsonNode::asText).orElse(""),
                            after.map(JsonNode::asText).orElse(""))
                    .forEach(line -> lines.add(INDENT + line));
        } else {
            lines.add(values.stream()
                    .map(JsonText::print)
                    .map(StoredImage::abbreviate)
                    .collect(Collectors.joining(" -> ", heading + " ", "")));
        }
    }

    private static boolean hasLines(JsonNode value) {
        for (var inner : value) {
            if (hasLines(inner)) {
                return true;
            }
        }
        return value.asText().strip().contains("\n");
    }
}
