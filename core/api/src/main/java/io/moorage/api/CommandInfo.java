package io.moorage.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The command that a task or check runs.
 *
 * @param shell true to pass {@code value} to {@code /bin/sh -c}; false to execute {@code value} with {@code arguments}
 *     as its argv
 * @param value a shell command, a program, or empty to use the image's entry point
 * @param environment the complete environment, except for the variables that the agent adds to every task
 * @param uris the files to fetch into the sandbox before the command starts; ignored for checks
 * @param user the host user to run as, or empty for the agent's user
 */
@Stable
public record CommandInfo(
        boolean shell,
        String value,
        List<String> arguments,
        SortedMap<String, String> environment,
        List<FetchUri> uris,
        Optional<String> user) {
    public CommandInfo {
        // What was written before commands said these leaves them out, and a codec then gives null.
        uris = uris == null ? List.of() : List.copyOf(uris);
        user = user == null ? Optional.empty() : user;
        arguments = List.copyOf(arguments);
        environment = SortedArrayMap.copyOf(environment);
    }

    /** Creates a command that fetches no files and runs as the agent's user. */
    public CommandInfo(boolean shell, String value, List<String> arguments, SortedMap<String, String> environment) {
        this(shell, value, arguments, environment, List.of(), Optional.empty());
    }

    /** Returns a copy that fetches the given URIs instead. */
    public CommandInfo fetching(List<FetchUri> others) {
        return new CommandInfo(shell, value, arguments, environment, others, user);
    }

    /** Returns a copy that runs as the given user. */
    public CommandInfo as(Optional<String> otherUser) {
        return new CommandInfo(shell, value, arguments, environment, uris, otherUser);
    }

    public static CommandInfo shell(String line, Map<String, String> environment) {
        return new CommandInfo(true, line, List.of(), new TreeMap<>(environment));
    }
}
