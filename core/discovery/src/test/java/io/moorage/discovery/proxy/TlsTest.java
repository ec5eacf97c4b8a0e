package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.GET;
import static io.moorage.discovery.proxy.ProxyFixture.OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.discovery.catalog.Service.HostRoute;
import io.moorage.testing.Await;
import io.moorage.testing.TestCertificate;
import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.security.cert.Certificate;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("slow")
class TlsTest {
    private static final HostRoute WEB = new HostRoute("web.test", "", "", "tls", true);
    private static final HostRoute OTHER = new HostRoute("other.test", "/api", "/api", "tls", false);

    private final ProxyFixture through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);
    private final TestCertificate first = TestCertificate.of("web.test");
    private final TestCertificate second = TestCertificate.of("web.test", "other.test");

    TlsTest() throws Exception {
        through.serve(WEB, OTHER, new HostRoute("plain.test", "", "", "", true));
        through.offer("web.test", "red", first);
        through.offer("other.test", "blue", second);
    }

    @AfterEach
    void stop() throws IOException {
        through.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void shouldReplaceACertificateWithoutDisturbingARequest(String protocol) throws Exception {
        var client = through.https(TestCertificate.trusting(first), "WEB.test", protocol)
                .send(GET);
        var server = through.accept();
        assertThat(server.head()).contains("X-Forwarded-Proto: https");

        through.offer("web.test", "red", second);
        through.proxy.pollCertificates();

        assertThat(served("web.test")).isEqualTo(second.certificate());
        assertThat(through.keyRequests).hasValue(3);
        server.send(OK);
        assertThat(client.until("ok")).isEqualTo(OK);
    }

    @Test
    @EnabledOnOs(
            value = OS.LINUX,
            architectures = {"amd64", "aarch64"})
    void shouldHaveBoringSsl() {
        assertThat(OpenSsl.unavailabilityCause()).isNull();
    }

    @Test
    void shouldKeepACertificateUntilItsHostOrRoleGoes() throws Exception {
        through.offerInvalid("web.test", "red");
        assertThat(served("web.test")).isEqualTo(first.certificate());

        through.offerInvalid("web.test", "blue");
        assertThatThrownBy(() -> served("web.test")).isInstanceOf(SSLException.class);

        through.serve(WEB);
        through.proxy.pollCertificates();
        assertThatThrownBy(() -> served("other.test")).isInstanceOf(SSLException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "unknown.test", "plain.test"})
    void shouldHaveNoDefaultCertificate(String name) {
        assertThatThrownBy(() -> served(name)).hasMessageContaining("unrecognized_name");
    }

    @Test
    void shouldServeOnlyTheHostOfTheHandshake() throws Exception {
        var client = https("other.test").send(GET + "GET /api/a HTTP/1.1|Host: other.test||");
        assertThat(client.head()).startsWith("HTTP/1.1 421");

        var server = through.accept();
        assertThat(server.head()).startsWith("GET /a ").contains("X-Forwarded-Prefix: /api|");
        server.send(OK);
        client.until("ok");
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, h2, h2", "TLSv1.3, http/1.1 h2, h2", "TLSv1.3, http/1.1, http/1.1"})
    void shouldOfferHttp2(String protocol, String offered, String chosen) throws Exception {
        var client = through.https(TestCertificate.trusting(first), "web.test", protocol, offered.split(" ", -1));

        assertThat(((SSLSocket) client.socket()).getApplicationProtocol()).isEqualTo(chosen);
    }

    @ParameterizedTest
    @CsvSource({"web.test, true", "other.test, true", "a.other.test, false", "plain.test, false", "none.test, false"})
    void shouldServeEveryHttpsHostOfItsCertificateOverHttp2(String host, boolean served) throws Exception {
        var wildcard = TestCertificate.of("web.test", "*.test");
        through.serve(
                WEB,
                OTHER,
                new HostRoute("a.other.test", "", "", "tls", true),
                new HostRoute("plain.test", "", "", "", true));
        through.offer("web.test", "red", wildcard);
        through.offer("a.other.test", "blue", TestCertificate.of("a.other.test"));
        var client = Http2Peer.client(through.https(TestCertificate.trusting(wildcard), "web.test", "TLSv1.3", "h2"));

        client.headers(1, ":method=GET|:scheme=https|:path=/api|:authority=" + host, true);
        if (served) {
            assertThat(through.accept().send(OK).head()).contains("host: " + host, "X-Forwarded-Proto: https");
        }
        assertThat(client.next()).startsWith("HEADERS 1 :status=" + (served ? 200 : 421));
    }

    @Test
    void shouldAnswerAClientThatHasClosedItsHalf() throws Exception {
        var client = https("web.test").send(GET).halfClose();
        var server = through.accept();

        assertThat(server.rest()).startsWith("GET");
        server.send(OK);
        assertThat(client.rest()).isEqualTo(OK);
    }

    @Test
    void shouldForwardDataThatIsAsShortAsAClosingAlert() throws Exception {
        var client = https("web.test").send("POST / HTTP/1.1|Host: web.test|Content-Length: 2||");
        var server = through.accept();
        server.head();
        client.send("hi");
        server.until("hi");

        client.send("GE").send(GET.substring(2));
        server.send("HTTP/1.1 204 No Content|Connection: close||");
        assertThat(through.accept().head()).startsWith("GET / ");
    }

    @Test
    void shouldCarryAWebSocket() throws Exception {
        var client = https("web.test").send("GET / HTTP/1.1|Host: web.test|Connection: Upgrade|Upgrade: websocket||");
        var server = through.accept();
        server.head();
        server.send("HTTP/1.1 101 Switching Protocols|Upgrade: websocket||");
        client.head();

        client.send("ping");
        server.until("ping");
        server.send("pong").close();

        assertThat(client.rest()).isEqualTo("pong");
    }

    @Test
    void shouldRedirectOnlyAHostThatNamesACertificate() throws IOException {
        assertThat(through.http("POST /a?b HTTP/1.1|Host: web.test:8000|X-Forwarded-Proto: https||")
                        .head())
                .startsWith("HTTP/1.1 308")
                .contains("location: https://web.test:%d/a?b|".formatted(through.proxy.httpsPort()));
        assertThat(through.http(GET).head()).contains("location: https://web.test/|");

        through.http("GET / HTTP/1.1|Host: plain.test||");
        assertThat(through.accept().head()).contains("plain.test");
    }

    @Test
    void shouldLeaveAServicesOwnAcmeChallengeOnHttp() throws IOException {
        through.http("GET /.well-known/acme-challenge/own HTTP/1.1|Host: web.test||");

        assertThat(through.accept().head()).contains("acme-challenge/own");
    }

    @Test
    void shouldRedirectOnlyOnceAnAutomaticCertificateExists() throws Exception {
        through.order("plain.test", "t");
        through.http("GET / HTTP/1.1|Host: plain.test||");
        assertThat(through.accept().head()).contains("plain.test");

        through.offer("plain.test", "red", first);
        through.order("plain.test", "t");
        assertThat(served("plain.test")).isEqualTo(first.certificate());
        assertThat(through.http("GET / HTTP/1.1|Host: plain.test||").head()).startsWith("HTTP/1.1 308");
        assertThat(challenge("plain.test", "t").until("t.key")).startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldAnswerOnlyTheMastersChallengesAndDespiteAnAddressList() throws Exception {
        through.order("plain.test", "t");
        challenge("plain.test", "own");
        assertThat(through.accept().head()).contains("acme-challenge/own");
        assertThat(challenge("other.test", "t").head()).startsWith("HTTP/1.1 404");

        through.serve(false, List.of("192.0.2.0/24"), new HostRoute("plain.test", "", "", "", false));
        assertThat(challenge("plain.test", "t").until("t.key")).startsWith("HTTP/1.1 200");
        assertThat(challenge("plain.test", "own").head()).startsWith("HTTP/1.1 403");
    }

    @Test
    void shouldKeepPollingChallengesWhileCertificatesLoadSlowly() {
        through.slowCertificates.lock();
        try {
            Await.until("a request for certificates waits", through.slowCertificates::hasQueuedThreads);
            int before = through.challengePolls.get();
            Await.until("another poll", () -> through.challengePolls.get() > before);
        } finally {
            through.slowCertificates.unlock();
        }
    }

    private Peer challenge(String host, String token) throws IOException {
        return through.http("GET %s%s HTTP/1.1|Host: %s||".formatted(ChallengeFeed.PREFIX, token, host));
    }

    private Peer https(String name) throws Exception {
        return through.https(TestCertificate.trusting(first, second), name, "TLSv1.3");
    }

    private Certificate served(String name) throws Exception {
        return ((SSLSocket) https(name).socket()).getSession().getPeerCertificates()[0];
    }
}
