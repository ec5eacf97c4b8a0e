package io.moorage.master.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.acme.AcmeConfig;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.TSIG;

class WildcardSettingsTest {
    private static final String KEY = "hmac-sha256:acme:c2VjcmV0";

    @ParameterizedTest
    @ValueSource(
            strings = {
                KEY + "\n",
                "key \"acme\" {\n\talgorithm hmac-sha256;\n\tsecret \"c2VjcmV0\";\n};\n",
                "# " + KEY + "\nkey:\n  - id: acme\n    algorithm: hmac-sha256\n    secret: c2VjcmV0\n"
            })
    void shouldReadTheKeysOfNsupdateBindAndKnotAndNeverShowThem(String text) {
        var key = TsigKey.parse(text).orElseThrow();

        assertThat(key).isEqualTo(new TsigKey("hmac-sha256", "acme", "c2VjcmV0"));
        assertThat(key + Setting.ACME_DNS_KEY.shown(text)).doesNotContain("c2VjcmV0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            acme-wildcards   | preview.example.org
            acme-wildcards   | *.org
            acme-wildcards   | *.*.example.org
            acme-wildcards   | *.example.org.
            acme-wildcards   | pr-*.example.org
            acme-dns-command | dns.sh
            acme-dns-command | /bin/dns --zone a
            acme-dns-server  | ns.example.org:0
            acme-dns-server  | ns.example.org:65536
            acme-dns-server  | ann@ns.example.org
            acme-dns-server  | ns.example.org/53
            acme-dns-key     | hmac-md5:acme:c2VjcmV0
            acme-dns-key     | hmac-sha256:a..b:c2VjcmV0
            acme-dns-key     | hmac-sha256:acme:c2VjcmV
            """)
    void shouldRejectAnInvalidValue(String name, String text) {
        assertThatThrownBy(() -> Setting.named(name).check(text)).hasMessageStartingWith("Expected ");
    }

    @Test
    void shouldNeedExactlyOneCompleteWayToPublish() {
        var many = IntStream.range(0, 21).mapToObj("*.%d.test"::formatted).collect(Collectors.joining(","));

        assertThat(conflicts(Map.of("acme-wildcards", "*.a.test"))).contains("needs 'acme-dns-command' or");
        assertThat(conflicts(Map.of("acme-dns-server", "[::1]:53"))).contains("needs 'acme-dns-key'");
        assertThat(conflicts(Map.of("acme-dns-server", "ns", "acme-dns-key", KEY, "acme-dns-command", "/dns")))
                .contains("Only one of");
        assertThat(conflicts(Map.of("acme-wildcards", many, "acme-dns-command", "/dns")))
                .contains("at most 20");
        var valid = new Settings(Map.of(
                "acme-directory",
                "https://ca.test",
                "acme-wildcards",
                "*.A.test,*.a.test",
                "acme-dns-command",
                "/dns"));
        assertThat(valid.conflicts(false)).isEmpty();
        assertThat(AcmeConfig.of(valid).orElseThrow().wildcards()).containsExactly("*.a.test");
    }

    /** Whatever a parser accepts of a damaged value, dnsjava accepts too. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldAcceptOnlyUsableValues(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            TsigKey.parse(damage(KEY, random)).ifPresent(key -> {
                var signer = new TSIG(key.algorithm(), key.name(), key.secret());
                assertThat(signer.recordLength()).isPositive();
            });
            DnsAddress.parse(damage("[::1]:53", random))
                    .ifPresent(address ->
                            assertThat(DnsAddress.parse(address.toString())).contains(address));
            SettingType.WILDCARDS
                    .parse(damage("*.a.test", random))
                    .orElse(List.of())
                    .forEach(name -> assertThat(Name.fromConstantString("_acme-challenge" + name.substring(1) + ".")
                                    .isWild())
                            .isFalse());
        }
    }

    private static String damage(String text, Random random) {
        var alphabet = "aZ0.:-_*=/ [],\n\\";
        int at = random.nextInt(text.length());
        var inserted = String.valueOf(alphabet.charAt(random.nextInt(alphabet.length())));
        return text.substring(0, at)
                + inserted.repeat(random.nextBoolean() ? random.nextInt(3) : random.nextInt(300))
                + text.substring(at + random.nextInt(2));
    }

    private static String conflicts(Map<String, String> texts) {
        return String.join(" ", new Settings(texts).conflicts(false));
    }
}
