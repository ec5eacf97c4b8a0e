package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.GET;
import static io.moorage.discovery.proxy.ProxyFixture.OK;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the proxy reports for requests over real sockets. */
class RequestCountsTest {
    private static final String POST = "POST / HTTP/1.1|Host: web.test|Content-Length: 0||";
    private static final String CHUNKED = "HTTP/1.1 200 OK|Transfer-Encoding: chunked||";

    private final ProxyFixture through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);

    RequestCountsTest() throws IOException {}

    @BeforeEach
    void serveTheFirstRelease() throws IOException {
        release("a");
    }

    @AfterEach
    void close() throws IOException {
        through.close();
    }

    @Test
    void shouldCountErrorsForTheReleaseOfTheChosenInstance() throws IOException {
        respond("missing", "HTTP/1.1 404 Not Found|Content-Length: 0||");
        respond("failing", "HTTP/1.1 500 Oops|Content-Length: 0||");
        respond("silent", "");
        respond("cut", "HTTP/1.1 200 OK|Content-Length: 9||ok");
        through.serve(false, List.of("192.0.2.0/24"));
        assertThat(through.http(GET).head()).startsWith("HTTP/1.1 403");
        assertThat(through.http("GET / HTTP/1.1|Host: other.test||").head()).startsWith("HTTP/1.1 404");

        assertThat(errorsAfter(5)).isEqualTo(Map.of("missing", 0, "failing", 1, "silent", 1, "cut", 1, "", 0));
        assertThat(through.masters.samples())
                .allMatch(sample -> sample.path("id").asText().equals("/web"));
    }

    @Test
    void shouldCountTheServerSideStatusesOfGrpcAsErrors() throws IOException {
        for (int status = 0; status <= 16; status++) {
            respond("trailer" + status, CHUNKED + "0|grpc-status: " + status + "||");
        }
        respond("header", "HTTP/1.1 200 OK|grpc-status: 14|Content-Length: 0||");
        respond("nonsense", CHUNKED + "0|grpc-status: x||");

        var errors = errorsAfter(19);

        assertThat(errors.keySet().stream().filter(release -> errors.get(release) > 0))
                .containsExactlyInAnyOrder("trailer2", "trailer13", "trailer14", "trailer15", "header");
    }

    @Test
    void shouldNotBlameAnInstanceForAClientThatLeft() throws IOException {
        var resetting = through.http(POST);
        var first = through.accept();
        first.head();
        resetting.reset();
        first.rest();
        release("b");
        var closing = through.http(POST).halfClose();
        var second = through.accept();
        second.rest();
        second.send("HTTP/1.1 500 Cancelled|Content-Length: 0||").close();
        closing.rest();

        assertThat(errorsAfter(2)).isEqualTo(Map.of("a", 0, "b", 0));
    }

    @Test
    void shouldTimeAStreamAndAWebSocketOnlyUntilTheResponseBegins() throws IOException {
        long began = System.nanoTime();
        var reader = through.http(GET);
        var stream = through.accept().send(CHUNKED);
        reader.head();
        var socket = through.http("GET / HTTP/1.1|Host: web.test|Connection: Upgrade|Upgrade: websocket||");
        through.accept().send("HTTP/1.1 101 Switching Protocols|Connection: Upgrade|Upgrade: websocket||");
        assertThat(socket.head()).startsWith("HTTP/1.1 101");
        long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - began);

        // The open WebSocket is reported, while the stream continues.
        assertThat(errorsAfter(1)).isEqualTo(Map.of("a", 0));
        stream.send("0||");

        assertThat(errorsAfter(2)).isEqualTo(Map.of("a", 0));
        assertThat((long) through.masters.total("latencySumMicros")).isBetween(1L, micros);
    }

    @Test
    void shouldNotTimeAnUpload() throws IOException {
        long began = System.nanoTime();
        var client = through.http("POST / HTTP/1.1|Host: web.test|Content-Length: 2||<");
        var instance = through.accept();
        instance.until("<");
        long pauseBegan = System.nanoTime();
        through.serve(false, List.of("192.0.2.0/24"));
        through.http(GET).head();
        errorsAfter(1);
        long pause = System.nanoTime() - pauseBegan;

        client.send(">");
        instance.until(">");
        instance.send(OK);
        client.head();

        long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - began - pause);
        errorsAfter(2);
        assertThat((long) through.masters.total("latencySumMicros")).isBetween(1L, micros);
    }

    @Test
    void shouldCountATcpConnectionAsOneRequestAndReportItAfterAnOutage() throws IOException {
        through.masters.stop();
        var client = through.connect(through.tcpPort);
        through.accept().send("hello");
        client.until("hello");

        through.masters.start();

        assertThat(errorsAfter(1)).isEqualTo(Map.of("a", 0));
    }

    @Test
    void shouldLoseNoCountWhileSamplesAreTaken() {
        var counts = new RequestCounts();
        var writers = CompletableFuture.allOf(Stream.of("a", "a", "b")
                .map(release -> CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 100_000; i++) {
                                counts.of("/web").of(release).add(i % 10 == 0, i * 1_000L);
                            }
                        },
                        action -> Thread.ofPlatform().start(action)))
                .toArray(CompletableFuture[]::new));
        long requests = 0;
        long errors = 0;
        // An idle release is dropped after 300 samples.
        for (int round = 0; round < 200; round++) {
            if (round == 199) {
                writers.join();
            }
            for (var sample : counts.take(() -> Set.of("/web"))) {
                assertThat(timed(sample)).isEqualTo(sample.path("requests").asLong());
                requests += sample.path("requests").asLong();
                errors += sample.path("errors").asLong();
            }
        }

        assertThat(List.of(requests, errors)).containsExactly(300_000L, 30_000L);
    }

    @Test
    void shouldDropAnIdleWorkloadOnlyOnceItHasNoRoute() {
        var counts = new RequestCounts();
        for (var id : List.of("/kept", "/gone")) {
            counts.of(id).byStatus.increment(200);
            counts.of(id).of("a").add(false, 1);
        }

        for (int second = 0; second <= 300; second++) {
            counts.take(() -> Set.of("/kept"));
        }

        assertThat(counts.metrics()).contains("{app=\"/kept\",code=\"200\"} 1").doesNotContain("/gone");
    }

    private static long timed(JsonNode sample) {
        return sample.path("latencyMicros")
                .valueStream()
                .mapToLong(bucket -> bucket.path(1).asLong())
                .sum();
    }

    private void release(String release) throws IOException {
        through.release = release;
        through.serve();
    }

    /** Has an instance of a release send a response, and close its connection. */
    private void respond(String release, String response) throws IOException {
        release(release);
        var client = through.http("POST / HTTP/1.1|Host: web.test|Connection: close|Content-Length: 0||");
        var instance = through.accept();
        instance.head();
        instance.send(response).close();
        client.rest();
    }

    /** Waits for the reports of a number of requests, and returns their errors by release. */
    private Map<String, Integer> errorsAfter(int requests) {
        Await.atMost(ProxyFixture.LONG).until("the reports", () -> through.masters.total("requests") == requests);
        return through.masters.samples().stream()
                .collect(Collectors.toMap(
                        sample -> sample.path("release").asText(),
                        sample -> sample.path("errors").asInt(),
                        Integer::sum));
    }
}
