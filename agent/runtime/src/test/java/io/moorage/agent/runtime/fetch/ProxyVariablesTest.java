package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyVariablesTest {
    @ParameterizedTest
    @CsvSource({
        "http_proxy, http, true",
        "HTTP_PROXY, http, false",
        "http_proxy, https, false",
        "HTTPS_PROXY, https, true",
        "ALL_PROXY, ftp, true"
    })
    void shouldUseTheVariableOfTheScheme(String name, String scheme, boolean used) {
        var proxy = new ProxyVariables(Map.of(name, "proxy")).proxyFor(FetchUrl.parse(scheme + "://h/"));

        assertThat(proxy.map(FetchUrl::origin).orElse("")).isEqualTo(used ? "http://proxy:1080" : "");
    }

    @ParameterizedTest
    @CsvSource({
        "*, h, true",
        "'x, .A.test', b.a.test, true",
        "a.test, a.test., true",
        "a.test, ba.test, false",
        "10.0.0.0/8, 10.1.2.3, true",
        "10.0.0.0/16, 10.1.2.3, false",
        "2.3, 10.1.2.3, false",
        "::1, [0::1], true",
        "10.0.0.0/x, 10.0.0.0, false"
    })
    void shouldBypassTheProxyForExcludedHosts(String exclusions, String host, boolean direct) {
        var variables = new ProxyVariables(Map.of("http_proxy", "proxy", "NO_PROXY", exclusions));

        assertThat(variables.proxyFor(FetchUrl.parse("http://" + host)).isEmpty())
                .isEqualTo(direct);
    }

    @Test
    void shouldNameAnUnusableVariableWithoutItsValue() {
        var variables = new ProxyVariables(Map.of("all_proxy", "socks5://u:secret@proxy"));

        assertThatThrownBy(() -> variables.proxyFor(FetchUrl.parse("http://h")))
                .hasMessageContaining("'all_proxy'")
                .hasMessageNotContaining("secret");
    }
}
