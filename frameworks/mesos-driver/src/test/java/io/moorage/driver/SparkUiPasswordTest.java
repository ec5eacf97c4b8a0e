package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SparkUiPasswordTest {
    @Test
    void shouldAcceptThePasswordWithAnyUserName() {
        assertThat(SparkUiPassword.accepts("a:ü", basic("ann:a:ü"))).isTrue();
        assertThat(SparkUiPassword.accepts("open", basic(":open").replace("Basic", "basic ")))
                .isTrue();
    }

    @Test
    void shouldRejectEverythingElse() {
        var headers = new String[] {
            null,
            "",
            "Basic",
            "Basic ",
            "Basic !",
            "Bearer open",
            basic("open"),
            basic("open:"),
            basic("a:ope"),
            basic("a:open1")
        };

        assertThat(headers).noneMatch(header -> SparkUiPassword.accepts("open", header));
        assertThat(SparkUiPassword.accepts("", basic("ann:"))).isFalse();
    }

    @Test
    void shouldRejectRandomHeadersWithoutThrowing() {
        var random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            var bytes = new byte[random.nextInt(12)];
            random.nextBytes(bytes);
            var text = new String(bytes, UTF_8);

            assertThat(SparkUiPassword.accepts("open", "Basic " + text)).isFalse();
            assertThat(SparkUiPassword.accepts("open", basic(text))).isFalse();
        }
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }
}
