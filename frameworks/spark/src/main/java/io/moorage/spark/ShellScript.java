package io.moorage.spark;

import java.util.List;
import java.util.stream.Collectors;

/** The way that text reaches a task's shell script without being evaluated. */
final class ShellScript {
    private ShellScript() {}

    /** Returns a command that runs the script with the arguments in {@code "$@"}. */
    static String withArguments(String script, List<String> arguments) {
        return arguments.stream()
                .map(argument -> "'" + argument.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "set -- ", "\n" + script));
    }
}
