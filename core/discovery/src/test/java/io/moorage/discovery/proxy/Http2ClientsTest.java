package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.LONG;
import static io.moorage.discovery.proxy.ProxyFixture.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.testing.Await;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP/2 clients of an instance that speaks HTTP/1. */
@Timeout(60)
@Tag("slow")
class Http2ClientsTest {
    private static final String GET = ":method=GET|:scheme=http|:authority=web.test|:path=/";
    private static final String POST = GET.replace("GET", "POST");
    private static final String HEAD_OF_OK = ":status=200|content-length=2";
    private static final Duration SHORT = Duration.ofMillis(300);

    private ProxyFixture through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);

    Http2ClientsTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        through.close();
    }

    @Test
    void shouldTranslateARequestAndJoinItsCookies() throws Exception {
        var client = through.http2().headers(1, GET + "a?b|cookie=a=1|x-forwarded-for=10.0.0.1|cookie=b=2", true);
        var server = through.accept();
        assertThat(server.head())
                .startsWith("GET /a?b HTTP/1.1|")
                .contains("|host: web.test|", "|cookie: a=1; b=2|", "|X-Forwarded-For: 127.0.0.1|", "|Via: 2 moorage|")
                .doesNotContain("transfer-encoding", "content-length");

        server.send("HTTP/1.1 103 Early Hints|Link: </a>||");
        server.send("HTTP/1.1 200 OK|Keep-Alive: 5|Set-Cookie: a=é|Set-Cookie: b|Content-Length: 2||ok");
        assertThat(client.next()).isEqualTo("HEADERS 1 :status=103|link=</a>");
        assertThat(client.next()).isEqualTo("HEADERS 1 :status=200|set-cookie=a=é|set-cookie=b|content-length=2");
        assertThat(client.next()).isEqualTo("DATA 1 END ok");
    }

    @Test
    void shouldStreamBodiesWithTheirTrailers() throws Exception {
        var client = through.http2().headers(1, POST + "|te=trailers", false).data(1, "up", false);
        var server = through.accept();
        assertThat(server.until("2|up|")).contains("|transfer-encoding: chunked|", "|te: trailers|");
        client.headers(1, "sum=1|x-forwarded-for=10.0.0.1", true);
        assertThat(server.head()).isEqualTo("0|sum: 1||");

        server.send("HTTP/1.1 200 OK|Transfer-Encoding: chunked||");
        assertThat(client.next()).isEqualTo("HEADERS 1 :status=200");
        server.send("4|down|0|Sum: 2||");
        assertThat(List.of(client.next(), client.next())).containsExactly("DATA 1 down", "HEADERS 1 END sum=2");
    }

    @Test
    void shouldGiveAnEmptyPostALengthAndAHeadNoBody() throws Exception {
        var client = through.http2().headers(1, POST, true);
        assertThat(through.accept().head()).contains("|content-length: 0|");

        client.headers(3, GET.replace("GET", "HEAD"), true);
        through.accept().send("HTTP/1.1 200 OK|Content-Length: 2||");
        assertThat(client.next()).isEqualTo("HEADERS 3 END " + HEAD_OF_OK);
        client.headers(5, GET.replace("GET", "HEAD").replace("web", "other"), true);
        assertThat(client.next()).startsWith("HEADERS 5 END :status=404");
    }

    @Test
    void shouldCancelOneStreamAndContinueAnother() throws Exception {
        var client = through.http2().headers(1, GET, true);
        var first = through.accept();
        client.headers(3, GET, true);
        var second = through.accept();

        client.reset(1, Http2Error.CANCEL);
        assertThat(first.rest()).startsWith("GET");
        second.send(OK);
        assertThat(client.next()).isEqualTo("HEADERS 3 " + HEAD_OF_OK);
    }

    @Test
    void shouldCancelTheRequestsOfAClientThatLeaves() throws Exception {
        var client = through.http2().headers(1, GET, true);
        var server = through.accept();

        client.peer.halfClose();
        assertThat(server.rest()).startsWith("GET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 9||half", "Transfer-Encoding: chunked||4|half|"})
    void shouldResetOnlyTheStreamOfATruncatedResponse(String response) throws Exception {
        var client = through.http2().headers(1, GET, true);
        var server = through.accept().send("HTTP/1.1 200 OK|" + response);
        client.next();
        assertThat(client.next()).isEqualTo("DATA 1 half");

        server.reset();
        assertThat(client.next()).isEqualTo("RESET 1 INTERNAL_ERROR");
        assertThat(client.roundTrip()).isEmpty();
    }

    @Test
    void shouldStopAnUploadAfterItsEarlyResponse() throws Exception {
        var client = through.http2().headers(1, POST, false).data(1, "up", false);
        through.accept().send("HTTP/1.1 413 Too Large|Content-Length: 0||");

        assertThat(client.next()).startsWith("HEADERS 1 END :status=413");
        assertThat(client.next()).isEqualTo("RESET 1 NO_ERROR");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '>', textBlock = """
            :method=GET|:scheme=http|:path=/ > :status=400
            :method=GET|:scheme=http|:authority=web.test > :status=400
            :method=GET|:scheme=http|:authority=web.test|:path=/|host=other.test > :status=400
            :method=GET|:scheme=http|:authority=ann@web.test|:path=/ > :status=400
            :method=GET|:scheme=http|:authority=web.test|:path=/a b > :status=400
            :method=GET|:scheme=http|:authority=web.test|:path=http://other.test/ > :status=400
            :method=GET /a|:scheme=http|:authority=web.test|:path=/ > :status=400
            :method=CONNECT|:authority=web.test:443 > :status=501
            :method=GET|:scheme=http|:authority=web.test|:path=/|a=1~b: 2 > PROTOCOL_ERROR
            :method=GET|:scheme=http|:authority=web.test|:path=/|transfer-encoding=chunked > PROTOCOL_ERROR
            :method=GET|:scheme=http|:authority=web.test|:path=/|upgrade=websocket > PROTOCOL_ERROR
            :method=GET|:scheme=http|:authority=web.test|:path=/|content-length=5 > PROTOCOL_ERROR
            """)
    void shouldRejectAMalformedRequestAndServeTheNext(String request, String response) throws Exception {
        var client = through.http2().headers(1, request.replace("~", "\r\n"), true);
        assertThat(client.next()).contains(response);

        client.headers(3, GET + "next", true);
        assertThat(through.accept().head()).startsWith("GET /next ");
    }

    @Test
    void shouldForwardNoMoreThanTheAnnouncedLength() throws Exception {
        var client =
                through.http2().headers(1, POST + "|content-length=2", false).data(1, "up", false);
        var server = through.accept();
        server.until("||up");

        client.data(1, "more", true);
        assertThat(client.next()).isEqualTo("RESET 1 PROTOCOL_ERROR");
        assertThat(server.rest()).isEmpty();
    }

    @Test
    void shouldTranslateOnlyHeadersThatHttp1ReadsAlike() {
        var random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            var headers = new DefaultHttp2Headers(false)
                    .method("G" + noise(random))
                    .path("/" + noise(random))
                    .authority("a" + noise(random))
                    .add("n" + noise(random), noise(random) + "v");
            var request = Http2Messages.request(headers, true);
            try {
                RequestHead.of(request, true);
            } catch (Rejection rejected) {
                continue;
            }
            accepted++;
            var wire = new EmbeddedChannel(new HttpRequestEncoder(), new HttpCodecs.RequestDecoder());
            wire.writeOutbound(request);
            wire.writeInbound((Object) wire.readOutbound());
            assertThat(wire.<HttpRequest>readInbound()).as("%s", headers).hasToString(request.toString());
            wire.finishAndReleaseAll();
        }
        assertThat(accepted).isBetween(100, 4_900);
    }

    private static String noise(Random random) {
        var characters = "abcdefgh \t\r\n\0:/@é";
        return random.nextBoolean() ? "" : characters.charAt(random.nextInt(characters.length())) + "z";
    }

    @Test
    void shouldLimitTheSizeOfHeaders() throws Exception {
        var client = through.http2().headers(1, GET + "|a=" + "x".repeat(HttpCodecs.HEADER_BYTES_MAX), true);
        assertThat(client.next()).isEqualTo("HEADERS 1 END :status=431");

        client.headers(3, GET + "|a=" + "x".repeat(HttpCodecs.HEADER_BYTES_MAX / 2), true);
        assertThat(through.accept().until("xxx")).startsWith("GET");
    }

    @Test
    void shouldLimitTheStreamsOfAConnection() throws Exception {
        serveQueued();
        var client = through.http2();
        int stream = 1;
        for (int i = 0; i < Http2ClientConnection.STREAMS_MAX; i++, stream += 2) {
            client.headers(stream, GET, true);
        }

        assertThat(client.headers(stream, GET, true).next()).isEqualTo("RESET " + stream + " REFUSED_STREAM");
        awaitWaiting(Http2ClientConnection.STREAMS_MAX);
        client.reset(1, Http2Error.CANCEL);
        awaitWaiting(Http2ClientConnection.STREAMS_MAX - 1);
    }

    @Test
    void shouldLimitTheResetsOfAConnection() throws Exception {
        serveQueued();
        var client = through.http2();
        int stream = 1;
        for (int i = 0; i < Http2ClientConnection.RESETS_MAX; i++, stream += 2) {
            client.headers(stream, GET, true).reset(stream, Http2Error.CANCEL);
        }
        assertThat(client.roundTrip()).isEmpty();

        client.headers(stream, GET, true).reset(stream, Http2Error.CANCEL);
        assertThat(client.next()).startsWith("GOAWAY").endsWith("ENHANCE_YOUR_CALM");
    }

    @Test
    void shouldHoldOneWindowOfAQueuedUploadAndThenForwardTheRest() throws Exception {
        int window = Http2ClientConnection.STREAM_WINDOW_BYTES;
        serveQueued();
        var client = through.http2();
        client.roundTrip();
        client.headers(1, POST + "|content-length=" + (window + 3), false).fill(1, window);
        awaitWaiting(1);
        assertThat(client.roundTrip()).isEmpty();
        assertThat(client.returned(1)).isZero();

        serveQueued(through.backend("one", false));
        var server = through.accept();
        server.head();
        server.socket().getInputStream().skipNBytes(window);
        Await.until("the window returns", () -> client.roundTrip().isEmpty() && client.returned(1) == window);
        client.data(1, "end", true);
        assertThat(server.until("end")).isEqualTo("end");
    }

    @Test
    void shouldStopReadingAResponseThatTheClientDoesNotTake() throws Exception {
        through.close();
        through = new ProxyFixture(TrustedClients.NONE, new ProxyConfig.Timeouts(LONG, Duration.ofSeconds(2), LONG));
        var client = through.http2().headers(1, GET, true);
        var server = through.accept().send("HTTP/1.1 200 OK||");
        var writer = new FutureTask<>(() -> server.send("x".repeat(32 << 20)));
        Thread.startVirtualThread(writer);

        client.next();
        client.take(Http2Peer.WINDOW_BYTES);
        assertThat(client.next()).isEqualTo("RESET 1 CANCEL");
        assertThat(writer).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(IOException.class);
    }

    @Test
    void shouldTimeOutEachStreamAndAnUnusedConnection() throws Exception {
        through.close();
        through = new ProxyFixture(TrustedClients.NONE, new ProxyConfig.Timeouts(LONG, Duration.ofSeconds(2), SHORT));
        var unused = through.http2();
        var client = through.http2().headers(1, POST, false).headers(3, GET, true);

        assertThat(client.next()).startsWith("HEADERS 3 :status=504");
        client.next();
        assertThat(client.next()).startsWith("HEADERS 1 :status=408");
        assertThat(List.of(unused.next(), unused.next(), unused.next())).endsWith("GOAWAY 0 NO_ERROR", "CLOSED");
    }

    @Test
    void shouldFinishItsStreamsWhenTheProxyStops() throws Exception {
        var client = through.http2().headers(1, GET, true);
        var server = through.accept();
        var stopped = through;
        through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);
        var stopping = new FutureTask<>(() -> {
            stopped.proxy.close();
            return true;
        });
        Thread.startVirtualThread(stopping);

        assertThat(client.next()).isEqualTo("GOAWAY " + Integer.MAX_VALUE + " NO_ERROR");
        assertThat(client.next()).isEqualTo("GOAWAY 1 NO_ERROR");
        server.send(OK);
        assertThat(List.of(client.next(), client.next(), client.next())).endsWith("DATA 1 END ok", "CLOSED");
        stopping.get();
        server.close();
    }

    private void serveQueued(Service.Backend... backends) throws IOException {
        through.serve(new Scale(1, 2_000, 60, true, 0, List.of()), backends);
    }

    private void awaitWaiting(int requests) {
        Await.until(
                "the queue's length",
                () -> through.masters.load().path("waiting").asInt() == requests);
    }
}
