package io.moorage.api;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parsed text of a {@link ConfigFile}. Rendering inserts values as they are, and never evaluates them.
 *
 * @since 0.3
 */
@Experimental(since = "0.3")
public record FileTemplate(List<Part> parts) {
    public static final int RENDERED_BYTES_MAX = 1 << 20;

    private static final Pattern OPENING = Pattern.compile("\\\\\\{\\{|\\{\\{(?!\\{)");
    private static final Pattern VARIABLE = Pattern.compile("([A-Za-z_]\\w*)(?::-(.*))?");
    private static final Pattern SECRET = Pattern.compile("secret\\s+(\\S+)");

    /** A piece of a template. */
    public sealed interface Part {}

    /** Literal text. */
    public record Text(String value) implements Part {}

    /** An environment variable of the task, with the text to use if it is not set. */
    public record Variable(int line, String name, Optional<String> fallback) implements Part {}

    /** A secret, by its alias in the definition. */
    public record Secret(int line, String alias) implements Part {}

    public FileTemplate {
        parts = List.copyOf(parts);
    }

    /** Parses a template, or throws {@link IllegalArgumentException} with a message that names the line. */
    public static FileTemplate parse(String text) {
        var parts = new ArrayList<Part>();
        var opening = OPENING.matcher(text);
        int at = 0;
        int line = 1;
        while (opening.find(at)) {
            var before = text.substring(at, opening.start());
            line += (int) before.chars().filter(c -> c == '\n').count();
            boolean escaped = opening.group().startsWith("\\");
            parts.add(new Text(escaped ? before + "{{" : before));
            at = opening.end();
            if (!escaped) {
                int end = text.indexOf("}}", at);
                if (end < 0 || text.substring(at, end).contains("\n")) {
                    throw invalid(line, "'{{' is not closed on its line");
                }
                parts.add(expression(text.substring(at, end).strip(), line));
                at = end + 2;
            }
        }
        parts.add(new Text(text.substring(at)));
        return new FileTemplate(parts);
    }

    private static Part expression(String text, int line) {
        var secret = SECRET.matcher(text);
        if (secret.matches()) {
            return new Secret(line, secret.group(1));
        }
        var variable = VARIABLE.matcher(text);
        if (!variable.matches()) {
            throw invalid(
                    line, "'{{%.60s}}' is neither {{NAME}}, {{NAME:-DEFAULT}} nor {{secret ALIAS}}".formatted(text));
        }
        return new Variable(line, variable.group(1), Optional.ofNullable(variable.group(2)));
    }

    private static IllegalArgumentException invalid(int line, String cause) {
        return new IllegalArgumentException(
                "Line %d of the template: %s. For the text itself, write \\{{ or set \"template\": false."
                        .formatted(line, cause));
    }

    public List<Variable> variables() {
        return parts.stream()
                .filter(Variable.class::isInstance)
                .map(Variable.class::cast)
                .toList();
    }

    public List<Secret> secrets() {
        return parts.stream()
                .filter(Secret.class::isInstance)
                .map(Secret.class::cast)
                .toList();
    }

    /** Returns the content, or throws {@link IllegalArgumentException} if a value is missing or the result is too large. */
    public Blob render(Map<String, String> variables, Map<String, Blob> secrets) {
        var out = new ByteArrayOutputStream();
        for (var part : parts) {
            var value = switch (part) {
                case Text text -> Blob.utf8(text.value());
                case Variable variable ->
                    Blob.utf8(Optional.ofNullable(variables.get(variable.name()))
                            .or(variable::fallback)
                            .orElseThrow(() -> missing(variable.line(), "variable", variable.name())));
                case Secret secret ->
                    Optional.ofNullable(secrets.get(secret.alias()))
                            .orElseThrow(() -> missing(secret.line(), "secret", secret.alias()));
            };
            if (out.size() + value.length() > RENDERED_BYTES_MAX) {
                throw new IllegalArgumentException("it would exceed %d bytes".formatted(RENDERED_BYTES_MAX));
            }
            out.writeBytes(value.toBytes());
        }
        return Blob.of(out.toByteArray());
    }

    private static IllegalArgumentException missing(int line, String kind, String name) {
        return new IllegalArgumentException(
                "line %d uses the %s '%.60s', which is not set".formatted(line, kind, name));
    }
}
