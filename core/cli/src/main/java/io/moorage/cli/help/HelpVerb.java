package io.moorage.cli.help;

import io.moorage.cli.client.FailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the everyday commands, all commands, or the usage of one. */
@Command(name = "help", description = "List the everyday commands, or show the flags of a command.")
public final class HelpVerb implements Runnable {
    private final Function<String, FailedException> unknownCommand;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "COMMAND", description = "the command to describe, such as 'ps' or 'batch run'")
    private List<String> words = new ArrayList<>();

    @Option(names = "--all", description = "list all commands")
    private boolean all;

    @SuppressWarnings("UnusedVariable") // Picocli reads it.
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "show this help")
    private boolean help;

    public HelpVerb(Function<String, FailedException> unknownCommand) {
        this.unknownCommand = unknownCommand;
    }

    @Override
    public void run() {
        var moor = Optional.ofNullable(spec).orElseThrow().parent().commandLine();
        if (!words.isEmpty()) {
            command(moor).usage(moor.getOut());
        } else if (all) {
            moor.getOut().print(CommandOverview.all());
            moor.getOut().flush();
        } else {
            moor.usage(moor.getOut());
        }
    }

    /** A second word is often an action, which the usage of the first one describes. */
    private CommandLine command(CommandLine moor) {
        var commands = moor.getSubcommands();
        return Optional.ofNullable(commands.get(String.join(" ", words)))
                .or(() -> Optional.ofNullable(commands.get(words.getFirst())))
                .orElseThrow(() -> unknownCommand.apply(words.getFirst()));
    }
}
