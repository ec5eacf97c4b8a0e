package io.moorage.endpoints.logging;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Runs Vert.x's client, because the filter depends on the name and the text with which it logs. */
class UnfinishedRequestLogTest {
    private final Vertx vertx = Vertx.vertx();
    private final LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final LibraryLogFilter filter = new LibraryLogFilter();
    private final CompletableFuture<ILoggingEvent> logged = new CompletableFuture<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLoggerName().endsWith("HttpClientRequestImpl")) {
                logged.complete(event);
            }
        }
    };

    @BeforeEach
    void configureLogsAsAServerDoes() {
        appender.start();
        logs.getLogger("ROOT").addAppender(appender);
        logs.getLogger("io.vertx").setLevel(Level.WARN);
        logs.getLogger("io.moorage.library").setLevel(Level.DEBUG);
        logs.addTurboFilter(filter);
    }

    @AfterEach
    void close() throws Exception {
        logs.getTurboFilterList().remove(filter);
        logs.getLogger("io.moorage.library").setLevel(null);
        logs.getLogger("io.vertx").setLevel(null);
        logs.getLogger("ROOT").detachAppender(appender);
        vertx.close().await(20, SECONDS);
    }

    @ParameterizedTest
    @CsvSource({"reset, Stream reset", "timeout, timeout period", "close, Connection was closed"})
    void shouldLeaveTheReportOfAFailedRequestToItsCaller(String end, String message) throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var client = vertx.createHttpClient();
            var request = client.request(HttpMethod.PUT, server.getLocalPort(), "127.0.0.1", "/")
                    .await(20, SECONDS);
            request.setChunked(true).write("half").await(20, SECONDS);

            switch (end) {
                case "reset" -> request.reset();
                case "timeout" -> request.idleTimeout(1);
                default -> request.connection().close();
            }

            assertThatThrownBy(() -> request.response().await(20, SECONDS)).hasMessageContaining(message);
            assertThat(logged.get(20, SECONDS).getLevel()).isEqualTo(Level.DEBUG);
            client.close().await(20, SECONDS);
        }
    }
}
