package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.FetchUri;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks downloads against a server that sends scripted bytes. */
class DownloaderTest {
    private static final String OK = "200 OK\nContent-Encoding: gzip\nContent-Length: 2\n\nok";

    private final List<String> received = new CopyOnWriteArrayList<>();

    @TempDir
    Path sandbox;

    private ServerSocket server;
    private String address;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        address = "127.0.0.1:" + server.getLocalPort();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 1000\n\nshort",
                "Transfer-Encoding: chunked\n\n9\nshort",
                "Transfer-Encoding: chunked\n\n5\nshort\n"
            })
    void shouldDetectTruncation(String rest) {
        respond("200 OK\n" + rest);

        assertThatThrownBy(() -> fetch("http://" + address + "/x", Map.of())).hasMessageContaining("truncated");
    }

    @Test
    void shouldSendUrlsAsCurlDoes() throws Exception {
        respond("302 Found\nLocation: /my file-ä\n\n", OK);

        fetch("http://u:a+b@" + address + "//x?a=b|c&d={%}", Map.of());

        assertThat(received)
                .containsSubsequence(
                        "GET //x?a=b|c&d={%} HTTP/1.1",
                        "GET /my%20file-%C3%A4 HTTP/1.1", "Authorization: Basic dTphK2I=");
        assertThat(sandbox.resolve("x")).hasContent("ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "ftp"})
    void shouldFetchThroughAProxy(String scheme) throws Exception {
        respond(OK);
        var url = scheme + "://" + address + "/x?a|b";

        fetch(url, Map.of(scheme + "_proxy", "u:a+b@" + address));

        assertThat(received).contains("GET " + url + " HTTP/1.1", "Proxy-Authorization: Basic dTphK2I=");
        assertThat(sandbox.resolve("x")).hasContent("ok");
    }

    @Test
    void shouldAuthenticateToAProxyForHttps() {
        respond("403 Forbidden\nContent-Length: 0\n\n");

        assertThatThrownBy(() -> fetch("https://" + address + "/x", Map.of("https_proxy", "u:a+b@" + address)))
                .hasMessageContaining("403 through proxy");
        assertThat(received).contains("CONNECT " + address + " HTTP/1.1", "Proxy-Authorization: Basic dTphK2I=");
    }

    @Test
    void shouldLimitRedirects() {
        respond(Collections.nCopies(51, "302 Found\nLocation: x\n\n").toArray(String[]::new));

        assertThatThrownBy(() -> fetch("http://" + address + "/x", Map.of()))
                .hasMessageContaining("too many redirects");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"http://u:a@secret@h:bad/x?secret|", "http://u:secret/secret@h/x", "http://h:99999/x?a@secret"})
    void shouldKeepSecretsOutOfErrors(String url) {
        assertThatThrownBy(() -> fetch(url, Map.of()))
                .hasMessageContaining("port")
                .hasMessageNotContaining("secret");
    }

    @Test
    void shouldCopyAFileUrlWithSpaces(@TempDir Path source) throws Exception {
        fetch("file://" + Files.writeString(source.resolve("a b+c"), "ok"), Map.of());

        assertThat(sandbox.resolve("a b+c")).hasContent("ok");
    }

    private void fetch(String url, Map<String, String> environment) throws Exception {
        Fetchers.withoutCache(Duration.ofSeconds(10), environment)
                .fetch(Fetchers.container(sandbox, List.of(FetchUri.of(url))), Optional.empty());
    }

    private void respond(String... responses) {
        Thread.startVirtualThread(() -> {
            for (var response : responses) {
                try (var socket = server.accept()) {
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                            .lines()
                            .takeWhile(line -> !line.isEmpty())
                            .forEach(received::add);
                    socket.getOutputStream()
                            .write(("HTTP/1.1 " + response.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
    }
}
