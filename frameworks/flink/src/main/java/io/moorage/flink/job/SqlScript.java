package io.moorage.flink.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a file of SQL into statements, as Flink's SQL client accepts it. */
final class SqlScript {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{env[.](\\w+)}");
    private static final Pattern SET_START =
            Pattern.compile("(?is)^(EXECUTE\\s+STATEMENT\\s+SET\\s+BEGIN|BEGIN\\s+STATEMENT\\s+SET|END$)\\s*");
    private static final Pattern SETTING = Pattern.compile("(?is)SET\\s+'([^']+)'\\s*=\\s*'(.*)'");

    private SqlScript() {}

    /** A statement without comments, and the line on which it starts. */
    record Statement(int line, String text) {
        boolean isInsert() {
            return text.matches("(?is)(EXECUTE\\s+)?INSERT\\b.*");
        }

        /** Returns whether it would start a job of its own. */
        boolean isQuery() {
            return text.matches("(?is)(\\(|(SELECT|WITH|VALUES|TABLE|EXECUTE|UPDATE|DELETE)\\b).*")
                    || text.matches(
                            "(?is)(CREATE\\s+(OR\\s+REPLACE\\s+)?|REPLACE\\s+)TABLE\\b.*\\bAS[\\s(]+SELECT\\b.*");
        }

        Optional<Map.Entry<String, String>> setting() {
            return Optional.of(SETTING.matcher(text))
                    .filter(Matcher::matches)
                    .map(match -> Map.entry(match.group(1), match.group(2).replace("''", "'")));
        }
    }

    /** Returns the statements. Those of a statement set stand alone, and <code>${env.NAME}</code> is replaced for use in quotes. */
    static List<Statement> parse(String script, Map<String, String> variables) {
        var statements = new ArrayList<Statement>();
        var text = new StringBuilder();
        int line = 1;
        int firstLine = 1;
        for (int at = script.startsWith("\uFEFF") ? 1 : 0; at < script.length(); ) {
            var token = script.substring(at, endOfToken(script, at, line));
            firstLine = text.isEmpty() ? line : firstLine;
            if (token.equals(";")) {
                add(statements, firstLine, text, variables);
            } else {
                boolean comment = token.startsWith("--") || (token.startsWith("/*") && !token.startsWith("/*+"));
                if (!text.isEmpty() || !(comment || token.isBlank())) {
                    text.append(comment ? " " : token);
                }
            }
            line += (int) token.chars().filter(c -> c == '\n').count();
            at += token.length();
        }
        add(statements, firstLine, text, variables);
        return statements;
    }

    /** A token is a comment, a quoted text or one character. Two quotes in a row end one token and start the next. */
    private static int endOfToken(String script, int at, int line) {
        if (script.startsWith("--", at)) {
            int end = script.indexOf('\n', at);
            return end < 0 ? script.length() : end;
        }
        boolean block = script.startsWith("/*", at);
        if (!block && "'`\"".indexOf(script.charAt(at)) < 0) {
            return at + 1;
        }
        var closing = block ? "*/" : script.substring(at, at + 1);
        int end = script.indexOf(closing, at + closing.length());
        if (end < 0) {
            throw new IllegalArgumentException("Line %d: the closing %s is missing.".formatted(line, closing));
        }
        return end + closing.length();
    }

    private static void add(
            List<Statement> statements, int line, StringBuilder collected, Map<String, String> variables) {
        var text = SET_START.matcher(collected.toString().strip()).replaceFirst("");
        collected.setLength(0);
        if (text.contains("\uFFFD") || text.contains("\0")) {
            throw new IllegalArgumentException(
                    "Line %d: the statement is not valid UTF-8. Save the file as UTF-8.".formatted(line));
        }
        if (!text.isEmpty()) {
            statements.add(new Statement(line, VARIABLE.matcher(text).replaceAll(match -> {
                var value = variables.get(match.group(1));
                if (value == null) {
                    throw new IllegalArgumentException(
                            "Line %d: the variable %s is not set. Add it to 'env'.".formatted(line, match.group(1)));
                }
                return Matcher.quoteReplacement(value.replace("'", "''"));
            })));
        }
    }
}
