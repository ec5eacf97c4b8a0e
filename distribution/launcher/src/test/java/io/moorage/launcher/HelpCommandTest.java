package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher's part of {@code help} and {@code completion}. */
class HelpCommandTest {
    private static final String TEXTS = "core/cli/src/main/resources/io/moorage/cli/help/";

    @TempDir
    private Path folder;

    @Test
    void shouldPrintHelpInACheckoutWithoutBuilding() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        for (var name : List.of("everyday.txt", "commands.txt")) {
            moor.write(TEXTS + name, Files.readString(Path.of("../..", TEXTS, name)));
        }

        // when
        String help = moor.run(Map.of(), "help").output();

        // then
        assertThat(help).containsOnlyOnce("Usage:").contains("\nWorkloads:\n", "moor help --all");
        assertThat(moor.run(Map.of(), "help", "--all").output()).contains("\nSource checkout:\n");
        assertThat(moor.run(Map.of()).output()).isEqualTo(help);
        for (String command : List.of("test", "build", "dist", "format", "cache", "publish", "classpath")) {
            assertThat(moor.run(Map.of(), "help", command).output())
                    .contains("moor " + command)
                    .isEqualTo(moor.run(Map.of(), command, "--help").output());
        }
        assertThat(moor.callsOfMaven()).isEmpty();
    }

    @Test
    void shouldRequestCompletionOfCheckoutCommandsOnlyInACheckout() throws Exception {
        // given
        var checkout = MoorFolder.checkout(folder.resolve("checkout"));
        var archive = MoorFolder.archive(folder.resolve("archive"));
        checkout.jdk("98.0.1");
        archive.jdk("98.0.1");

        // then
        assertThat(checkout.run(Map.of(), "completion", "bash").output()).endsWith("completion\n--checkout\nbash\n");
        assertThat(archive.run(Map.of(), "completion", "bash").output()).endsWith("completion\nbash\n");
        assertThat(archive.run(Map.of(), "help").output()).endsWith("moor.jar\nhelp\n");
    }
}
