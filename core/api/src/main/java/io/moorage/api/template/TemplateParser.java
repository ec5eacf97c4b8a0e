package io.moorage.api.template;

import io.moorage.api.Internal;
import io.moorage.api.template.FileTemplate.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The parser of one {@link FileTemplate}. */
@Internal
final class TemplateParser {
    private static final Pattern OPENING = Pattern.compile("\\\\\\{\\{|\\{\\{(?!\\{)");
    private static final Pattern VARIABLE = Pattern.compile("([A-Za-z_]\\w*)(?::-(.*))?");
    private static final Pattern SECRET = Pattern.compile("secret\\s+(\\S+)");
    private static final Pattern FIELD = Pattern.compile("\\.(host|port|index)");
    private static final Pattern BLOCK = Pattern.compile("range(\\s.*)?|between|else|end");
    private static final Pattern RANGE = Pattern.compile("range\\s+(/[\\w./-]{1,255})(?:\\s+([\\w.-]{1,64}))?");
    private static final Pattern REST_OF_LINE = Pattern.compile("[ \\t]*+(\\r?\\n|\\z)");

    private record OpenRange(
            int line, String service, Optional<String> port, List<Part> body, Map<String, List<Part>> sections) {}

    private final String text;
    private final List<Part> top = new ArrayList<>();
    private List<Part> parts = top;
    private @Nullable OpenRange range;
    private int at;
    private int line = 1;

    TemplateParser(String text) {
        this.text = text;
    }

    List<Part> parse() {
        var opening = OPENING.matcher(text);
        while (opening.find(at)) {
            int from = at;
            advance(opening.end());
            if (opening.group().startsWith("\\")) {
                addText(text.substring(from, opening.start()) + "{{");
            } else {
                tag(from, opening.start());
            }
        }
        if (range != null) {
            line = range.line();
            throw invalid("{{range}} has no {{end}}");
        }
        addText(text.substring(at));
        return top;
    }

    /** Reads the tag at {@code start}, and the text from {@code from} up to it. */
    private void tag(int from, int start) {
        int end = text.indexOf("}}", at);
        if (end < 0 || text.substring(at, end).contains("\n")) {
            throw unknown("'{{' is not closed on its line");
        }
        var tag = text.substring(at, end).strip();
        at = end + 2;
        if (!BLOCK.matcher(tag).matches()) {
            addText(text.substring(from, start));
            parts.add(value(tag));
            return;
        }
        // A block tag that is alone on its line leaves no blank line.
        int indent = start;
        while (indent > from && (text.charAt(indent - 1) == ' ' || text.charAt(indent - 1) == '\t')) {
            indent--;
        }
        var rest = REST_OF_LINE.matcher(text).region(at, text.length());
        boolean alone = (indent == 0 || text.charAt(indent - 1) == '\n') && rest.lookingAt();
        addText(text.substring(from, alone ? indent : start));
        block(tag);
        advance(alone ? rest.end() : at);
    }

    private void advance(int to) {
        for (; at < to; at++) {
            line += text.charAt(at) == '\n' ? 1 : 0;
        }
    }

    private void addText(String value) {
        if (!value.isEmpty()) {
            parts.add(new FileTemplate.Text(value));
        }
    }

    private void block(String tag) {
        var open = range;
        if (tag.startsWith("range")) {
            openRange(tag);
        } else if (open == null) {
            throw unknown("{{%s}} is not inside a {{range}}".formatted(tag));
        } else if (tag.equals("end")) {
            top.add(new FileTemplate.Range(
                    open.line(),
                    open.service(),
                    open.port(),
                    open.body(),
                    open.sections().getOrDefault("between", List.of()),
                    open.sections().getOrDefault("else", List.of())));
            parts = top;
            range = null;
        } else {
            parts = new ArrayList<>();
            if (open.sections().put(tag, parts) != null) {
                throw invalid("a {{range}} can have only one {{%s}}".formatted(tag));
            }
        }
    }

    private void openRange(String tag) {
        var words = RANGE.matcher(tag);
        if (!words.matches() || (words.group(1) + "/").matches(".*/\\.{0,2}/.*")) {
            throw unknown(
                    "'{{%.60s}}' must name a service by its full ID, as in {{range /shop/web http}}".formatted(tag));
        }
        if (range != null) {
            throw invalid("a {{range}} cannot be inside the one of line %d".formatted(range.line()));
        }
        parts = new ArrayList<>();
        range = new OpenRange(line, words.group(1), Optional.ofNullable(words.group(2)), parts, new HashMap<>());
    }

    private Part value(String tag) {
        var secret = SECRET.matcher(tag);
        if (secret.matches()) {
            return new FileTemplate.Secret(line, secret.group(1));
        }
        if (FIELD.matcher(tag).matches()) {
            if (range == null || !range.sections().isEmpty()) {
                throw unknown("{{%s}} must be in a {{range}}, before its {{between}} and {{else}}".formatted(tag));
            }
            return FileTemplate.Field.valueOf(tag.substring(1).toUpperCase(Locale.ROOT));
        }
        var variable = VARIABLE.matcher(tag);
        if (!variable.matches()) {
            throw unknown("'{{%.60s}}' is not {{NAME}}, {{NAME:-DEFAULT}}, {{secret ALIAS}}, %s"
                    .formatted(tag, range == null ? "or {{range SERVICE}}" : "{{.host}}, {{.port}} or {{.index}}"));
        }
        return new FileTemplate.Variable(line, variable.group(1), Optional.ofNullable(variable.group(2)));
    }

    /** The error for text that may not be meant as a template. */
    private IllegalArgumentException unknown(String cause) {
        return invalid(cause + ". For the text itself, write \\{{ or set \"template\": false");
    }

    private IllegalArgumentException invalid(String cause) {
        return new IllegalArgumentException("Line %d of the template: %s.".formatted(line, cause));
    }
}
