package io.moorage.master.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.KnotServer;
import io.moorage.master.settings.DnsAddress;
import io.moorage.master.settings.TsigKey;
import io.moorage.testing.Await;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("knot")
@Tag("root")
class DnsChallengeTest {
    private static final String WILDCARD = "*.preview.shop.test";
    private static final String NAME = "_acme-challenge.preview.shop.test.";
    private static final Duration LONG = Duration.ofHours(1);

    @TempDir
    private Path home;

    private final List<KnotServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(KnotServer::close);
    }

    @Test
    void shouldAddAndRemoveOnlyItsOwnValue() throws Exception {
        var knot = start(Map.of("shop.test", "_acme-challenge.preview TXT other"));
        var dns = challenge(knot, KnotServer.KEY, LONG);
        var record = dns.recordFor(WILDCARD, "-mine");

        dns.publish(record);
        dns.publish(record);
        assertThat(knot.values(NAME)).containsExactlyInAnyOrder("other", "-mine");

        dns.remove(record);
        dns.remove(record);
        assertThat(knot.values(NAME)).containsExactly("other");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            _acme-challenge.preview CNAME first.acme.test.                            | last.acme.test.
            _acme-challenge.preview CNAME last.acme.test.;*.preview CNAME lb.acme.test. | last.acme.test.
            *.preview CNAME lb.acme.test.                                             | _acme-challenge.preview.shop.test.
            * CNAME lb.acme.test.                                                     | _acme-challenge.preview.shop.test.
            """)
    void shouldFollowADelegationButNotTheCnameOfTheWildcard(String records, String name) throws Exception {
        var knot = start(Map.of("shop.test", records.replace(';', '\n'), "acme.test", "first CNAME last"));
        var dns = challenge(knot, KnotServer.KEY, LONG);

        dns.publish(dns.recordFor(WILDCARD, "mine"));

        assertThat(knot.values(name)).containsExactly("mine");
        assertThat(knot.values("lb.acme.test.")).isEmpty();
    }

    @Test
    void shouldUpdateAZoneThatHasOnlyTheChallenge() throws Exception {
        var zone = "_acme-challenge.preview.shop.test";
        var knot = start(Map.of("shop.test", "_acme-challenge.preview NS ns", zone, ""));
        var dns = challenge(knot, KnotServer.KEY, LONG);

        dns.publish(dns.recordFor(WILDCARD, "mine"));

        assertThat(knot.values(NAME)).containsExactly("mine");
    }

    @Test
    void shouldReportALoopAndAnUnknownZone() throws Exception {
        var knot = start(Map.of("shop.test", "_acme-challenge.preview CNAME a\na CNAME _acme-challenge.preview"));
        var dns = challenge(knot, KnotServer.KEY, LONG);

        assertThatThrownBy(() -> dns.recordFor(WILDCARD, "mine")).hasMessageContaining("form a loop");
        assertThatThrownBy(() -> dns.recordFor("*.other.test", "mine"))
                .hasMessageContainingAll("_acme-challenge.other.test.", "REFUSED", "acme-dns-resolver");
    }

    @ParameterizedTest
    @CsvSource({"hmac-sha256:acme:d3Jvbmc=, BADSIG", "hmac-sha256:other:" + KnotServer.SECRET + ", BADKEY"})
    void shouldReportARejectedKeyWithoutItsSecret(String key, String cause) throws Exception {
        var knot = start(Map.of("shop.test", ""));
        var dns = challenge(knot, key, LONG);

        assertThatThrownBy(() -> dns.publish(dns.recordFor(WILDCARD, "mine")))
                .hasMessageContainingAll(cause, "zone 'shop.test.'", "acme-dns-key")
                .hasMessageNotContaining(key.replaceAll(".*:", ""));
        assertThat(knot.values(NAME)).isEmpty();
    }

    @Test
    void shouldWaitForEveryNameServer() throws Exception {
        var slow = start(Map.of("shop.test", "_acme-challenge.preview TXT earlier"));
        var primary = start(Map.of("shop.test", "@ NS slow\nslow A " + slow.address()));
        var record = new TxtRecord(NAME, "mine");

        assertThatThrownBy(() -> challenge(primary, KnotServer.KEY, Duration.ofSeconds(1))
                        .publish(record))
                .hasMessageContaining("did not reach the name servers %s within 1 s", slow.address());

        var later = new TxtRecord(NAME, "later");
        try (var threads = Executors.newSingleThreadExecutor()) {
            var published = threads.submit(() -> {
                challenge(primary, KnotServer.KEY, Await.TIMEOUT).publish(later);
                return slow.values(NAME);
            });
            Await.until("the primary has the record", () -> primary.values(NAME).contains("later"));
            challenge(slow, KnotServer.KEY, LONG).publish(later);
            assertThat(published.get()).contains("later");
        }
    }

    @Test
    void shouldNotWaitForANameServerThatIsDownOrLacksTheZone() throws Exception {
        var address = KnotServer.randomAddress();
        try (var silent = new DatagramSocket(new InetSocketAddress(address, 53))) {
            var lame = start(Map.of("other.test", ""));
            var knot = start(Map.of(
                    "shop.test", "@ NS down\ndown A %s\n@ NS lame\nlame A %s".formatted(address, lame.address())));

            challenge(knot, KnotServer.KEY, LONG).publish(new TxtRecord(NAME, "mine"));

            silent.receive(new DatagramPacket(new byte[512], 512));
            assertThat(knot.values(NAME)).containsExactly("mine");
        }
    }

    private KnotServer start(Map<String, String> zones) throws IOException {
        servers.add(new KnotServer(home.resolve("k" + servers.size()), zones));
        return servers.getLast();
    }

    private static DnsChallenge challenge(KnotServer knot, String key, Duration wait) {
        var address = DnsAddress.parse(knot.address()).orElseThrow();
        return new DnsChallenge(
                new DnsUpdate(address, TsigKey.parse(key).orElseThrow()), new DnsLookup(Optional.of(address)), wait);
    }
}
