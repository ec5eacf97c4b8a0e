package io.moorage.master.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorWebhookTest {
    @ParameterizedTest
    @CsvSource({
        "https://key.hooks.example.org/key?key, *.example.org",
        "http://127.0.0.1:81/key, 127.0.0.1:81",
        "http://chat/key, chat"
    })
    void shouldShowNoSecretPart(String url, String shown) {
        assertThat(OperatorWebhook.parse(url).orElseThrow()).hasToString(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "chat/key", "ftp://chat", "http://user:key@chat", "http://chat:99999", "http://chat/a b"})
    void shouldRejectAnInvalidUrl(String url) {
        assertThat(OperatorWebhook.parse(url)).isEmpty();
    }

    @Test
    void shouldNameTheReceiverAndTheCauseButNotThePath() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(410, -1);
            exchange.close();
        });
        server.start();
        var address = "127.0.0.1:" + server.getAddress().getPort();
        var webhook = OperatorWebhook.parse("http://" + address + "/key").orElseThrow();
        try {
            assertThat(webhook.post("{}")).contains("The webhook at %s responded with status 410.".formatted(address));
        } finally {
            server.stop(0);
        }
        assertThat(webhook.post("{}")).contains("Cannot reach the webhook at %s: ConnectException.".formatted(address));
    }
}
