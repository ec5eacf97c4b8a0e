package io.moorage.cli.workload.definition;

import io.moorage.codec.text.InvalidTextException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Finds what copying from a web page or a chat leaves in YAML. The parser takes a special space for text, so it fails
 * some lines later or reads a different structure.
 */
final class PastedText {
    private static final Pattern FENCE = Pattern.compile(" *+(```|~~~)");

    /** A special space in the indentation, or directly after a list's dash or a key's colon. */
    private static final Pattern SPACE =
            Pattern.compile("(?:[ -]*+(?:([\"']?)[\\w./<-]++\\1:)?)([\\u00A0\\u2000-\\u200B\\u202F\\u205F\\u3000])");

    private PastedText() {}

    /**
     * Returns the first such error up to a line.
     *
     * @param events what the parser has read, from which the lines inside quoted and block values are known
     */
    static Optional<InvalidTextException> find(String text, List<Event> events, int lastLine) {
        var inValue = linesInValues(events);
        var lines = text.lines().limit(lastLine).iterator();
        for (int index = 0; lines.hasNext(); index++) {
            var line = lines.next();
            if (inValue.get(index)) {
                continue;
            }
            var space = SPACE.matcher(line);
            if (space.lookingAt()) {
                char found = line.charAt(space.start(2));
                return Optional.of(new InvalidTextException(
                        index + 1,
                        space.end(),
                        "found a %s space (U+%04X); use a plain space"
                                .formatted(found == '\u00A0' ? "no-break" : "special", (int) found)));
            }
            if (FENCE.matcher(line).lookingAt()) {
                return Optional.of(
                        new InvalidTextException(index + 1, "found a Markdown fence; remove the fence lines"));
            }
        }
        return Optional.empty();
    }

    private static BitSet linesInValues(List<Event> events) {
        var lines = new BitSet();
        for (var event : events) {
            if (event instanceof ScalarEvent scalar && !scalar.isPlain()) {
                var end = scalar.getEndMark().orElseThrow();
                int first = scalar.getStartMark().orElseThrow().getLine() + 1;
                // A block ends at the start of the line after it.
                lines.set(first, Math.max(first, end.getLine() + (end.getColumn() == 0 ? 0 : 1)));
            }
        }
        return lines;
    }
}
