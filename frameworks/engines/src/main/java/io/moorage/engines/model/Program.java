package io.moorage.engines.model;

import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a component's supervisor runs.
 *
 * @param version the version to install unless {@code home} is set, or empty
 * @param java the supported Java versions, or none if the engine needs no Java
 * @param hooks shell scripts by name
 * @param files the text of files by path
 * @param config the properties of configuration files by path
 * @param stopHint what a slow stop hook waits for, or empty
 */
public record Program(
        String version,
        String home,
        List<Integer> java,
        String javaHome,
        List<Requirement> requires,
        SortedMap<String, String> hooks,
        SortedMap<String, String> files,
        SortedMap<String, SortedMap<String, String>> config,
        int readySeconds,
        int stopSeconds,
        String stopHint) {

    /** A shell command that must succeed before the engine starts, and the error message if it does not. */
    public record Requirement(String check, String message) {}

    /** Returns whether a hook or a file contains the variable's name as a whole word. */
    boolean mentions(String variable) {
        return contains(variable, "\\b");
    }

    /** Returns whether a hook or a file contains a word that starts with the text. */
    boolean mentionsPrefix(String prefix) {
        return contains(prefix, "");
    }

    private boolean contains(String variable, String end) {
        var word = Pattern.compile("\\b" + Pattern.quote(variable) + end);
        var texts = Stream.concat(Stream.of(hooks, files), config.values().stream())
                .flatMap(byName -> byName.values().stream());
        return Stream.concat(texts, requires.stream().map(Requirement::check))
                .anyMatch(text -> text.contains(variable) && word.matcher(text).find());
    }
}
