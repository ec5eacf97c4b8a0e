package io.moorage.cli.workload.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts between a command line and its words. Like Compose, it handles quotes and backslashes and expands nothing. */
final class ShellWords {
    private static final Pattern PIECE =
            Pattern.compile("(?s)\\s++|'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\.|[^\\s'\"\\\\;&|<>]++");

    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");

    private ShellWords() {}

    /** Reads a list of words or a command line. */
    static List<String> of(Setting command) {
        if (!command.present() || command.json().isArray()) {
            return command.texts();
        }
        var text = command.text();
        var words = new ArrayList<String>();
        boolean inWord = false;
        var piece = PIECE.matcher(text);
        for (int at = 0; at < text.length(); at = piece.end()) {
            if (!piece.region(at, text.length()).lookingAt()) {
                throw command.invalid(
                        "has an unclosed quote or a shell operator, but no shell runs it; write sh -c '...'");
            }
            var part = piece.group(2) != null
                    ? unescape(piece.group(2))
                    : piece.group(1) != null ? piece.group(1) : unescape(piece.group());
            if (!piece.group().isBlank()) {
                words.add(inWord ? words.removeLast() + part : part);
            }
            inWord = !piece.group().isBlank();
        }
        return words;
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> switch (escape.group(1)) {
            case "n" -> "\n";
            case "t" -> "\t";
            default -> "$1";
        });
    }

    static String join(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./:@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
