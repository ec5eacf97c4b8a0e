package io.moorage.launcher.manual;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A generated Markdown page. */
final class Page {
    private static final Pattern CODE_OR_MARKUP = Pattern.compile("(`[^`]*`)|[\\\\*<\\[~$]|\\b_");

    private final StringBuilder text = new StringBuilder();

    Page(String title, String source) {
        text.append(
                "<!-- Generated from %s. Do not edit; see docs/contributing/development.md. -->\n".formatted(source));
        add("# " + title);
    }

    /** Escapes what Markdown would read as markup, except in code spans. */
    static String escape(String plain) {
        return CODE_OR_MARKUP
                .matcher(plain)
                .replaceAll(match -> Matcher.quoteReplacement((match.group(1) == null ? "\\" : "") + match.group()));
    }

    void add(String markdown) {
        if (!markdown.isBlank()) {
            text.append('\n').append(markdown.strip()).append('\n');
        }
    }

    void code(String plain) {
        if (!plain.isBlank()) {
            add("```text\n" + plain.strip() + "\n```");
        }
    }

    void table(List<String> header, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            add(row(header) + "|---".repeat(header.size()) + "|\n"
                    + rows.stream().map(Page::row).collect(Collectors.joining()));
        }
    }

    private static String row(List<String> cells) {
        return cells.stream()
                .map(cell ->
                        escape(cell).replace("|", "\\|").replaceAll("\\s+", " ").strip())
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    String text() {
        return text.toString();
    }
}
