package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityFilesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "# admins\r\n// admins\r\n; admins\r\nann #pw\u00A0",
                "ann\t#pw # on call",
                "# admins\n{credentials: [{'principal': 'ann', 'secret': '#pw'},]}"
            })
    void shouldNotTurnCommentsIntoLogins(String text, @TempDir Path directory) throws IOException {
        var credentials = Credentials.read(Files.writeString(directory.resolve("c"), text, StandardCharsets.UTF_16));

        assertThat(credentials.has("ann", "#pw")).isTrue();
        assertThat(credentials).hasToString("Credentials of 1 principals");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\ncredential: []}", "{credentials: [\n{secret: s3cret}]}", "a b\na s3cret"})
    void shouldNameTheLineButNoSecret(String text) {
        assertThatThrownBy(() -> Credentials.parse(text))
                .hasMessageStartingWith("Line 2")
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{run_tasks: [],\nrun_tasks: []}",
                "{}\n{permissive: false}",
                "{run_tasks: [{users: {type: 'NONE'},\nprincipals: {value: ['ann']}}]}"
            })
    void shouldRejectAclsThatWouldLoseRules(String text) {
        assertThatThrownBy(() -> Acls.parse(text)).hasMessageStartingWith("Line 2");
    }
}
