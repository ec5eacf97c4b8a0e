package io.moorage.agent.runtime.isolation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lets the shell of a shell command join the cgroups itself, which saves the exec of an {@link EntryScript}. The script
 * is passed in a variable to keep process listings readable, and runs on the command's first line to keep its line
 * numbers.
 */
public final class ShellEntry {
    /** Holds the script, which unsets it before the command runs. */
    public static final String VARIABLE = "MOORAGE_JOIN_CGROUPS";

    private static final Pattern CGROUP_NAME = Pattern.compile("(/[^/]+)/[^/']+' &&");

    private ShellEntry() {}

    /** Returns the script that replaces an exec prefix, if that prefix only joins cgroups. */
    public static Optional<String> replacing(List<String> prefix) {
        return EntryScript.files(prefix).map(files -> {
            var script = new StringBuilder();
            files.forEach(file -> script.append("echo 0 >'")
                    .append(file.replace("'", "'\\''"))
                    .append("' && "));
            return script + "unset " + VARIABLE
                    + " || { echo 'Cannot start the process: failed to join its cgroups.' >&2; exit 126; }";
        });
    }

    /** Returns the arguments of a shell that runs the script and then the command. */
    public static List<String> argv(String command) {
        return List.of("/bin/sh", "-c", "eval \"$" + VARIABLE + "\"; " + command);
    }

    /** Returns whether the script has finished in a process with the given lines in {@code /proc/PID/cgroup}. */
    public static boolean finished(String script, List<String> cgroups) {
        var names = CGROUP_NAME
                .matcher(script)
                .results()
                .map(match -> match.group(1))
                .toList();
        return cgroups.stream()
                        .filter(line -> names.stream().anyMatch(line::contains))
                        .count()
                >= names.size();
    }
}
