package io.moorage.cli.help;

import io.moorage.cli.client.ClientArchive;
import io.moorage.cli.text.TextResource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * The text of {@code moor help}: all commands, grouped by task. It is a plain file so that the launcher can print it in
 * a checkout that has not been built.
 */
public final class CommandOverview {
    private static final String FILE = "help/commands.txt";
    private static final String CHECKOUT_GROUP = "(?m)^Source checkout:\n(  .*\n)+\n";
    private static final String SECTION = "overview";

    private CommandOverview() {}

    /** Replaces the usage text of the top-level command. Subcommands keep theirs. */
    public static void install(CommandLine moor) {
        moor.getCommandSpec()
                .usageMessage()
                .sectionKeys(List.of(SECTION))
                .sectionMap(Map.of(SECTION, help -> text(false)));
    }

    /** Returns the listed commands, with or without those that need a source checkout. */
    public static List<String> commands(boolean checkout) {
        return text(checkout)
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(CommandOverview::command)
                .toList();
    }

    private static String command(String line) {
        return line.strip().split(" {2,}", 2)[0];
    }

    private static String text(boolean checkout) {
        String text = TextResource.read(FILE)
                .lines()
                .filter(line -> !ClientArchive.lacks(command(line)))
                .collect(Collectors.joining("\n", "", "\n"))
                .replaceAll("(?m)^.*:\n\n", ""); // a heading without commands
        return checkout ? text : text.replaceFirst(CHECKOUT_GROUP, "");
    }
}
