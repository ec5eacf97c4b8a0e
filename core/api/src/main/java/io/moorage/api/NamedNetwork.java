package io.moorage.api;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A network that a task joins: Docker's network of that name, or one that an isolator provides to process tasks.
 *
 * @param labels passed to the isolator unchanged
 */
@Experimental
public record NamedNetwork(String name, SortedMap<String, String> labels) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,127}");

    public NamedNetwork {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "Invalid network name '%s': use up to 128 letters, digits, '_', '.' and '-', starting with a letter or digit."
                            .formatted(name));
        }
        labels = SortedArrayMap.copyOf(labels);
    }

    public static NamedNetwork of(String name) {
        return new NamedNetwork(name, new TreeMap<>());
    }
}
