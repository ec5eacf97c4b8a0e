package io.moorage.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** Sends JSON requests, without credentials, to the master of a {@link LocalCluster}. */
public final class JsonClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TYPE = "application/json";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String url;
    private final List<String> namespace;

    /** A request got no response. */
    public static final class UnreachableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnreachableException(String request, IOException cause) {
            super("No response to " + request, cause);
        }
    }

    private record Response(int status, String body) {
        boolean ok() {
            return status < 400;
        }

        JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (JsonProcessingException e) {
                throw new AssertionError("The response is not JSON: " + this, e);
            }
        }
    }

    public JsonClient(String url) {
        this(url, List.of());
    }

    JsonClient(String url, List<String> namespace) {
        this.url = url;
        this.namespace = namespace;
    }

    /** Returns whether a GET succeeds. */
    public boolean has(String path) {
        return send("GET", path, "").ok();
    }

    /** Returns a resource, or an empty object if the master rejects the request. */
    public JsonNode get(String path) {
        var response = send("GET", path, "");
        return response.ok() ? response.json() : JSON.createObjectNode();
    }

    void deleteIfPresent(String path) {
        send("DELETE", path, "");
    }

    /** Returns a resource. This request and the following ones must succeed. */
    public JsonNode require(String path) {
        return succeed("GET", path, "").json();
    }

    public JsonNode post(String path, String body) {
        return succeed("POST", path, body).json();
    }

    public void put(String path, String body) {
        succeed("PUT", path, body);
    }

    public void delete(String path) {
        succeed("DELETE", path, "");
    }

    private Response succeed(String method, String path, String body) {
        var response = send(method, path, body);
        assertThat(response.ok()).as("%s %s: %s", method, path, response).isTrue();
        return response;
    }

    private Response send(String method, String path, String body) {
        try {
            return namespace.isEmpty() ? sendDirectly(method, path, body) : sendWithCurl(method, path, body);
        } catch (IOException e) {
            throw new UnreachableException(method + " " + url + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Response sendDirectly(String method, String path, String body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Await.TIMEOUT)
                .headers("Accept", TYPE, "Content-Type", TYPE)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Response(response.statusCode(), response.body());
    }

    /** A JVM cannot open a socket in another network namespace. */
    private Response sendWithCurl(String method, String path, String body) throws IOException, InterruptedException {
        var command = new ArrayList<>(namespace);
        command.addAll(List.of("curl", "-sS", "--noproxy", "*", "-m", "60", "-w", "%{http_code}", "-X", method));
        command.addAll(List.of("-H", "Accept: " + TYPE, "-H", "Content-Type: " + TYPE, url + path));
        if (!body.isEmpty()) {
            command.addAll(List.of("--data-raw", body));
        }
        var curl = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(curl.getInputStream().readAllBytes(), UTF_8);
        if (curl.waitFor() != 0) {
            throw new IOException(output);
        }
        int status = output.length() - 3;
        return new Response(Integer.parseInt(output.substring(status)), output.substring(0, status));
    }
}
