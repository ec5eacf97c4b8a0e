package io.moorage.cli.workdir;

import io.moorage.cli.client.FailedException;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.input.BOMInputStream;

/**
 * The rules of one ignore file. A damaged rule would upload what it is meant to exclude, so rules must be UTF-8. The Python
 * client's {@code _ignore_file.py} must decide alike.
 *
 * @param readableByGit false for lines that end in a carriage return alone
 */
record IgnoreFile(Path file, List<IgnoreRule> rules, List<Flaw> flaws, boolean readableByGit) {
    static final int BYTES_MAX = 8 << 20;
    static final int LINES_MAX = 200_000;

    /**
     * A line that does not work as it appears to. Repositories have many harmless ones, so it stops an upload only if
     * that would contain a match.
     *
     * @param intended the rule that the line appears to be
     */
    record Flaw(IgnoreRule intended, Path file, String cause) {
        FailedException uploading(String path) {
            return invalid(file, "%s, so '%s' would be uploaded".formatted(cause, path));
        }
    }

    /** Reads a file, which need not exist. The {@code base} is that of its rules. */
    static IgnoreFile read(Path file, String base) throws IOException {
        if (!Files.isRegularFile(file)) {
            return new IgnoreFile(file, List.of(), List.of(), true);
        }
        if (Files.size(file) > BYTES_MAX) {
            throw tooLarge(file);
        }
        var text = text(file);
        var lines = text.lines().limit(LINES_MAX + 1).toList();
        if (lines.size() > LINES_MAX) {
            throw tooLarge(file);
        }
        return new IgnoreFile(
                file, IgnoreRule.parse(base, text), flaws(file, base, lines), lines.size() < 2 || text.contains("\n"));
    }

    /** Returns the text of an ignore file of git, Docker or Moorage. Only its comments may be in another encoding than UTF-8. */
    static String text(Path file) throws IOException {
        try (var in = BOMInputStream.builder().setPath(file).get()) {
            var text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            var lines = text.lines().iterator();
            for (int number = 1; lines.hasNext(); number++) {
                var line = lines.next();
                if (line.contains("\0") || (line.contains("\uFFFD") && !line.startsWith("#"))) {
                    throw invalid(file, "Line %d: the text is not valid UTF-8".formatted(number));
                }
            }
            return text;
        }
    }

    /** Returns the flaws of a file whose rules git applies in our place. */
    List<Flaw> flawsForGit() {
        return readableByGit
                ? flaws
                : rules.stream()
                        .filter(rule -> !rule.negated())
                        .map(rule -> new Flaw(rule, file, "Git cannot read its line endings"))
                        .toList();
    }

    private static List<Flaw> flaws(Path file, String base, List<String> lines) {
        var flaws = new ArrayList<Flaw>();
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            var visible = UserText.stripTrailing(line.replace("\uFEFF", ""));
            if (!line.equals(visible + " ".repeat(line.length() - visible.length()))) {
                var cause = "Line %d: a tab or another invisible character is part of the pattern".formatted(i + 1);
                IgnoreRule.parse(base, visible).stream()
                        .filter(rule -> !rule.negated())
                        .forEach(rule -> flaws.add(new Flaw(rule, file, cause)));
            }
        }
        return flaws;
    }

    private static FailedException tooLarge(Path file) {
        return FailedException.usage(
                "Cannot use the ignore file '%s'.".formatted(file),
                "It exceeds the limit of %d MiB or %d lines.".formatted(BYTES_MAX >> 20, LINES_MAX),
                "Replace lists of files with patterns.");
    }

    private static FailedException invalid(Path file, String cause) {
        return FailedException.usage(
                "Cannot use the ignore file '%s'.".formatted(file),
                cause + ".",
                "Type the rule again, and save the file as UTF-8.");
    }
}
