package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Sends each request to one master, without following redirects or repeating writes. */
final class FaultClient {
    /** A cut-off standby waits for its leader until the election timeout, which pauses extend to 12.5 seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A response, with status 0 if none arrived. {@code fromCopy} means that a standby did not forward the request. */
    record Response(int status, String body, boolean fromCopy) {
        Response(int status, String body) {
            this(status, body, false);
        }

        boolean ok() {
            return status / 100 == 2;
        }
    }

    private final HttpClient http;
    private volatile String token;

    FaultClient(X509Certificate authority, String token) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("cluster", authority);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        http = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        this.token = token;
    }

    void useToken(String next) {
        token = next;
    }

    Optional<JsonNode> get(int master, String path) {
        return Optional.of(send(master, "GET", path, ""))
                .filter(Response::ok)
                .map(response -> Json.read(response.body()));
    }

    /** Opens a connection, on which a request can be sent even after the master has been paused. */
    Socket connect(int master) throws IOException {
        var address = URI.create("https://" + FaultNetwork.address(master));
        var socket =
                (SSLSocket) http.sslContext().getSocketFactory().createSocket(address.getHost(), address.getPort());
        socket.startHandshake();
        return socket;
    }

    /** Sends a PUT, and does not read the response. */
    void putAndForget(Socket socket, int master, String path, String body) throws IOException {
        var request =
                "PUT %s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(path, FaultNetwork.address(master), token, body.length(), body);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    }

    Response send(int master, String method, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create("https://" + FaultNetwork.address(master) + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .header("Accept", "application/json")
                .timeout(TIMEOUT)
                .build();
        try {
            var response = http.send(request, HttpResponse.BodyHandlers.ofString());
            return new Response(
                    response.statusCode(),
                    response.body(),
                    response.headers().firstValue("X-Moor-Standby").isPresent());
        } catch (IOException e) {
            return new Response(0, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Response(0, e.toString());
        }
    }

    /** Repeats a request while its outcome is unknown. A conflict means that an earlier attempt succeeded. */
    void create(int master, String path, JsonNode definition) {
        var response = Outages.AWAIT_LONG
                .reporting(definition::toString)
                .untilPresent(
                        "POST " + path,
                        () -> Optional.of(send(master, "POST", path, definition.toString()))
                                .filter(attempt -> attempt.status() != 0 && attempt.status() <= 500));
        assertThat(response.status()).as("POST %s: %s", path, response).isIn(200, 201, 204, 409);
    }

    /** Waits until a master reports the leader's term. */
    long term(int master) {
        return Outages.AWAIT
                .untilPresent("master " + master + " reports the term", () -> get(master, "/moorage/v1/masters"))
                .required("term")
                .asLong();
    }

    void awaitWholeGrid() {
        FaultCluster.await(
                "the grid is whole",
                () -> get(leader(FaultNetwork.MASTERS), "/moorage/v1/grid")
                        .filter(grid -> grid.path("members").asInt() == FaultNetwork.MASTERS.size())
                        .isPresent());
    }

    /** Waits until one of the masters leads, and returns it. */
    int leader(List<Integer> masters) {
        return Outages.AWAIT_LONG
                .reporting(masters::toString)
                .untilPresent(
                        "a master leads",
                        () -> masters.stream()
                                .filter(master -> get(master, "/moorage/v1/ready")
                                        .filter(ready -> !ready.has("leader"))
                                        .isPresent())
                                .findFirst());
    }
}
