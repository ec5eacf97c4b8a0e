package io.moorage.cli.help;

import io.moorage.cli.text.TextResource;
import java.util.List;
import java.util.Map;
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
                .map(line -> line.strip().split(" {2,}", 2)[0])
                .toList();
    }

    private static String text(boolean checkout) {
        String text = TextResource.read(FILE);
        return checkout ? text : text.replaceFirst(CHECKOUT_GROUP, "");
    }
}
