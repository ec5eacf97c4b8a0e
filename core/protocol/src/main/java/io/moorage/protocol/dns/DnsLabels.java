package io.moorage.protocol.dns;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts text to DNS labels as Mesos-DNS does. */
public final class DnsLabels {
    private static final int LENGTH_MAX = 63;
    private static final Pattern INVALID = Pattern.compile("[^a-z0-9-]");
    private static final Pattern OUTER_DASHES = Pattern.compile("^-+|-+$");

    private DnsLabels() {}

    /** Converts any text to a label of RFC 1123, which may be empty. */
    public static String label(String text) {
        var valid = INVALID.matcher(
                        text.toLowerCase(Locale.ROOT).replace('.', '-').replace('_', '-'))
                .replaceAll("");
        return cut(valid, LENGTH_MAX);
    }

    /** Converts each part between dots to a label. */
    public static String labels(String text) {
        return Stream.of(text.split("\\.", -1))
                .map(DnsLabels::label)
                .filter(label -> !label.isEmpty())
                .collect(Collectors.joining("."));
    }

    /** Returns the names of a task: with dashes, and with dots if that differs. */
    public static List<String> names(String taskName) {
        return Stream.of(label(taskName), labels(taskName)).distinct().toList();
    }

    /** Puts the underscore of an SRV name before valid labels, and shortens the first if it would not fit. */
    public static String underscored(String name) {
        int end = name.contains(".") ? name.indexOf('.') : name.length();
        return "_" + (end < LENGTH_MAX ? name : cut(name, LENGTH_MAX - 1) + name.substring(end));
    }

    private static String cut(String label, int length) {
        return OUTER_DASHES
                .matcher(label.substring(0, Math.min(length, label.length())))
                .replaceAll("");
    }
}
