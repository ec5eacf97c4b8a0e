package io.moorage.cli.help;

import io.moorage.cli.client.ClientArchive;
import io.moorage.cli.text.TextResource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * The texts of {@code moor help}: the everyday commands, and all of them. They are plain files so that the launcher can print
 * them in a checkout that has not been built.
 */
public final class CommandOverview {
    private static final String EVERYDAY = "help/everyday.txt";
    private static final String ALL = "help/commands.txt";
    private static final String CHECKOUT_GROUP = "(?m)^Source checkout:\n(  .*\n)+\n";
    private static final String SECTION = "overview";

    private CommandOverview() {}

    /** Replaces the usage text of the top-level command. Subcommands keep theirs. */
    public static void install(CommandLine moor) {
        moor.getCommandSpec()
                .usageMessage()
                .sectionKeys(List.of(SECTION))
                .sectionMap(Map.of(SECTION, help -> text(EVERYDAY, false)));
    }

    /** Returns the listed commands, with or without those that need a source checkout. */
    public static List<String> commands(boolean checkout) {
        return text(ALL, checkout)
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(CommandOverview::command)
                .toList();
    }

    private static String command(String line) {
        return line.strip().split(" {2,}", 2)[0];
    }

    static String all() {
        return text(ALL, false);
    }

    private static String text(String file, boolean checkout) {
        String text = TextResource.read(file)
                .lines()
                .filter(line -> !ClientArchive.lacks(command(line)))
                .collect(Collectors.joining("\n", "", "\n"))
                .replaceAll("(?m)^.*:\n\n", ""); // a heading without commands
        return checkout ? text : text.replaceFirst(CHECKOUT_GROUP, "");
    }
}
