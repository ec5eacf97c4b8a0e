package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.GET;
import static io.moorage.discovery.proxy.ProxyFixture.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The proxy in front of a service that follows its requests. */
@Tag("slow")
class RequestQueueTest {
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Scale SCALE = scale(1, 3, 60, 0);

    private final ProxyFixture fixture = new ProxyFixture(
            TrustedClients.NONE, new ProxyConfig.Timeouts(SHORT, ProxyFixture.LONG, ProxyFixture.LONG));
    private final List<AutoCloseable> open = new ArrayList<>();
    private final Instance first = new Instance("first", 0);
    private final Instance second = new Instance("second", 0);

    private final class Instance {
        final ServerSocket server;
        final Service.Backend backend;

        Instance(String key, int port) throws IOException {
            server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
            server.setSoTimeout(20_000);
            open.add(server);
            backend = new Service.Backend(key, "127.0.0.1", server.getLocalPort());
        }

        Peer accept() throws IOException {
            var socket = server.accept();
            socket.setSoTimeout(20_000);
            open.add(socket);
            return new Peer(socket);
        }
    }

    RequestQueueTest() throws IOException {}

    @AfterEach
    void close() throws Exception {
        for (var one : open) {
            one.close();
        }
        fixture.close();
    }

    private static Scale scale(int concurrency, int queue, int waitSeconds, int retryAfterSeconds) {
        return new Scale(concurrency, queue, waitSeconds, true, retryAfterSeconds, List.of("/healthz"));
    }

    private void serve(Scale scale, Service.Backend... backends) throws IOException {
        var port = new Service.Port(
                fixture.tcpPort, false, List.of("web.test"), List.of(), List.of(backends), List.of(), List.of());
        fixture.masters.serve(new Service("/web", List.of(port), List.of(), 0, List.of(), scale, false));
        fixture.proxy.poll();
    }

    private void awaitLoad(int running, int waiting) {
        Await.until(
                "the masters know the load",
                () -> fixture.masters.load().path("running").asInt(-1) == running
                        && fixture.masters.load().path("waiting").asInt(-1) == waiting);
    }

    private Peer get(String path) throws IOException {
        return fixture.http(GET.replace("/ ", path + " "));
    }

    @Test
    void shouldHoldARequestWithItsBodyUntilAnInstanceIsReady() throws IOException {
        serve(SCALE);
        var client = fixture.http("POST / HTTP/1.1|Host: web.test|Content-Length: 4||ping");
        awaitLoad(0, 1);

        serve(SCALE, first.backend);

        var instance = first.accept();
        assertThat(instance.until("ping")).startsWith("POST / ");
        instance.send(OK);
        assertThat(client.until("||ok")).startsWith("HTTP/1.1 200");
        awaitLoad(0, 0);
        Await.until("the request is reported", () -> fixture.masters.total("requests") == 1);
    }

    @Test
    void shouldPassAWaitingRequestToTheServiceThatTakesOverItsRoute() throws IOException {
        serve(SCALE);
        var client = get("/");
        awaitLoad(0, 1);

        serveSuccessor(List.of());

        var instance = second.accept();
        instance.until("||");
        instance.send(OK);
        assertThat(client.until("||ok")).startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldPassNoRequestToASuccessorWithAnotherAddressList() throws IOException {
        serve(SCALE);
        var client = get("/");
        awaitLoad(0, 1);

        serveSuccessor(List.of("192.0.2.0/24"));

        assertThat(client.until("||")).startsWith("HTTP/1.1 503");
    }

    private void serveSuccessor(List<String> allowed) throws IOException {
        var port =
                new Service.Port(0, false, List.of("web.test"), List.of(), List.of(second.backend), List.of(), allowed);
        fixture.masters.serve(new Service("/new", List.of(port), List.of(), 0));
        fixture.proxy.poll();
    }

    @Test
    void shouldNotFloodTheFirstInstanceButKeepRequestsForTheNext() throws IOException {
        serve(SCALE);
        for (int i = 1; i <= 3; i++) {
            get("/" + i);
            awaitLoad(0, i);
        }

        serve(SCALE, first.backend);
        var busy = first.accept();
        assertThat(busy.head()).startsWith("GET /1 ");
        awaitLoad(1, 2);
        serve(SCALE, first.backend, second.backend);

        assertThat(second.accept().head()).startsWith("GET /2 ");
        assertThat(busy.send(OK).head()).startsWith("GET /3 ");
    }

    @Test
    void shouldChooseTheLeastBusyInstanceAlsoAfterTheRoutesChange() throws IOException {
        var wide = scale(10, 3, 60, 0);
        serve(wide, first.backend);
        get("/");
        get("/");
        awaitLoad(2, 0);

        serve(wide, first.backend, second.backend);
        get("/");
        get("/");

        assertThat(Stream.of(second.accept().head(), second.accept().head())).allMatch(head -> head.startsWith("GET"));
    }

    @Test
    void shouldRejectBeyondTheQueueAndKeepServingThoseInIt() throws IOException {
        serve(scale(1, 1, 60, 0));
        var queued = get("/");
        awaitLoad(0, 1);

        assertThat(get("/").head()).startsWith("HTTP/1.1 503").containsIgnoringCase("Retry-After: 1|");

        serve(scale(1, 1, 60, 0), first.backend);
        var instance = first.accept();
        instance.head();
        instance.send(OK);
        assertThat(queued.head()).startsWith("HTTP/1.1 200");
        Await.until("the rejection is reported", () -> fixture.masters.total("rejected") == 1);
    }

    @Test
    void shouldRejectWaitingRequestsWhenTheStartFailsOrTheWaitEnds() throws IOException {
        serve(SCALE);
        var client = get("/");
        awaitLoad(0, 1);

        serve(scale(1, 3, 60, 8));

        assertThat(client.head()).startsWith("HTTP/1.1 503").containsIgnoringCase("Retry-After: 8|");
        assertThat(get("/healthz").head()).startsWith("HTTP/1.1 503");
        serve(scale(1, 3, 1, 0));
        assertThat(get("/").rest()).contains("503", "in time");
    }

    @Test
    void shouldWaitLongerThanTheTimeoutForAResponse() throws IOException {
        try (var impatient =
                new ProxyFixture(TrustedClients.NONE, new ProxyConfig.Timeouts(SHORT, ProxyFixture.LONG, SHORT))) {
            var port = new Service.Port(0, false, List.of("web.test"), List.of(), List.of(), List.of(), List.of());
            impatient.masters.serve(
                    new Service("/web", List.of(port), List.of(), 0, List.of(), scale(1, 3, 2, 0), false));
            impatient.proxy.poll();

            assertThat(impatient.http(GET).head()).startsWith("HTTP/1.1 503");
        }
    }

    @Test
    void shouldStopCountingClientsThatLeaveWhileTheyWaitOrStream() throws IOException {
        serve(SCALE, first.backend);
        var streaming = get("/");
        var instance = first.accept();
        instance.head();
        instance.send("HTTP/1.1 200 OK|Transfer-Encoding: chunked||1|a|");
        assertThat(streaming.until("1|a|")).startsWith("HTTP/1.1 200");
        var closing = get("/");
        var resetting = get("/");
        awaitLoad(1, 2);

        closing.close();
        resetting.reset();
        awaitLoad(1, 0);
        streaming.reset();

        awaitLoad(0, 0);
    }

    @Test
    void shouldAnswerHealthChecksWithoutWakingTheService() throws IOException {
        serve(SCALE);
        assertThat(get("/healthz?full=1").head()).startsWith("HTTP/1.1 200");
        serve(SCALE, first.backend);
        get("/healthz");
        assertThat(first.accept().head()).startsWith("GET /healthz ");

        get("/");

        awaitLoad(1, 0);
        assertThat(fixture.masters.load().path("peak").asInt()).isEqualTo(1);
    }

    @Test
    void shouldKeepTryingAnInstanceThatDoesNotListenYet() throws IOException {
        int port = Ports.free();
        serve(SCALE, new Service.Backend("late", "127.0.0.1", port));
        var client = fixture.http("POST / HTTP/1.1|Host: web.test|Content-Length: 0||");
        awaitLoad(0, 1);

        var instance = new Instance("late", port).accept();
        instance.head();
        instance.send(OK);

        assertThat(client.head()).startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldWakeForAWebSocketAndReportItsInstanceBeyondTheDrainTimeout() throws IOException {
        serve(SCALE);
        var client = fixture.http("GET / HTTP/1.1|Host: web.test|Connection: Upgrade|Upgrade: websocket||");
        awaitLoad(0, 1);
        serve(SCALE, first.backend);
        var instance = first.accept();
        instance.head();
        instance.send("HTTP/1.1 101 Switching Protocols|Connection: Upgrade|Upgrade: websocket||");
        client.head();

        serve(SCALE);

        Await.until(
                "the drain has timed out", () -> fixture.masters.lastRequest().endsWith("busy=&lingering=first"));
        client.send("frame");
        assertThat(instance.until("frame")).isEqualTo("frame");
        awaitLoad(1, 0);
        instance.close();
        client.close();
        awaitLoad(0, 0);
    }

    @Test
    void shouldHoldTcpConnectionsAndNotLimitThemByConcurrency() throws IOException {
        serve(SCALE);
        fixture.connect(fixture.tcpPort).send("early");
        fixture.connect(fixture.tcpPort).send("early");
        awaitLoad(0, 2);

        serve(SCALE, first.backend);

        assertThat(first.accept().until("early") + first.accept().until("early"))
                .isEqualTo("earlyearly");
    }

    @Test
    void shouldReleaseWaitingRequestsOfARemovedService() throws IOException {
        serve(SCALE);
        var client = get("/");
        awaitLoad(0, 1);

        fixture.masters.serve();

        assertThat(client.head()).startsWith("HTTP/1.1 503");
    }

    @Test
    void shouldReportAgainAfterAnOutageOfTheMasters() throws IOException {
        serve(scale(1, 1, 60, 0));
        fixture.masters.stop();
        var one = get("/");
        var other = get("/");
        Await.until(
                "one is rejected",
                () -> one.socket().getInputStream().available()
                                + other.socket().getInputStream().available()
                        > 0);

        fixture.masters.start();

        awaitLoad(0, 1);
        Await.until("the rejection is reported", () -> fixture.masters.total("rejected") == 1);
    }
}
