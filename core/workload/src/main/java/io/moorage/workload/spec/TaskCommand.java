package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command of a task.
 *
 * @param line a shell command or a program; if blank, {@code arguments} are the whole argument list
 * @param shell whether the line goes to {@code /bin/sh -c}, in which case {@code arguments} are ignored
 */
@Experimental
public record TaskCommand(String line, boolean shell, List<String> arguments) {
    public TaskCommand {
        arguments = List.copyOf(arguments);
    }

    public static TaskCommand ofShell(String line) {
        return new TaskCommand(line, true, List.of());
    }

    /** Returns this command followed by space-separated arguments. */
    public TaskCommand append(String words) {
        if (words.isEmpty()) {
            return this;
        }
        return usesShell()
                ? ofShell(line + " " + words)
                : new TaskCommand(
                        line,
                        false,
                        Stream.concat(arguments.stream(), Pattern.compile(" ").splitAsStream(words))
                                .toList());
    }

    boolean usesShell() {
        return shell && !line.isBlank();
    }

    List<String> argv() {
        return line.isBlank()
                ? arguments
                : Stream.concat(Stream.of(line), arguments.stream()).toList();
    }

    /** Returns the command as one line for a shell, with its arguments quoted. */
    public String asShellLine() {
        return usesShell() ? line : argv().stream().map(TaskCommand::quote).collect(Collectors.joining(" "));
    }

    static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
