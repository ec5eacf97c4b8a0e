package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.Scale;
import io.moorage.testing.Await;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances with {@code proxy.http2}, such as gRPC servers. */
@Timeout(60)
@Tag("slow")
class Http2InstancesTest {
    private static final String GET = ":method=GET|:scheme=https|:authority=web.test|:path=/";
    private static final String CALL = GET.replace("GET", "POST") + "Api/Get|content-type=application/grpc|te=trailers";
    private static final String ACCEPTED = ":status=200|content-type=application/grpc";
    private static final String UNAVAILABLE = "grpc-status=14|grpc-message=The service did not respond.";

    private ProxyFixture through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);

    Http2InstancesTest() throws IOException {
        through.serve(Scale.NONE, through.backend("one", true));
    }

    @AfterEach
    void stop() throws IOException {
        through.close();
    }

    @Test
    void shouldStreamACallInBothDirections() throws Exception {
        var client = through.http2().headers(1, CALL, false);
        var server = Http2Peer.server(through.accept());
        assertThat(server.next())
                .startsWith("HEADERS 3 :method=POST|:scheme=http|:authority=web.test|:path=/Api/Get|")
                .contains("|te=trailers|", "|x-forwarded-for=127.0.0.1|")
                .doesNotContain("host=", "connection", "chunked");
        server.headers(3, ACCEPTED, false);
        assertThat(client.next()).isEqualTo("HEADERS 1 " + ACCEPTED);

        for (var message : List.of("a", "b")) {
            client.data(1, message, false);
            assertThat(server.next()).isEqualTo("DATA 3 " + message);
            server.data(3, message, false);
            assertThat(client.next()).isEqualTo("DATA 1 " + message);
        }
        client.data(1, "", true);
        assertThat(server.next()).isEqualTo("DATA 3 END ");
        server.headers(3, "grpc-status=0", true);
        assertThat(client.next()).isEqualTo("HEADERS 1 END grpc-status=0");
    }

    @Test
    void shouldKeepAResponseWithOnlyTrailersInOneFrameAndReuseTheConnection() throws Exception {
        var client = through.http2().headers(1, CALL, true);
        var server = accept().headers(3, ACCEPTED + "|grpc-status=5", true);
        assertThat(client.next()).isEqualTo("HEADERS 1 END " + ACCEPTED + "|grpc-status=5");

        client.headers(3, CALL, true);
        assertThat(server.next()).startsWith("HEADERS 5 END");
    }

    @Test
    void shouldServeAnHttp1Client() throws Exception {
        var client = through.http("POST / HTTP/1.1|Host: web.test|Content-Length: 2||up");
        var server = accept();
        assertThat(server.next()).isEqualTo("DATA 3 END up");
        server.headers(3, ":status=100", false).headers(3, ":status=200", false);
        server.data(3, "down", false).headers(3, "sum=2", true);

        assertThat(client.until("sum: 2||"))
                .isEqualTo("HTTP/1.1 100 Continue||HTTP/1.1 200 OK|transfer-encoding: chunked||4|down|0|sum: 2||");
    }

    @Test
    void shouldOpenAWebSocketWithHttp1() throws Exception {
        through.http("GET / HTTP/1.1|Host: web.test|Connection: Upgrade|Upgrade: websocket||");

        assertThat(through.accept().head()).startsWith("GET / HTTP/1.1|").contains("upgrade: websocket");
    }

    @Test
    void shouldPassOnACancellation() throws Exception {
        var client = through.http2().headers(1, CALL, false);
        var server = accept();
        server.roundTrip();

        client.reset(1, Http2Error.CANCEL);
        assertThat(server.next()).isEqualTo("RESET 3 CANCEL");
    }

    @Test
    void shouldDeliverAResponseThatWaitsForTheClientWhenTheInstanceStopsTheUpload() throws Exception {
        var client = through.http2().headers(1, CALL, false);
        var server = accept().headers(3, ACCEPTED, false);
        client.next();
        int sent = fillUntilStalled(server, 3, Http2Peer.WINDOW_BYTES);
        assertThat(sent).isBetween(2 * Http2Peer.WINDOW_BYTES, 5 * Http2Peer.WINDOW_BYTES);

        server.headers(3, "grpc-status=0", true).reset(3, Http2Error.NO_ERROR).roundTrip();
        client.data(1, "late", false)
                .returnWindow(0, sent)
                .returnWindow(1, sent)
                .take(sent);
        assertThat(client.next()).isEqualTo("HEADERS 1 END grpc-status=0");
    }

    @Test
    void shouldSlowAnUploadDownToItsInstanceWithoutDelayingOtherStreams() throws Exception {
        int window = Http2ClientConnection.STREAM_WINDOW_BYTES;
        var client = through.http2().headers(1, CALL, false);
        var server = accept();
        client.roundTrip();
        int sent = fillUntilStalled(client, 1, window);
        assertThat(sent).isBetween(window, 3 * window);

        client.headers(3, CALL, false).data(3, "other", false);
        assertThat(accept().next()).isEqualTo("DATA 3 other");
        client.data(1, "", true);
        server.returnWindow(0, sent).returnWindow(3, sent).take(sent);
        Await.until("the end", () -> server.next().startsWith("DATA 3 END"));
    }

    /** Sends until the window stays closed, and returns the bytes. Gives up at ten windows. */
    private static int fillUntilStalled(Http2Peer sender, int stream, int window) throws Exception {
        int sent = 0;
        for (int stalls = 0; stalls < 3 && sent < 10 * window; ) {
            int open = (int)
                    (Math.min(window + sender.returned(stream), Http2Peer.WINDOW_BYTES + sender.returned(0)) - sent);
            sender.fill(stream, open).roundTrip();
            sent += open;
            stalls = open == 0 ? stalls + 1 : 0;
        }
        return sent;
    }

    @Test
    void shouldSendNewCallsToTheNewInstanceAndHoldTheOldOneForItsCall() throws Exception {
        var client = through.http2().headers(1, CALL, true);
        var old = accept();

        through.serve(Scale.NONE, through.backend("two", true));
        client.headers(3, CALL, true);
        accept().headers(3, ACCEPTED, true);
        assertThat(client.next()).startsWith("HEADERS 3 END");
        through.proxy.poll();
        assertThat(through.masters.lastRequest()).endsWith("busy=one");

        old.headers(3, ACCEPTED, true);
        assertThat(client.next()).startsWith("HEADERS 1 END");
        Await.until("the release of the instance", () -> {
            through.proxy.poll();
            return through.masters.lastRequest().endsWith("busy=");
        });
    }

    @Test
    void shouldQueueTheCallsOfOneConnection() throws Exception {
        through.serve(new Scale(1, 3, 60, true, 0, List.of()), through.backend("one", true));
        var client = through.http2().headers(1, CALL, true).headers(3, CALL, true);
        var server = accept();
        Await.until("a call waits", () -> through.masters.load().path("waiting").asInt() == 1);

        server.goAway(3).headers(3, ACCEPTED, true);
        assertThat(client.next()).startsWith("HEADERS 1 END");
        accept().headers(3, ACCEPTED, true);
        assertThat(client.next()).startsWith("HEADERS 3 END");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLetTheClientRepeatACallThatTheInstanceRefused(boolean goesAway) throws Exception {
        var client = through.http2().headers(1, CALL, true);
        var unused = goesAway ? accept().goAway(0) : accept().reset(3, Http2Error.REFUSED_STREAM);

        assertThat(client.next()).isEqualTo("RESET 1 REFUSED_STREAM");
    }

    @Test
    void shouldRepeatARefusedGetItself() throws Exception {
        var client = through.http2().headers(1, GET, true);
        accept().goAway(0);
        accept().headers(3, ":status=204", true);

        assertThat(client.next()).isEqualTo("HEADERS 1 END :status=204");
    }

    @Test
    void shouldReportItsOwnErrorsAsStatusesOfGrpc() throws Exception {
        var client = through.http2().headers(1, CALL.replace("web.", "other."), true);
        assertThat(client.next()).startsWith("HEADERS 1 END " + ACCEPTED + "|grpc-status=12|grpc-message=No service");

        client.headers(3, CALL, true);
        accept().reset(3, Http2Error.INTERNAL_ERROR);
        assertThat(client.next()).isEqualTo("HEADERS 3 END " + ACCEPTED + "|" + UNAVAILABLE);

        client.headers(5, CALL, true);
        var server = accept().headers(3, ACCEPTED, false);
        client.next();
        server.peer.close();
        assertThat(client.next()).isEqualTo("HEADERS 5 END " + UNAVAILABLE);

        client.headers(7, CALL.replace("web.", "other.").replace("grpc", "grpc-web"), true);
        assertThat(client.next()).startsWith("HEADERS 7 :status=404");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {":status=abc", ":status=101", ":status=200|content-length=2", "a=b", ":status=200|a=1\r\nb: 2"})
    void shouldRejectAMalformedResponse(String response) throws Exception {
        var client = through.http("POST / HTTP/1.1|Host: web.test||");
        accept().headers(3, response, true);

        assertThat(client.head()).startsWith("HTTP/1.1 502");
    }

    @Test
    void shouldLogThatAnInstanceSpeaksHttp1() throws Exception {
        var client = through.http2().headers(1, CALL, true);
        through.accept().send("HTTP/1.1 400 Bad Request||");

        assertThat(client.next()).endsWith(UNAVAILABLE);
        Await.until("the cause", () -> through.accessLog.toString().contains("as 'proxy.http2' requires"));
    }

    @Test
    void shouldKeepQuietCallsThatOutlastTheTimeoutsOfOtherRequests() throws Exception {
        through.close();
        var second = Duration.ofSeconds(1);
        through = new ProxyFixture(TrustedClients.NONE, new ProxyConfig.Timeouts(LONG, second, second));
        through.serve(Scale.NONE, through.backend("one", true));
        var client = through.http2().headers(1, CALL, false);
        var uploading = accept();
        client.headers(3, CALL, true);
        var watching = accept();

        client.headers(5, GET, true);
        assertThat(client.next()).startsWith("HEADERS 5 :status=504");
        client.next();
        assertThat(client.roundTrip()).isEmpty();
        uploading.headers(3, ACCEPTED, false);
        assertThat(client.next()).isEqualTo("HEADERS 1 " + ACCEPTED);
        watching.headers(3, ACCEPTED, false);
        assertThat(client.next()).isEqualTo("HEADERS 3 " + ACCEPTED);
    }

    /** Returns the next connection, after the headers of its request. Netty's first stream is 3. */
    private Http2Peer accept() throws Exception {
        var server = Http2Peer.server(through.accept());
        assertThat(server.next()).startsWith("HEADERS 3");
        return server;
    }
}
