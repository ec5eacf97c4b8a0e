package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.GET;
import static io.moorage.discovery.proxy.ProxyFixture.OK;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.discovery.catalog.Service.HostRoute;
import io.moorage.testing.Await;
import io.moorage.testing.TestCertificate;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The field {@code proxy.login}. The hashes are from OpenSSL and the C library. */
class LoginTest {
    private static final String ANN = "staff:ann:$2y$04$abcdefghijklmnopqrstuuinwY/tkBVrn3xrxQI/TgnMHhkvl85RW";
    private static final String CHANGED = "staff:ann:$apr1$abc$Um0XAQFyyeCLyo.yHZeAC1";
    private static final String SESAME = basic("ann:sesame");
    private static final HostRoute WEB = new HostRoute("web.test", "", "", "", true);
    private static final Scale SLEEPS = new Scale(1, 5, 60, true, 0, List.of("/healthz"));

    private final ProxyFixture through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);

    LoginTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        through.close();
    }

    @ParameterizedTest
    @CsvSource({
        "$2a$04$abcdefghijklmnopqrstuuhC0bPoUtF5o8bp2gaL0R3/vQ51MSUoO",
        "$2b$04$abcdefghijklmnopqrstuuhC0bPoUtF5o8bp2gaL0R3/vQ51MSUoO",
        "$2y$04$abcdefghijklmnopqrstuuhC0bPoUtF5o8bp2gaL0R3/vQ51MSUoO",
        "$apr1$abc$Um0XAQFyyeCLyo.yHZeAC1",
        "$1$abcdefgh$g4Nxmbe7O4mxjpCSGCpQI0",
        "{SHA}bGkQtTTkOUsshX+8+f+zizTHrUw="
    })
    void shouldCheckEveryFormOfHash(String hash) {
        var login = Login.parse("staff:ann:" + hash);
        var password = new String("pä:ss".getBytes(UTF_8), ISO_8859_1);

        assertThat(login.accepts("ann:" + password)).isTrue();
        assertThat(List.of("Ann:" + password, "ann:" + password + "s", "ann:", "ann", "", "ann:" + hash))
                .noneMatch(login::accepts);
    }

    @Test
    void shouldAcceptAPasswordThatIsLongerThanBcryptReads() {
        assertThat(Login.parse("staff:ann:$2y$04$abcdefghijklmnopqrstuubzadhGtS2zEF.gu0yd0opP6cVzb.e0i")
                        .accepts("ann:" + "x".repeat(80)))
                .isTrue();
    }

    /** The rule: a damaged login accepts no password, and throws nothing. */
    @Test
    void shouldAcceptNoPasswordForAHashThatItCannotRead() {
        var pieces = List.of("$2y$", "$2", "$apr1$", "$1$", "{SHA}", "04$", "$", ":", "abc", "\r\n", "\"", "é");
        var random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            var text = random.ints(random.nextInt(6), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            var login = Login.parse((random.nextBoolean() ? "staff:ann:" : "") + text);

            assertThat(List.of("ann:", ":", "ann:" + text)).as(text).noneMatch(login::accepts);
            assertThat(login.realm()).doesNotContain("\"", "\n");
        }
    }

    @Test
    void shouldForwardOnlyARequestWithThePasswordAndLogNone() throws IOException {
        serve(ANN, true, WEB);
        var wrong = List.of(
                "",
                basic("ann:wrong"),
                basic("bob:sesame"),
                "Authorization: Basic !|",
                "Authorization: Bearer sesame|",
                SESAME + basic("bob:any"),
                basic("ann:" + "x".repeat(Logins.HEADER_CHARS_MAX)));

        for (int port : List.of(through.proxy.httpPort(), through.tcpPort)) {
            for (var header : wrong) {
                assertThat(through.connect(port).send(get(header)).head())
                        .startsWith("HTTP/1.1 401")
                        .containsIgnoringCase("WWW-Authenticate: Basic realm=\"staff\"");
            }
            var client = through.connect(port)
                    .send("POST /first HTTP/1.1|Host: web.test|%sContent-Length: 4||ping".formatted(SESAME));
            var instance = through.accept();
            assertThat(instance.until("ping")).startsWith("POST /first").contains(SESAME);
            instance.send(OK);
            client.until("ok");

            assertThat(client.send(GET).head())
                    .as("the next request of the connection")
                    .startsWith("HTTP/1.1 401");
        }
        Await.until(
                "the log has the requests", () -> through.accessLog.toString().contains("/first"));
        assertThat(through.accessLog.toString()).doesNotContain("sesame", "Basic");
    }

    @Test
    void shouldRejectAnAcceptedPasswordOnceItHasChanged() throws IOException {
        serve(ANN, true, WEB);
        var client = through.http(get(SESAME));
        through.accept().send(OK);
        client.until("ok");

        serve(CHANGED, true, WEB);

        assertThat(client.send(get(SESAME)).head()).startsWith("HTTP/1.1 401");
    }

    @Test
    void shouldProtectAWebSocket() throws IOException {
        var upgrade = "Connection: Upgrade|Upgrade: websocket|";
        serve(ANN, true, WEB);
        assertThat(through.http(get(upgrade)).head()).startsWith("HTTP/1.1 401");

        var client = through.http(get(upgrade + SESAME));
        var instance = through.accept();
        instance.head();
        instance.send("HTTP/1.1 101 Switching Protocols|" + upgrade + "|hello");

        assertThat(client.until("hello")).startsWith("HTTP/1.1 101");
    }

    @Test
    void shouldAskForThePasswordOnlyAfterTheRedirect() throws Exception {
        var certificate = TestCertificate.of("web.test");
        serve(ANN, true, new HostRoute("web.test", "", "", "tls", true));
        through.offer("web.test", "red", certificate);

        for (var path : List.of("/", ChallengeFeed.PREFIX + "token")) {
            assertThat(through.http(GET.replace("/ ", path + " ")).head()).startsWith("HTTP/1.1 308");
        }
        assertThat(through.https(TestCertificate.trusting(certificate), "web.test", "TLSv1.3")
                        .send(GET)
                        .head())
                .startsWith("HTTP/1.1 401");
    }

    @Test
    void shouldOpenNoPortInTcpMode() throws IOException {
        serve(ANN, true, WEB);
        through.connect(through.tcpPort).close();

        serve(ANN, false, WEB);

        Await.until("the port is closed", () -> {
            try {
                through.connect(through.tcpPort).close();
                return false;
            } catch (IOException e) {
                return e instanceof ConnectException;
            }
        });
        assertThat(through.http(GET).head()).startsWith("HTTP/1.1 401");
    }

    @Test
    void shouldPassNothingThatWaitsToAPortThatHasGotALogin() throws IOException {
        serve(SLEEPS, port("", false, WEB));
        var request = through.http(GET);
        var connection = through.connect(through.tcpPort);
        Await.until("both wait", () -> through.masters.load().path("waiting").asInt() == 2);

        serve(SLEEPS, port(ANN, true, WEB, through.backend()));

        assertThat(request.head()).startsWith("HTTP/1.1 503");
        assertThat(connection.rest()).isEmpty();
    }

    @Test
    void shouldTellNothingAboutASleepingServiceWithoutThePassword() throws IOException {
        serve(SLEEPS, port(ANN, true, WEB));

        assertThat(through.http(GET.replace("/ ", "/healthz ")).head()).startsWith("HTTP/1.1 401");
        assertThat(through.http(get(basic("ann:wrong"))).head()).startsWith("HTTP/1.1 401");
        through.http(get(SESAME));

        Await.until("one waits", () -> through.masters.load().path("waiting").asInt() == 1);
        assertThat(through.masters.load().path("peak").asInt()).isEqualTo(1);
    }

    @Test
    void shouldLimitTheWaitingChecksButNotAnAcceptedPassword() throws Rejection {
        var hasher = Executors.newSingleThreadExecutor();
        var blocked = new CompletableFuture<Boolean>();
        try (var logins = new Logins(hasher)) {
            // given
            admit(logins, ANN, "ann:sesame");
            hasher.execute(blocked::join);
            Await.until("the password is accepted", () -> status(logins, ANN, "ann:sesame") == 200);

            // when
            for (int i = 0; i < Logins.WAITING_PER_LOGIN_MAX; i++) {
                admit(logins, ANN, "ann:" + i);
            }

            // then
            assertThat(status(logins, ANN, "ann:more")).isEqualTo(429);
            assertThat(status(logins, ANN, "ann:sesame")).isEqualTo(200);
            assertThat(admit(logins, ANN, "ann:0")).as("a shared check").isInstanceOf(PendingLease.class);
            for (int i = Logins.WAITING_PER_LOGIN_MAX; i < Logins.WAITING_MAX; i++) {
                admit(logins, i + ANN, "ann:any");
            }
            assertThatExceptionOfType(Rejection.class)
                    .isThrownBy(() -> admit(logins, CHANGED, "ann:any"))
                    .withMessageContaining("Too many");
        } finally {
            blocked.complete(true);
        }
    }

    /** Returns 0 for a request that waits for its check. */
    private static int status(Logins logins, String login, String credentials) {
        try {
            admit(logins, login, credentials);
            return 0;
        } catch (Rejection rejection) {
            return rejection.status();
        }
    }

    private static Lease admit(Logins logins, String login, String credentials) throws Rejection {
        var headers = new DefaultHttpHeaders().add("Authorization", "basic " + base64(credentials));
        return logins.admit(Login.parse(login), headers, () -> {
            throw new Rejection(200, "Admitted.");
        });
    }

    private void serve(String login, boolean http, HostRoute route) throws IOException {
        serve(Scale.NONE, port(login, http, route, through.backend()));
    }

    private void serve(Scale scale, Service.Port port) throws IOException {
        through.masters.serve(new Service("/web", List.of(port), List.of(), 0, List.of(), scale, false));
        through.proxy.poll();
    }

    private Service.Port port(String login, boolean http, HostRoute route, Service.Backend... backends) {
        return new Service.Port(
                through.tcpPort,
                http,
                List.of(),
                List.of(),
                List.of(backends),
                List.of(route),
                List.of(),
                0,
                login,
                false,
                false,
                false,
                Service.Canary.NONE);
    }

    private static String get(String headers) {
        return "GET / HTTP/1.1|Host: web.test|" + headers + "|";
    }

    private static String basic(String credentials) {
        return "Authorization: Basic " + base64(credentials) + "|";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
