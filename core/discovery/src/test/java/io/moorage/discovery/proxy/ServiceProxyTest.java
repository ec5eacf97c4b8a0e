package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.discovery.catalog.FakeMasters;
import io.moorage.discovery.catalog.Service;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ServiceProxyTest {
    private final FakeMasters masters = new FakeMasters();
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final CompletableFuture<HttpServerResponse> held = new CompletableFuture<>();
    private final Service.Backend one = backend("one");
    private final Service.Backend two = backend("two");
    private final Set<String> crashed = ConcurrentHashMap.newKeySet();
    private ServiceProxy proxy;
    private int servicePort;

    @BeforeEach
    void start() throws IOException {
        proxy = ServiceProxy.start(
                ProxyFixture.config(Set.of("public"), TrustedClients.NONE, ProxyFixture.PATIENT),
                () -> masters,
                new RequestLog(Optional.empty()));
        servicePort = Ports.free();
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        vertx.close().await();
    }

    @Test
    void shouldBalanceByHostNameAndKeepItsRoutesWithoutAMaster() throws IOException {
        serve(false, one, two);
        masters.stop();
        assertThatThrownBy(proxy::poll).isInstanceOf(IOException.class);

        assertThat(get("/a%20b?c") + get("/a%20b?c")).contains("one WEB.test:80 127.0.0.1 /a%20b?c", "two WEB.test:80");
        assertThat(read(send(proxy.httpPort(), "GET / HTTP/1.0\r\nHost: private.test\r\n\r\n")))
                .contains(" 404 ");
    }

    @Test
    void shouldSendABodyToAnotherInstanceIfOneRefusesTheConnection() throws IOException {
        var dead = new Service.Backend("dead", "127.0.0.1", Ports.free());
        serve(true, dead, one);

        for (int port : List.of(proxy.httpPort(), servicePort)) {
            assertThat(read(send(port, head("POST /") + "Transfer-Encoding: chunked\r\n\r\n4\r\nbody\r\n0\r\n\r\n")))
                    .endsWith("127.0.0.1 / body");
        }
        serve(true, dead);
        assertThat(get("/")).contains(" 502 ");
        serve(true);
        assertThat(get("/")).contains(" 503 ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldAWithdrawnInstanceUntilItsRequestEnds(boolean http) throws IOException {
        serve(http, one);
        var slow = send(servicePort, head("POST /hold") + "Content-Length: 1\r\n\r\nx");
        var response = held.join();

        serve(http, two);
        assertThat(get("/")).contains("two ");
        masters.serve();
        proxy.poll();
        proxy.poll();
        assertThat(masters.lastRequest()).endsWith("busy=one");

        response.end("late");
        assertThat(read(slow)).endsWith("late");
        Await.until("the release of the instance", () -> {
            proxy.poll();
            return masters.lastRequest().endsWith("busy=");
        });
    }

    @Test
    void shouldNotRepeatAPostOrCompleteATruncatedResponse() throws IOException {
        serve(false, one, two);
        var post = send(proxy.httpPort(), head("POST /hold") + "\r\n");

        held.join().reset();

        assertThat(read(post)).contains(" 502 ");
        assertThat(get("/truncate")).endsWith("part\r\n");
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 2", "4, 2"})
    void shouldNotRepeatARequestOnTheLastInstance(int instances, int reached) throws IOException {
        serve(
                false,
                IntStream.range(0, instances).mapToObj(i -> backend("b" + i)).toArray(Service.Backend[]::new));

        assertThat(get("/fatal")).contains(" 502 ");
        assertThat(crashed).hasSize(reached);
    }

    @Test
    void shouldRespondWith502IfOneOfTwoInstancesExitsDuringARequest() throws IOException {
        Socket client;
        Socket connection;
        try (var dying = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var backend = new Service.Backend("dying", "127.0.0.1", dying.getLocalPort());
            serve(false, backend);
            client = send(proxy.httpPort(), head("GET /") + "\r\n");
            connection = dying.accept();
            serve(false, backend, one);
        }
        connection.close();

        assertThat(read(client)).contains(" 502 ");
        assertThat(get("/")).contains("one ");
    }

    @Test
    void shouldCarryWebSockets() throws IOException {
        serve(true, one);
        var echo = new CompletableFuture<String>();
        // Vert.x closes a client once it is unreachable.
        var client = vertx.createWebSocketClient();
        var socket = client.webSocket().textMessageHandler(echo::complete);

        socket.connect(servicePort, "127.0.0.1", "/")
                .compose(open -> open.writeTextMessage("hello"))
                .await();

        assertThat(echo).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("hello");
        socket.close().await();
        client.close().await();
    }

    @Test
    void shouldOpenAServicePortOnceItIsFree() throws IOException {
        try (var occupant = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            servicePort = occupant.getLocalPort();
            serve(false, one);
        }
        proxy.poll();

        assertThat(read(send(servicePort, head("GET /") + "\r\n"))).contains("one WEB.test:80 null");
    }

    @Test
    void shouldKeepAServicePortOpenWhenItChangesBetweenTcpAndHttp() throws IOException {
        for (boolean http : List.of(false, true, false, true)) {
            serve(http, one);

            assertThat(read(send(servicePort, head("GET /") + "\r\n")))
                    .as("only HTTP mode adds X-Forwarded-For")
                    .contains("one WEB.test:80 " + (http ? "127.0.0.1" : "null"));
        }
    }

    private void serve(boolean http, Service.Backend... backends) throws IOException {
        masters.serve(new Service(
                "/web",
                List.of(
                        new Service.Port(
                                servicePort,
                                http,
                                List.of("web.test"),
                                List.of("public"),
                                List.of(backends),
                                List.of(),
                                List.of()),
                        new Service.Port(
                                0, true, List.of("private.test"), List.of(), List.of(backends), List.of(), List.of())),
                List.of(),
                0));
        proxy.poll();
    }

    private Service.Backend backend(String name) {
        var server = vertx.createHttpServer()
                .webSocketHandler(socket -> socket.textMessageHandler(socket::writeTextMessage))
                .requestHandler(request -> request.body().onSuccess(body -> {
                    var response = request.response();
                    switch (request.path()) {
                        case "/fatal" -> {
                            crashed.add(name);
                            request.connection().close();
                        }
                        case "/hold" -> held.complete(response);
                        case "/truncate" ->
                            response.setChunked(true).write("part").onComplete(done -> response.reset());
                        default ->
                            response.end(String.join(
                                    " ",
                                    name,
                                    request.getHeader("host"),
                                    request.getHeader("x-forwarded-for"),
                                    request.uri(),
                                    body.toString()));
                    }
                }));
        return new Service.Backend(
                name, "127.0.0.1", server.listen(0, "127.0.0.1").await().actualPort());
    }

    private String get(String path) throws IOException {
        return read(send(proxy.httpPort(), head("GET " + path) + "\r\n"));
    }

    private static String head(String request) {
        return request + " HTTP/1.1\r\nHost: WEB.test:80\r\nConnection: close\r\n";
    }

    private static Socket send(int port, String request) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String read(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
