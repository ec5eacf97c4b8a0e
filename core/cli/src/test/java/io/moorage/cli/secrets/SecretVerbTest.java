package io.moorage.cli.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretVerbTest {
    @Test
    void shouldTrimOnlyTheNewlineOfOneLineOfText() {
        Map.of("a \n", "a ", "a\r\n", "a", "a", "a", "a\nb\n", "a\nb\n", "\1\n", "\1\n", "\377\n", "\377\n")
                .forEach((given, stored) -> assertThat(
                                SecretVerb.withoutNewline(given.getBytes(StandardCharsets.ISO_8859_1)))
                        .isEqualTo(stored.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void shouldNotPrintAValueGivenAsAnArgument(@TempDir Path home) {
        var result = new Terminal(home, Map.of()).run("secret", "set", "db", "hunter2");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).contains("standard input").doesNotContain("hunter2");
    }
}
