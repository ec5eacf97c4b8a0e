package io.moorage.cli.migration.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSourceTest {
    private static final int BYTES_MAX = 100;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String authority = "127.0.0.1:" + server.getAddress().getPort();
    private final List<String> credentials = new CopyOnWriteArrayList<>();

    HttpSourceTest() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "MOOR_IMPORT_MESOS_USER, a:b, Basic YTpi",
        "MOOR_IMPORT_MESOS_TOKEN, t, Bearer t",
        "MOOR_IMPORT_MESOS_TOKEN, token=t, token=t",
        "MOOR_IMPORT_MARATHON_TOKEN, t, null",
        "MOOR_TOKEN, t, null"
    })
    void shouldFollowALeaderRedirectWithOnlyItsOwnCredentials(String variable, String value, String header) {
        serve(exchange -> {
            boolean leader = credentials.size() > 1;
            exchange.getResponseHeaders().add("Location", "//" + authority + "/state");
            exchange.sendResponseHeaders(leader ? 200 : 307, -1);
            exchange.close();
        });

        assertThat(get(Map.of(variable, value), HttpSource.RESPONSE_TIME_MAX).status())
                .isEqualTo(200);
        assertThat(credentials).containsExactly(header, header);
    }

    @ParameterizedTest
    @CsvSource({"/login, another path, 1", "/state, more than 5 times, 6"})
    void shouldRejectOtherRedirects(String location, String cause, int requests) {
        serve(exchange -> {
            exchange.getResponseHeaders().add("Location", location);
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });

        assertThat(failure(HttpSource.RESPONSE_TIME_MAX)).contains(cause);
        assertThat(credentials).hasSize(requests);
    }

    @Test
    void shouldRejectAnOversizedResponse() {
        serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[BYTES_MAX + 1]);
            exchange.close();
        });

        assertThat(failure(HttpSource.RESPONSE_TIME_MAX)).contains("larger than 100 bytes");
    }

    @Test
    void shouldGiveUpOnAResponseThatNeverEnds() {
        serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
        });

        assertThat(failure(Duration.ofMillis(200))).contains("was not complete after");
    }

    @Test
    void shouldReportAnUnreachableServer() {
        server.stop(0);

        assertThat(failure(HttpSource.RESPONSE_TIME_MAX)).contains("Nothing accepts connections");
    }

    private void serve(HttpHandler handler) {
        server.createContext("/", exchange -> {
            credentials.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            handler.handle(exchange);
        });
    }

    private String failure(Duration timeMax) {
        try {
            return "It succeeded: " + get(Map.of(), timeMax);
        } catch (FailedException failed) {
            return failed.why();
        }
    }

    private Answer get(Map<String, String> environment, Duration timeMax) {
        var invocation =
                new Invocation(System.out, System.err, environment, Path.of(""), InstantSource.system(), List.of());
        var access = new SourceAccess("mesos", invocation, Optional.empty());
        try (var source = new HttpSource("http://" + authority + "/", access, BYTES_MAX, timeMax)) {
            return source.get("/state");
        }
    }
}
