package io.moorage.cli.workload.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts between a command line and its words. Like Compose, it handles quotes and backslashes and expands nothing. */
final class ShellWords {
    private static final Pattern PIECE =
            Pattern.compile("(?s)\\s++|'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(.)|[^\\s'\"\\\\;&|<>]++");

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
                throw command.invalid("has an unclosed quote or a shell operator, but no shell runs it; write sh -c '...'");
            }
            var part = piece.group(2) != null
                    ? piece.group(2).replaceAll("(?s)\\\\(.)", "$1")
                    : piece.group(1) != null ? piece.group(1) : piece.group(3) != null ? piece.group(3) : piece.group();
            if (!piece.group().isBlank()) {
                words.add(inWord ? words.removeLast() + part : part);
            }
            inWord = !piece.group().isBlank();
        }
        return words;
    }

    static String join(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./:@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
