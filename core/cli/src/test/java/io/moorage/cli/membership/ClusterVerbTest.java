package io.moorage.cli.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.trust.Authority;
import io.moorage.trust.AuthorityFormat;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What needs no master; joining is in the end-to-end tests. */
class ClusterVerbTest {
    @TempDir
    private Path home;

    private Terminal terminal;

    @BeforeEach
    void open() {
        terminal = new Terminal(home, Map.of());
    }

    @Test
    void shouldMakeASecretOnceAndTrustItsAuthority() throws IOException {
        // when
        var made = terminal.run("cluster", "init");
        var again = terminal.run("cluster", "init");

        // then
        var secret = home.resolve(".moor/cluster.secret");
        var authority = Authority.of(ClusterSecret.read(secret)).certificate();
        assertThat(made.exitCode()).isZero();
        assertThat(made.output())
                .contains(secret.toString(), "export MOOR_MASTER=https://", "moor token create admin --admin")
                .doesNotContain(Files.readString(secret).strip());
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.errors()).contains("already exists");
        assertThat(terminal.run("cluster", "authority").output()).isEqualTo(Certificates.pem(authority));
        try (var known = Files.list(home.resolve(".moor/authorities"))) {
            assertThat(known)
                    .singleElement()
                    .satisfies(file -> assertThat(file).hasContent(Certificates.pem(authority)));
        }
    }

    @Test
    void shouldPrintTokensThatMastersOfTheClusterTake() throws IOException {
        // given
        terminal.run("cluster", "init");
        var secret = ClusterSecret.read(home.resolve(".moor/cluster.secret"));

        // when
        var printed = terminal.run(
                "cluster", "token", "--master", "https://127.0.0.1:1,127.0.0.2:1", "--uses", "3", "--ttl", "30m");

        // then
        var token =
                JoinToken.check(secret, printed.output(), Terminal.NOW).token().orElseThrow();
        assertThat(token.masters()).containsExactly("127.0.0.1:1", "127.0.0.2:1");
        assertThat(printed.errors()).contains("No master has recorded");
        assertThat(token.uses()).isEqualTo(3);
        assertThat(token.expires()).isEqualTo(Terminal.NOW.plus(Duration.ofMinutes(30)));
    }

    @Test
    void shouldRotateALegacyAuthorityOnceAndKeepItsTokensValid() throws IOException {
        // given
        var file = home.resolve(".moor/cluster.secret");
        ClusterSecret.create(file, AuthorityFormat.LEGACY);
        var before = terminal.run("cluster", "authority").output();
        var token = terminal.run("cluster", "token", "--master", "127.0.0.1:1").output();

        // when
        var rotated = terminal.run("cluster", "rotate");

        // then
        assertThat(rotated.output()).contains("Reissued");
        assertThat(terminal.run("cluster", "authority").output())
                .contains("CERTIFICATE")
                .isNotEqualTo(before);
        assertThat(JoinToken.check(ClusterSecret.read(file), token, Terminal.NOW)
                        .token())
                .isPresent();
        assertThat(terminal.run("cluster", "rotate").output()).contains("nothing changed");
    }

    @Test
    void shouldSayWhatIsMissing() {
        // when
        var noSecret = terminal.run("cluster", "token", "--master", "127.0.0.1:1");
        terminal.run("cluster", "init");
        var noMaster = terminal.run("cluster", "token");
        var tooLong = terminal.run("cluster", "token", "--master", "127.0.0.1:1", "--ttl", "8d");

        // then
        assertThat(noSecret.errors()).contains("moor cluster init");
        assertThat(noMaster.errors()).contains("moor cluster token --master HOST:PORT");
        assertThat(tooLong.errors()).contains("at most 7 days");
    }
}
