package io.moorage.cron.model;

import io.moorage.api.FetchUri;
import io.moorage.workload.spec.TaskCommand;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A command that starts with the URL of a program, which is downloaded and run, as in Chronos. */
public final class UrlCommand {
    private static final Pattern FORM = Pattern.compile("(?is)((?:https?|ftp)://\\S+)(.*)");
    private static final String FILE = "chronos-command";

    private UrlCommand() {}

    /** Returns the files to fetch, with the program in place of that of an earlier command. */
    static List<FetchUri> withProgram(String line, List<FetchUri> files) {
        var parts = FORM.matcher(line);
        if (!parts.matches()) {
            return files;
        }
        var program = new FetchUri(parts.group(1), true, false, Optional.of(FILE));
        return Stream.concat(
                        files.stream().filter(file -> !file.outputFile().equals(program.outputFile())),
                        Stream.of(program))
                .toList();
    }

    /** Returns the command to run. Other commands are returned unchanged. */
    public static TaskCommand resolve(TaskCommand command) {
        var parts = FORM.matcher(command.line());
        return parts.matches() ? TaskCommand.ofShell("\"$MESOS_SANDBOX\"/" + FILE + parts.group(2)) : command;
    }
}
