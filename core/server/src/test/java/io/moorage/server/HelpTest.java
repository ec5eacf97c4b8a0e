package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Moor;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.help.CommandOverview;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.OptionSpec;

class HelpTest {
    @TempDir
    private Path home;

    @Test
    void shouldListEachCommandOfTheCliAndTheLauncherInOneGroup() throws IOException {
        // given
        var commands = new HashSet<>(Moor.commands(Invocation.ofThisProcess()).keySet());
        commands.add("bench"); // The benchmarks module adds it.
        commands.add("rehearse"); // The replay module adds it.
        String launcher = Files.readString(Path.of("../../moor"));
        Pattern.compile("(?m)^    ([a-z][a-z-]*)[ )]")
                .matcher(launcher.substring(launcher.indexOf("\nmain() {")))
                .results()
                .forEach(label -> commands.add(label.group(1)));

        // then
        assertThat(CommandOverview.commands(true)).containsExactlyInAnyOrderElementsOf(commands);
    }

    @Test
    void shouldPrintOneGroupedTextWithoutTheCheckoutCommands() {
        // when
        var terminal = new Terminal(home, Map.of());
        String help = terminal.run("help", "--all").output();

        // then
        assertThat(help)
                .containsOnlyOnce("Usage:")
                .containsSubsequence("\nWorkloads:\n", "  run ", "\nAgents:\n", "  drain ", "\n\nRun 'moor help")
                .doesNotContain("checkout", "  format ");
        assertThat(help.lines()).allMatch(line -> line.length() <= 80);
        assertThat(terminal.run("help", "batch", "run").output()).contains("--mem");
        assertThat(terminal.run("help", "nonsense").errors()).contains("Unknown command 'nonsense'.");
        assertThat(terminal.run("help", "drain").output())
                .contains("--deadline")
                .doesNotContain("Workloads:");
    }

    @Test
    void shouldFitTheEverydayCommandsOnOneScreen() {
        // when
        var terminal = new Terminal(home, Map.of());
        String help = terminal.run("help").output();

        // then a line remains for the prompt
        assertThat(help.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(help).contains("  run ", "moor help --all").doesNotContain("  drain ");
        assertThat(help.lines().filter(line -> line.startsWith("  ")))
                .isSubsetOf(terminal.run("help", "--all").output().lines().toList());
        assertThat(terminal.run("--help").output()).isEqualTo(help);
        assertThat(terminal.run().output()).isEqualTo(help);
    }

    @Test
    void shouldLetEveryFlagForATimeOrSizeTakeAUnit() {
        // given
        var examples = Map.of("TIME", "90s", "SIZE", "2GiB");
        var options = Moor.commands(Invocation.ofThisProcess()).values().stream()
                .flatMap(command -> command.getCommandSpec().options().stream())
                .toList();

        // then
        assertThat(options).extracting(OptionSpec::paramLabel).doesNotContain("SECONDS", "MB", "MIB");
        assertThat(options)
                .filteredOn(option -> examples.containsKey(option.paramLabel())
                        && !List.of(option.auxiliaryTypes()).contains(String.class))
                .isNotEmpty()
                .allSatisfy(option -> {
                    assertThat(option.converters()).as(option.longestName()).hasSize(1);
                    assertThat(option.converters()[0].convert(examples.get(option.paramLabel())))
                            .isInstanceOf(Number.class);
                });
    }
}
