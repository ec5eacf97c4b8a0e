package io.moorage.launcher.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Moor;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.help.CommandOverview;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The page of all commands, in the order of {@code moor help}. */
final class CommandsPage {
    private CommandsPage() {}

    static Page generate() throws IOException, InterruptedException {
        var commands = Moor.commands(
                new Invocation(System.out, System.err, Map.of(), Path.of("/"), () -> Instant.EPOCH, List.of()));
        var names = CommandOverview.commands(true);
        var page = new Page("Commands", "the commands' help texts");
        page.add(
                "`moor help COMMAND` prints the same information. [Command line](../command-line.md) has the conventions.");
        page.add(names.stream()
                .sorted()
                .map(name -> "[%s](#moor-%s)".formatted(name, name.replace(' ', '-')))
                .collect(Collectors.joining(",\n")));
        page.add("## Common flags\n\nEvery command takes `--help`. Its usage line shows whether it takes the others.");
        var ps = commands.get("ps").getCommandSpec();
        addArguments(page, ps, ps.options().stream().filter(CommandsPage::isCommon));
        for (var name : names) {
            if (commands.containsKey(name)) {
                addCommand(page, "##", "moor " + name, commands.get(name).getCommandSpec());
            } else {
                page.add("## moor " + name);
                page.code(launcherUsage(name));
            }
        }
        return page;
    }

    private static void addCommand(Page page, String level, String name, CommandSpec command) {
        var usage = command.usageMessage();
        if (usage.hidden()) {
            return;
        }
        page.add(level + " " + name);
        page.add(Page.escape(lines(usage.description())));
        page.code(synopsis(name, command));
        var flags = command.options().stream().filter(option -> !isCommon(option));
        addArguments(page, command, Stream.concat(command.positionalParameters().stream(), flags));
        page.code(lines(usage.footer()));
        command.subcommands()
                .forEach((word, child) -> addCommand(page, level + "#", name + " " + word, child.getCommandSpec()));
    }

    private static String synopsis(String name, CommandSpec command) {
        var flags = command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp())
                .map(option -> isCommon(option)
                        ? " [%s %s]".formatted(option.shortestName(), option.paramLabel())
                        : " [flags]")
                .distinct()
                .sorted();
        var arguments = command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .map(argument -> " " + label(command, argument));
        var subcommand = command.subcommands().isEmpty()
                ? ""
                : " " + command.usageMessage().synopsisSubcommandLabel();
        return Stream.concat(flags, arguments).collect(Collectors.joining("", name, subcommand));
    }

    private static void addArguments(Page page, CommandSpec command, Stream<? extends ArgSpec> arguments) {
        page.table(
                List.of("Argument", "Meaning"),
                arguments
                        .filter(argument -> !argument.hidden())
                        .map(argument -> List.of(
                                "`" + label(command, argument) + "`"
                                        + (argument.isOption() && argument.required() && argument.group() == null
                                                ? " (required)"
                                                : ""),
                                String.join(" ", argument.description())))
                        .toList());
    }

    private static String label(CommandSpec command, ArgSpec argument) {
        var value = new Help(command, Help.defaultColorScheme(Help.Ansi.OFF))
                .parameterLabelRenderer()
                .renderParameterLabel(argument, Help.Ansi.OFF, List.of())
                .plainString();
        if (argument instanceof OptionSpec option) {
            return Stream.of(option.names())
                    .map(name -> option.negatable()
                            ? command.negatableOptionTransformer().makeSynopsis(name, command)
                            : name)
                    .collect(Collectors.joining(", ", "", value));
        }
        return value;
    }

    private static boolean isCommon(OptionSpec option) {
        return option.usageHelp()
                || (option.userObject() instanceof Field field
                        && field.getDeclaringClass().isAssignableFrom(AskingVerb.class));
    }

    private static String lines(String[] formats) {
        return String.join("\n", formats).replace("%n", "\n").replace("%%", "%");
    }

    /** The launcher prints the usage of its own commands without Java or a build. */
    private static String launcherUsage(String name) throws IOException, InterruptedException {
        var launcher = new ProcessBuilder("../../moor", "help", name)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var usage = new String(launcher.getInputStream().readAllBytes(), UTF_8);
        assertThat(launcher.waitFor())
                .as("The exit code of './moor help %s'", name)
                .isZero();
        return usage;
    }
}
