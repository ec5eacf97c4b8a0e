package io.moorage.master.providers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes secrets and join tokens from a provider's text before plugins and operators see it. Not thread-safe. */
final class MessageFilter {
    static final int CHARS_MAX = 1_000;
    private static final String HIDDEN = "[hidden]";
    private static final Pattern TOKEN = Pattern.compile("moor-join-\\d+\\.[\\w.-]*");

    private final List<String> secrets = new ArrayList<>();

    /** Hides each line on its own, because a provider may quote only some, and also as it would appear in JSON. */
    void hide(String secret) {
        secret.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(line -> {
            secrets.add(line);
            secrets.add(line.replace("\\", "\\\\").replace("\"", "\\\""));
        });
        secrets.sort(Comparator.comparingInt(String::length).reversed());
    }

    /** Returns one line of limited length. */
    String apply(String text) {
        var clean = TOKEN.matcher(text).replaceAll(HIDDEN);
        if (!secrets.isEmpty()) {
            clean = clean.replaceAll(secrets.stream().map(Pattern::quote).collect(Collectors.joining("|")), HIDDEN);
        }
        clean = clean.replaceAll("\\p{Cc}+", " ").strip();
        return clean.length() <= CHARS_MAX ? clean : clean.substring(0, CHARS_MAX - 3) + "...";
    }
}
