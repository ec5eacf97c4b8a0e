package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.GET;
import static io.moorage.discovery.proxy.ProxyFixture.LONG;
import static io.moorage.discovery.proxy.ProxyFixture.OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.Await;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients and instances see on the wire. */
@Timeout(60)
class HttpForwardingTest {
    private static final String POST = "POST / HTTP/1.1|Host: web.test|";
    private static final String UPGRADE = "Connection: Upgrade|Upgrade: websocket|";
    private static final Duration SHORT = Duration.ofMillis(300);

    private ProxyFixture through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);

    HttpForwardingTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        through.close();
    }

    @Test
    void shouldForwardHeadersBeforeTheBodyAndTrailersAfterIt() throws IOException {
        var client = through.http(POST + "TE: trailers|Transfer-Encoding: chunked||");
        var server = through.accept();
        assertThat(server.head()).contains("|te: trailers|", "|transfer-encoding: chunked|");
        client.send("2|up|0|Sum: 1|X-Forwarded-For: 10.0.0.1||");
        assertThat(server.until("||")).isEqualTo("2|up|0|Sum: 1||");

        server.send("HTTP/1.1 200 Fine|Transfer-Encoding: chunked||");
        assertThat(client.head()).startsWith("HTTP/1.1 200 Fine|");
        server.send("4|down|0|Sum: 2||");
        assertThat(client.until("||")).isEqualTo("4|down|0|Sum: 2||");
    }

    @Test
    void shouldCountAndLogEachRequestWithoutItsQuery() throws IOException {
        var client = through.http("GET /a?token=1 HTTP/1.1|Host: web.test||");
        through.accept().send(ProxyFixture.OK);
        client.until("ok");
        client.send("GET / HTTP/1.1|Host: other.test||").head();

        Await.atMost(ProxyFixture.LONG)
                .until("two lines", () -> through.accessLog.toString().lines().count() == 2);
        assertThat(through.accessLog.toString())
                .contains("\"host\":\"web.test\",\"path\":\"/a\",\"app\":\"/web\",\"status\":200");
        assertThat(through.log.metrics()).contains("{app=\"/web\",code=\"200\"} 1", "{app=\"\",code=\"404\"} 1");
    }

    @ParameterizedTest
    @CsvSource({"'', closed the connection", "nonsense||, sent a malformed response"})
    void shouldLogWhyAnInstanceFailed(String response, String cause) throws IOException {
        var client = through.http(POST + "Content-Length: 0||");
        var server = through.accept();
        server.head();
        server.send(response).close();

        assertThat(client.rest()).startsWith("HTTP/1.1 502").doesNotContain("localhost");
        Await.until("a line", () -> through.accessLog.toString().endsWith("\n"));
        assertThat(through.accessLog.toString()).contains("\"cause\":\"The instance at localhost:", cause);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEnforceAnAddressListOnEveryPort(boolean http) throws IOException {
        through.serve(http, List.of("192.0.2.0/24"));
        assertThat(through.masters.lastRequest()).contains("addressLists=true");
        assertThat(through.http(GET).head()).startsWith("HTTP/1.1 403");
        if (http) {
            assertThat(through.connect(through.tcpPort).send(GET).head()).startsWith("HTTP/1.1 403");
        } else {
            assertThat(through.connect(through.tcpPort).rest()).isEmpty();
        }

        through.serve(http, List.of("192.0.2.0/24", "127.0.0.1"));
        for (int port : List.of(through.tcpPort, through.proxy.httpPort())) {
            var client = through.connect(port).send("POST /in HTTP/1.1|Host: web.test||");
            var server = through.accept();
            assertThat(server.head()).startsWith("POST /in");
            server.send(OK);
            assertThat(client.head()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void shouldRemoveHopByHopHeadersButNotTheLengthOrHost() throws IOException {
        var hop =
                "Connection: a, Content-Length|Connection: HOST, X-Forwarded-For|A: 1|Keep-Alive: 5|Upgrade: h2c|B: é|";
        var client = through.http(POST + hop + "Content-Length: 2|Content-Length: 2||hi");
        var server = through.accept();

        assertThat(server.until("hi"))
                .isEqualToIgnoringCase("POST / HTTP/1.1|B: é|Content-Length: 2|Host: web.test|"
                        + "X-Forwarded-For: 127.0.0.1|X-Forwarded-Proto: http|X-Forwarded-Port: %d|Via: 1.1 moorage||hi"
                                .formatted(through.proxy.httpPort()));
        server.send("HTTP/1.1 200 OK|" + hop + "Content-Length: 2||ok");
        assertThat(client.until("ok")).isEqualTo("HTTP/1.1 200 OK|B: é|Content-Length: 2||ok");
    }

    @Test
    void shouldBelieveOnlyTrustedClientsAboutTheOrigin() throws IOException {
        var request = POST
                + "X-Forwarded-For: 10.0.0.1|X-Forwarded-Proto: https|X_Forwarded_Host: evil|Forwarded: for=evil|X-Real-IP: evil||";
        restart(TrustedClients.parse(List.of("10.0.0.0/8", "::1")), ProxyFixture.PATIENT);
        through.http(request);
        assertThat(answer()).doesNotContain("evil", "10.0.0.1", "https");

        restart(TrustedClients.parse(List.of("127.0.0.0/8")), ProxyFixture.PATIENT);
        through.http(request);
        assertThat(answer()).contains("X-Forwarded-For: 10.0.0.1, 127.0.0.1|", "X-Forwarded-Proto: https|", "for=evil");
        restart(TrustedClients.ALL, ProxyFixture.PATIENT);
        through.http(request);
        assertThat(answer()).contains("X-Forwarded-For: 10.0.0.1, 127.0.0.1|", "X-Forwarded-Proto: https|");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '>', textBlock = """
            POST / HTTP/1.1|Host: web.test|Content-Length: 1|Content-Length: 2||ab > 400
            POST / HTTP/1.0|Host: web.test|Content-Length: 1|Content-Length: 2||ab > 400
            POST / HTTP/1.1|Host: web.test|Content-Length: -1|| > 400
            POST / HTTP/1.1|Host: web.test|Content-Length : 1||a > 400
            POST / HTTP/1.1|Host: web.test|Content-Length: 5|Transfer-Encoding: chunked||0|| > 400
            POST / HTTP/1.0|Host: web.test|Transfer-Encoding: chunked||0|| > 400
            POST / HTTP/1.1|Host: web.test|Transfer-Encoding: chunked, identity||0|| > 400
            POST / HTTP/1.1|Host: web.test|Transfer-Encoding: gzip, chunked||0|| > 501
            POST / HTTP/1.1|Host: web.test|Transfer-Encoding: chunked||x|| > 400
            GET / HTTP/1.1|Host: web.test|Host: other.test|| > 400
            GET / HTTP/1.1|| > 400
            GET / HTTP/1.1|Host: web.test:80@other.test|| > 400
            GET / HTTP/1.1|Host: web.test, other.test|| > 400
            GET http://other.test/ HTTP/1.1|Host: web.test|| > 400
            GET web.test/ HTTP/1.1|Host: web.test|| > 400
            GET /a#b HTTP/1.1|Host: web.test|| > 400
            GET / HTTP/2.0|Host: web.test|| > 505
            CONNECT web.test:22 HTTP/1.1|Host: web.test|| > 501
            POST / HTTP/1.1|Host: unknown.test|Content-Length: 99|| > 404
            """)
    void shouldRejectAnAmbiguousRequestAndReadNothingAfterIt(String request, int status) throws IOException {
        var response = through.http(request + GET).rest();

        assertThat(response)
                .startsWith("HTTP/1.1 " + status)
                .containsOnlyOnce("HTTP/1.1 " + status)
                .contains("connection: close");
    }

    @Test
    void shouldBoundHeaders() throws IOException {
        var large = "a".repeat(HttpCodecs.HEADER_BYTES_MAX);
        assertThat(through.http(POST + "A: " + large + "||").rest()).startsWith("HTTP/1.1 431");
        assertThat(through.http("GET /" + large + " HTTP/1.1||").rest()).startsWith("HTTP/1.1 414");
    }

    @Test
    void shouldSendAnAbsoluteTargetAsAPath() throws IOException {
        through.http("GET http://WEB.test:80?q HTTP/1.1|Host: web.test||");

        assertThat(answer()).startsWith("GET /?q HTTP/1.1|").containsIgnoringCase("|host: WEB.test:80|");
    }

    @Test
    void shouldLeaveExpectToTheInstanceAndPassOnInterimResponses() throws IOException {
        var client = through.http(POST + "Expect: 100-continue|Content-Length: 2||");
        var server = through.accept();
        assertThat(server.head()).contains("Expect: 100-continue");
        server.send("HTTP/1.1 100 Continue||");
        assertThat(client.head()).isEqualTo("HTTP/1.1 100 Continue||");
        client.send("hi");
        server.until("hi");
        server.send("HTTP/1.1 103 Early Hints|Link: </a>||" + OK);
        assertThat(client.until("ok")).isEqualTo("HTTP/1.1 103 Early Hints|Link: </a>||" + OK);
    }

    @Test
    void shouldDeliverAResponseThatComesBeforeTheBodyAndThenClose() throws IOException {
        var client = through.http(POST + "Content-Length: 100000||");
        var server = through.accept();
        server.head();
        server.send("HTTP/1.1 413 Too Large|Content-Length: 0||");

        assertThat(client.head()).contains(" 413 ", "connection: close");
        assertThat(client.send(GET).rest()).isEmpty();
        assertThat(server.rest()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK|Content-Length: 1|Content-Length: 2||ab",
                "HTTP/1.1 200 OK|Content-Length: 1|Transfer-Encoding: chunked||0||",
                "HTTP/1.1 200 OK|Transfer-Encoding: gzip||x",
                "HTTP/1.1 101 Switching Protocols|Upgrade: websocket||",
                "HTTP/1.1 200 OK|Content-Le",
                "SSH-2.0|",
                ""
            })
    void shouldRepeatAGetButNotAPostAfterAnInvalidOrMissingResponse(String response) throws IOException {
        var post = through.http(POST + "|");
        answerAndClose(response);
        assertThat(post.rest()).startsWith("HTTP/1.1 502");

        var get = through.http(GET);
        answerAndClose(response);
        assertThat(answer()).startsWith("GET");
        assertThat(get.until("ok")).isEqualTo(OK);
    }

    @Test
    void shouldRepeatAGetThatAnInstanceHasReceivedOnlyOnce() throws IOException {
        var client = through.http(GET);
        for (int attempt = 0; attempt < 2; attempt++) {
            answerAndClose("");
        }

        assertThat(client.rest()).startsWith("HTTP/1.1 502");
    }

    @Test
    void shouldTellAWaitingInstanceThatTheClientHasClosedItsHalf() throws IOException {
        var waiting = through.http(GET).halfClose();
        var slow = through.accept();
        var leaving = through.http(GET).halfClose();
        var longPoll = through.accept();

        assertThat(longPoll.rest()).startsWith("GET");
        longPoll.close();
        assertThat(leaving.rest()).as("not repeated").startsWith("HTTP/1.1 502");
        assertThat(slow.rest()).startsWith("GET");
        slow.send(OK);
        assertThat(waiting.rest()).isEqualTo(OK);
    }

    @Test
    void shouldAskForTheBodyOnceIfTheInstanceIgnoresExpect() throws IOException {
        var client = through.http(POST + "Expect: 100-continue|Content-Length: 2||");
        var server = through.accept();

        assertThat(client.head()).isEqualTo("HTTP/1.1 100 Continue||");
        client.send("hi");
        server.until("hi");
        server.send("HTTP/1.1 100 Continue||" + OK);
        assertThat(client.until("ok")).isEqualTo(OK);
    }

    @ParameterizedTest
    @CsvSource({"Content-Length: 9||part, ||part", "Transfer-Encoding: chunked||4|part|, ||4|part|", "|part, ||4|part|"
    })
    void shouldNotCompleteATruncatedResponse(String sent, String received) throws IOException {
        var client = through.http(GET);
        var server = through.accept();
        server.head();
        server.send("HTTP/1.1 200 OK|" + sent);
        client.until(received);

        server.reset();

        assertThat(client.rest()).isEmpty();
    }

    @Test
    void shouldResetAClientThatCouldNotOtherwiseNoticeTruncation() throws IOException {
        var client = through.http("GET / HTTP/1.0|Host: web.test||");
        var server = through.accept();
        server.head();
        server.send("HTTP/1.1 103 Early Hints||HTTP/1.1 200 OK|Transfer-Encoding: chunked||4|part|");
        assertThat(client.until("part")).isEqualTo("HTTP/1.1 200 OK|connection: close||part");

        server.close();

        assertThatThrownBy(client::rest).isInstanceOf(SocketException.class);
    }

    @Test
    void shouldAnswerPipelinedRequestsInOrderAfterTheClientHasClosedItsHalf() throws IOException {
        var client = through.http("HEAD / HTTP/1.1|Host: web.test||HEAD / HTTP/1.1|Host: no.test||" + GET)
                .halfClose();
        var first = through.accept();
        first.head();
        first.send("HTTP/1.1 200 OK|Content-Length: 7|Connection: close||");
        var second = through.accept();
        second.head();
        second.send("HTTP/1.0 200 OK\n\nall").close();

        assertThat(client.rest())
                .startsWith("HTTP/1.1 200 OK|Content-Length: 7||HTTP/1.1 404")
                .endsWith("||HTTP/1.1 200 OK|transfer-encoding: chunked||3|all|0||");
    }

    @Test
    void shouldNotCompleteARequestThatTheClientCutShort() throws IOException {
        var client = through.http(POST + "Transfer-Encoding: chunked||4|part|");
        var server = through.accept();
        server.until("part|");

        assertThat(client.halfClose().rest()).startsWith("HTTP/1.1 400");
        assertThat(server.rest()).isEmpty();
    }

    @Test
    void shouldRepeatOnlyAGetOnAStaleConnection() throws IOException {
        var client = through.http(GET);
        var server = pooled(client, GET);
        server.close();
        var fresh = through.accept();
        fresh.head();
        fresh.send(OK);
        assertThat(client.until("ok")).isEqualTo(OK);

        client.send(POST + "|");
        assertThat(fresh.head()).startsWith("POST");
        fresh.close();
        assertThat(client.rest()).isEmpty();
    }

    @Test
    void shouldOpenANewConnectionForAFirstRequestThatCannotBeRepeated() throws IOException {
        var client = through.http(GET);
        answer();
        client.until("ok");

        through.http(POST + "|");

        assertThat(answer()).startsWith("POST");
    }

    @ParameterizedTest
    @CsvSource({
        "Accept: */*, HTTP/1.1 200 OK|Content-Length: 4||evil",
        "Accept: */*, HTTP/1.1 2",
        "Authorization: NTLM abc, ''"
    })
    void shouldNotReuseAConnectionThatHasExtraBytesOrAUser(String header, String extra) throws IOException {
        var client = through.http("GET / HTTP/1.1|Host: web.test|" + header + "||" + GET);
        var server = through.accept();
        server.head();
        server.send(OK + extra);

        answer();

        assertThat(client.halfClose().rest()).isEqualTo(OK + OK);
        assertThat(server.rest()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPassOnAHalfCloseInEitherDirection(boolean clientFirst) throws IOException {
        var client = through.connect(through.tcpPort);
        var server = through.accept();
        var first = clientFirst ? client : server;
        var second = clientFirst ? server : client;

        first.send("hello").halfClose();
        assertThat(second.rest()).isEqualTo("hello");
        second.send("reply").close();

        assertThat(first.rest()).isEqualTo("reply");
        through.masters.serve();
        Await.until("the release of the instance", () -> {
            through.proxy.poll();
            through.proxy.poll();
            return through.masters.lastRequest().endsWith("busy=");
        });
    }

    @Test
    void shouldPassEarlyBytesOnlyAfterAnUpgrade() throws IOException {
        var request = "GET / HTTP/1.1|Host: web.test|" + UPGRADE + "|" + GET;
        var refused = through.http(request);
        var server = through.accept();
        server.head();
        server.send(OK);
        assertThat(refused.rest()).containsOnlyOnce("HTTP/1.1");
        assertThat(server.rest()).isEmpty();

        var client = through.http(request).halfClose();
        server = through.accept();
        server.head();
        server.send("HTTP/1.1 101 Switching Protocols|" + UPGRADE + "|early");
        assertThat(server.rest()).isEqualTo(GET);
        server.send(" late").close();
        assertThat(client.rest()).startsWith("HTTP/1.1 101").endsWith("||early late");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStreamMoreThanItsBuffersHoldInBothDirections(boolean http) throws Exception {
        var bytes = new byte[16 << 20];
        new Random(1).nextBytes(bytes);
        var length = "Content-Length: " + bytes.length + "||";
        var client = through.connect(http ? through.proxy.httpPort() : through.tcpPort)
                .send(POST + length);
        var server = through.accept();
        server.head();
        assertThat(transfer(bytes, client, server)).isEqualTo(bytes);

        server.send("HTTP/1.1 200 OK|" + length);
        client.head();
        assertThat(transfer(bytes, server, client)).isEqualTo(bytes);
    }

    @Test
    void shouldTimeOutSlowClients() throws IOException {
        restart(TrustedClients.NONE, new ProxyConfig.Timeouts(LONG, SHORT, LONG));
        var silent = through.http("");
        var handshake = through.connect(through.proxy.httpsPort());
        var head = through.http(POST);
        var body = through.http(POST + "Content-Length: 2||a");

        assertThat(silent.rest() + handshake.rest()).isEmpty();
        assertThat(head.rest()).startsWith("HTTP/1.1 408");
        assertThat(body.rest()).startsWith("HTTP/1.1 408");
    }

    @Test
    void shouldTimeOutASilentInstanceButNotAQuietStream() throws IOException {
        restart(TrustedClients.NONE, new ProxyConfig.Timeouts(LONG, LONG, Duration.ofSeconds(1)));
        var stream = through.http(GET);
        var events = through.accept().send("HTTP/1.1 200 OK|Transfer-Encoding: chunked||");
        stream.head();

        assertThat(through.http(GET).rest()).startsWith("HTTP/1.1 504");
        events.send("1|a|0||");
        assertThat(stream.until("0||")).isEqualTo("1|a|0||");
    }

    private static byte[] transfer(byte[] bytes, Peer from, Peer to) throws Exception {
        var reading = new FutureTask<>(() -> to.socket().getInputStream().readNBytes(bytes.length));
        Thread.ofPlatform().start(reading);
        from.socket().getOutputStream().write(bytes);
        return reading.get();
    }

    /** Answers the client's first request, and returns that connection once it has received the next one. */
    private Peer pooled(Peer client, String next) throws IOException {
        var server = through.accept();
        server.head();
        server.send(OK);
        client.until("ok");
        client.send(next);
        server.head();
        return server;
    }

    /** Answers the request on the next new connection, and returns its head. */
    private String answer() throws IOException {
        var server = through.accept();
        var head = server.head();
        server.send(OK);
        return head;
    }

    private void answerAndClose(String response) throws IOException {
        var server = through.accept();
        server.head();
        server.send(response).close();
    }

    private void restart(TrustedClients trusted, ProxyConfig.Timeouts timeouts) throws IOException {
        through.close();
        through = new ProxyFixture(trusted, timeouts);
    }
}
