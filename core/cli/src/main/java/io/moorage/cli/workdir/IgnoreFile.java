package io.moorage.cli.workdir;

import io.moorage.cli.client.FailedException;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The rules of one ignore file. A damaged rule would upload what it is meant to exclude, so reading fails if encodings
 * are mixed. The Python client's {@code _ignore_file.py} must decide alike.
 *
 * @param readableByGit false for UTF-16, which PowerShell writes, and for lines that end in a carriage return alone
 */
record IgnoreFile(Path file, List<IgnoreRule> rules, List<Flaw> flaws, boolean readableByGit) {
    static final int BYTES_MAX = 8 << 20;
    static final int LINES_MAX = 200_000;

    /** UTF-16 characters without a zero byte. Each two bytes of appended UTF-8 become one of them. */
    private static final Pattern WIDE = Pattern.compile("[^\\x00-\\xFF]{2,}");

    private static final Pattern PLAIN_TEXT = Pattern.compile("[^\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFD]+");
    private static final Pattern LINE_END = Pattern.compile("[^\\n]{2}\\n\\z");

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
        var bytes = Files.readAllBytes(file);
        var charset = UserText.charset(bytes);
        boolean utf8 = charset.equals(StandardCharsets.UTF_8);
        var text = new String(bytes, charset).replaceFirst("^\uFEFF", "");
        int foreign = utf8 ? text.indexOf('\0') : foreignText(text, charset);
        if (foreign >= 0) {
            throw invalid(
                    file,
                    "Line %d: the encoding changes here, as when '>>' appends to a file in Windows PowerShell"
                            .formatted(text.substring(0, foreign + 1).lines().count()));
        }
        var lines = text.lines().limit(LINES_MAX + 1).toList();
        if (lines.size() > LINES_MAX) {
            throw tooLarge(file);
        }
        return new IgnoreFile(
                file,
                IgnoreRule.parse(base, text),
                flaws(file, base, lines),
                utf8 && (lines.size() < 2 || text.contains("\n")));
    }

    /** Returns the flaws of a file whose rules git applies in our place. */
    List<Flaw> flawsForGit() {
        return readableByGit
                ? flaws
                : rules.stream()
                        .filter(rule -> !rule.negated())
                        .map(rule -> new Flaw(rule, file, "Git cannot read its encoding or line endings"))
                        .toList();
    }

    /** Returns where text that is not in the file's UTF-16 or UTF-32 starts, or -1. */
    private static int foreignText(String text, Charset charset) {
        for (var run = WIDE.matcher(text); run.find(); ) {
            var asUtf8 = new String(run.group().getBytes(charset), StandardCharsets.UTF_8);
            boolean lastLine = run.end() == text.length() && text.startsWith("\n", run.start() - 1);
            if (PLAIN_TEXT.matcher(asUtf8).matches()
                    && (lastLine || LINE_END.matcher(asUtf8).find())) {
                return run.start();
            }
        }
        return text.replace('\uFFFD', '\0').indexOf('\0');
    }

    private static List<Flaw> flaws(Path file, String base, List<String> lines) {
        var flaws = new ArrayList<Flaw>();
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            var visible = UserText.stripTrailing(line.replace("\uFEFF", ""));
            boolean undecodable = line.contains("\uFFFD");
            if (undecodable || !line.equals(visible + " ".repeat(line.length() - visible.length()))) {
                var cause = "Line %d: %s"
                        .formatted(
                                i + 1,
                                undecodable
                                        ? "the text is not valid UTF-8"
                                        : "a tab or another invisible character is part of the pattern");
                IgnoreRule.parse(base, visible.replaceAll("\uFFFD+", "?*")).stream()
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
