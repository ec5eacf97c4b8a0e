package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinTokenTest {
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    @TempDir
    Path dir;

    @Test
    void shouldTellTheAgentWhomToTrustAndTheMasterWhatItAllows() {
        // given
        var cluster = new TestCluster(dir, "one");
        var token = JoinToken.of(cluster.authority, NOW.plusSeconds(60), 2, List.of("10.0.0.1:5050", "[fd00::1]:5050"));

        // when
        var text = token.text(cluster.secret);

        // then
        assertThat(JoinToken.parse(text + "\n")).isEqualTo(token);
        assertThat(token.fingerprint()).isEqualTo(Certificates.fingerprint(cluster.authority.certificate()));
        assertThat(JoinToken.check(cluster.secret, text, NOW).token()).contains(token);
        assertThat(token.toString()).doesNotContain(text.substring(text.length() - 20));
    }

    @Test
    void shouldCarryAnyAcceptedAgentName() {
        var cluster = new TestCluster(dir, "one");
        var token = JoinToken.of(cluster.authority, NOW.plusSeconds(60), 1, List.of("10.0.0.1:5050"));
        assertThat(token.agent()).isEmpty();
        var random = new Random(1);
        for (int i = 0; i < 50; i++) {
            var name = new StringBuilder("host")
                    .insert(random.nextInt(5), "@.,-|é\n".charAt(random.nextInt(7)))
                    .toString();
            if (name.contains("|") || name.contains("\n")) {
                assertThatThrownBy(() -> token.readmitting(name)).hasMessageContaining("hostname");
            } else {
                var text = token.readmitting(name).text(cluster.secret);
                assertThat(JoinToken.check(cluster.secret, text, NOW)
                                .token()
                                .orElseThrow()
                                .agent())
                        .contains(name);
            }
        }
    }

    @Test
    void shouldRefuseWhatIsLateForeignOrChanged() {
        // given
        var cluster = new TestCluster(dir, "one");
        var token = JoinToken.of(cluster.authority, NOW.plusSeconds(60), 1, List.of("10.0.0.1:5050"));
        var text = token.text(cluster.secret);
        var more = new JoinToken(token.id(), token.expires(), 1_000, token.fingerprint(), token.masters());
        var forged =
                more.text(cluster.secret).substring(0, more.text(cluster.secret).lastIndexOf('.'))
                        + text.substring(text.lastIndexOf('.'));

        // when / then
        assertThat(JoinToken.check(cluster.secret, text, NOW.plus(Duration.ofMinutes(2)))
                        .problem())
                .contains("expired at 2026-12-01T00:01:00Z");
        assertThat(JoinToken.check(new TestCluster(dir, "two").secret, text, NOW)
                        .problem())
                .contains("not issued by this cluster");
        assertThat(JoinToken.check(cluster.secret, forged, NOW).problem()).contains("not issued by this cluster");
        assertThat(JoinToken.check(cluster.secret, text.substring(5), NOW).problem())
                .contains("join token is invalid or incomplete");
        assertThatThrownBy(() -> JoinToken.parse("x")).hasMessageContaining("moor cluster token");
    }
}
