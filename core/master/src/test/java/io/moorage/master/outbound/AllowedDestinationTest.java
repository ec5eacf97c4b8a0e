package io.moorage.master.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.PluginId;
import java.net.URI;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Matches text only; no request is sent. */
class AllowedDestinationTest {
    private static final PluginId PLUGIN = new PluginId("p");

    @ParameterizedTest
    @CsvSource({
        "https://a.test, https://A.test:443/x, true",
        "https://a.test, http://a.test:443/x, false",
        "https://a.test, https://a.test:8443, false",
        "https://a.test, https://a.test.b.test, false",
        "https://*.a.test, https://x.y.a.test, true",
        "https://*.a.test, https://xa.test, false",
        "http://127.0.*:*, http://127.0.3.4:31000/x, true",
        "http://127.0.*:*, http://127.0.a.test, false",
        "http://127.1.*, http://127.10.0.1, false",
        "http://[::1]:81, http://[::1]:81/, true",
        "http://a.test/hook/, http://a.test/hook?x=1, true",
        "http://a.test/hook, http://a.test/hooks, false",
        "http://a.test/hook, http://a.test/hook/%2e%2e/x, false",
    })
    void shouldAllowOnlyMatchingUrlsOfItsPlugin(String rule, URI url, boolean allowed) {
        var destination = AllowedDestination.parse("p=" + rule);
        assertThat(destination.allows(PLUGIN, url)).isEqualTo(allowed);
        assertThat(destination.allows(new PluginId("q"), url)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://a.test",
                "p=a.test",
                "p=ftp://a.test",
                "p=http://*",
                "p=http://a.test:70000",
                "p=http://u@a.test",
                "p=http://a.test/*"
            })
    void shouldNameAnInvalidRule(String rule) {
        assertThatThrownBy(() -> AllowedDestination.parse(rule)).hasMessageContaining(rule);
    }

    @Test
    void shouldAllowTheUrlOfAnyLiteralRuleButNotTheNextPort() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var host = "http://h%x.test:".formatted(random.nextInt());
            int port = 1 + random.nextInt(65_534);
            var path = ("/" + random.nextInt()).repeat(random.nextInt(4));
            var destination = AllowedDestination.parse("p=" + host + port + path);
            assertThat(destination.allows(PLUGIN, URI.create(host + port + path)))
                    .as("%s", destination)
                    .isTrue();
            assertThat(destination.allows(PLUGIN, URI.create(host + (port + 1) + path)))
                    .as("%s", destination)
                    .isFalse();
        }
    }
}
