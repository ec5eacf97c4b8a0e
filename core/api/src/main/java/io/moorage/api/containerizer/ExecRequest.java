package io.moorage.api.containerizer;

import io.moorage.api.Experimental;
import io.moorage.api.TerminalSize;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A command to run in a running container.
 *
 * @param argv the program, which is looked up in the container's PATH, and its arguments
 * @param environment variables that override the container's
 * @param terminal present to run on a terminal instead of pipes
 */
@Experimental
public record ExecRequest(List<String> argv, SortedMap<String, String> environment, Optional<TerminalSize> terminal) {
    public ExecRequest {
        argv = List.copyOf(argv);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
        if (argv.isEmpty() || argv.getFirst().isEmpty()) {
            throw new IllegalArgumentException("The command must not be empty.");
        }
        if (environment.keySet().stream().anyMatch(name -> name.isEmpty() || name.contains("="))) {
            throw new IllegalArgumentException("A variable name must not be empty or contain '='.");
        }
        if (Stream.of(argv, environment.keySet(), environment.values())
                .flatMap(Collection::stream)
                .anyMatch(text -> text.contains("\0"))) {
            throw new IllegalArgumentException("Arguments and variables must not contain NUL characters.");
        }
    }
}
