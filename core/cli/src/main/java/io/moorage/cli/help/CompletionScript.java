package io.moorage.cli.help;

import io.moorage.cli.text.TextResource;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Generates the completion script for bash and zsh. Picocli completes file names only for arguments of a file type, so
 * the script is generated from a copy of the commands in which every FILE and DIR argument has that type.
 */
public final class CompletionScript {
    /** These lines of picocli's script would change how zsh treats the user's own aliases. */
    private static final Set<String> OMITTED_LINES = Set.of("setopt COMPLETE_ALIASES", "alias compopt=complete");

    private CompletionScript() {}

    /** Returns the script. A listed command that {@code commands} lacks belongs to the launcher. */
    public static String generate(Map<String, CommandLine> commands, boolean checkout) {
        var moor = CommandSpec.create().name("moor");
        for (String name : CommandOverview.commands(checkout)) {
            var command = commands.get(name);
            if (command == null) {
                moor.addSubcommand(name, launcherCommand(name));
            } else if (name.equals("help")) {
                // Picocli completes the names of commands only after its own help command.
                var help = new CommandLine(new CommandLine.HelpCommand());
                help.getCommandSpec().addOption(OptionSpec.builder("--all").build());
                moor.addSubcommand(name, help);
            } else if (name.contains(" ")) {
                var words = name.split(" ", 2);
                moor.subcommands()
                        .getOrDefault(words[0], command)
                        .addSubcommand(words[1], copy(command.getCommandSpec()));
            } else {
                var spec = command.getCommandSpec();
                boolean hasSubcommand = commands.keySet().stream().anyMatch(other -> other.startsWith(name + " "));
                moor.addSubcommand(name, hasSubcommand ? actionsAsSubcommands(spec) : copy(spec));
            }
        }
        String script = AutoComplete.bash("moor", new CommandLine(moor))
                .lines()
                .filter(line -> !OMITTED_LINES.contains(line.strip()))
                .collect(Collectors.joining("\n", "", "\n"));
        return script + TextResource.read("help/dispatch.bash");
    }

    /** Returns a script that zsh can source, or autoload as {@code _moor}. The bash script loads bashcompinit there. */
    public static String forZsh(String bash) {
        return "#compdef moor\n" + bash + TextResource.read("help/autoload.zsh");
    }

    private static CommandSpec launcherCommand(String name) {
        var spec = CommandSpec.create();
        var flags = name.equals("test")
                ? List.of("--help", "--ci", "--full", "--gate", "--no-setup", "--rerun-failed", "--seeds", "--status")
                : List.of("--help");
        flags.forEach(flag -> spec.addOption(OptionSpec.builder(flag).build()));
        if (name.equals("classpath")) {
            spec.addPositional(PositionalParamSpec.builder()
                    .index("0")
                    .completionCandidates(List.of("mesos", "spark"))
                    .build());
        }
        return spec;
    }

    /** Picocli suggests a subcommand at every position, so {@code batch run} needs siblings of the same sort. */
    private static CommandSpec actionsAsSubcommands(CommandSpec original) {
        var spec = copyOptions(original);
        for (String action : original.positionalParameters().getFirst().completionCandidates()) {
            spec.addSubcommand(action, copyOptions(original));
        }
        return spec;
    }

    private static CommandSpec copy(CommandSpec original) {
        var spec = copyOptions(original);
        for (var parameter : original.positionalParameters()) {
            spec.addPositional(PositionalParamSpec.builder()
                    .index(parameter.index())
                    .paramLabel(parameter.paramLabel().replaceAll("\\W", "_"))
                    .type(type(parameter))
                    .completionCandidates(parameter.completionCandidates())
                    .build());
        }
        original.subcommands().forEach((name, command) -> spec.addSubcommand(name, copy(command.getCommandSpec())));
        return spec;
    }

    private static CommandSpec copyOptions(CommandSpec original) {
        var spec = CommandSpec.create();
        for (var option : original.options()) {
            spec.addOption(OptionSpec.builder(option.names())
                    .paramLabel(option.longestName().replaceAll("\\W", "_"))
                    .hidden(option.hidden())
                    .type(type(option))
                    .completionCandidates(option.completionCandidates())
                    .build());
        }
        return spec;
    }

    private static Class<?> type(ArgSpec argument) {
        if (argument.typeInfo().isBoolean()) {
            return boolean.class;
        }
        return argument.paramLabel().matches(".*\\b(FILE|DIR)\\b.*") ? File.class : String.class;
    }
}
