package io.moorage.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsVerbTest {
    private static final String CHANGE = "POST /moorage/v1/settings";

    @TempDir
    private Path home;

    @Test
    void shouldSendValuesAndTheContentOfFiles() throws IOException {
        var url = Files.writeString(home.resolve("url"), "https://example.org/?k=4711\n");
        try (var master = new FakeMaster()) {
            master.answerNow(CHANGE, 200, "{\"changed\": [\"alert-webhook\"]}");
            var terminal = Terminal.at(master, home);

            terminal.succeed("settings", "set", "backup-keep=5", "alert-webhook=file://" + url);
            terminal.succeed("settings", "unset", "roles");

            assertThat(String.join("", master.bodies()))
                    .contains("\"backup-keep\":\"5\"", "\"https://example.org/?k=4711\"", "\"unset\":[\"roles\"]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "unset", "show roles", "set roles", "set https://example.org/4711=x"})
    void shouldRejectInvalidArgumentsWithoutRepeatingThem(String arguments) throws IOException {
        try (var master = new FakeMaster()) {
            var result = Terminal.at(master, home).run(("settings " + arguments).split(" ", -1));

            assertThat(result.exitCode()).isEqualTo(2);
            assertThat(result.errors()).doesNotContain("4711");
            assertThat(master.requests()).isEmpty();
        }
    }
}
