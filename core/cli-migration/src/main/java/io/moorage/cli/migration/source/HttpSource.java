package io.moorage.cli.migration.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.Words;
import io.moorage.trust.HostCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** A server of the old cluster. It has its own credentials and trust, and never receives this cluster's token. */
public final class HttpSource implements Api, AutoCloseable {
    static final int BYTES_MAX = 128 * 1024 * 1024;
    static final Duration RESPONSE_TIME_MAX = Duration.ofMinutes(2);
    static final int REDIRECTS_MAX = 5;

    private static final Duration CONNECT_TIME_MAX = Duration.ofSeconds(10);
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);
    private static final int ERROR_CHARS_MAX = 300;

    private final String url;
    private final SourceAccess access;
    private final int bytesMax;
    private final Duration timeMax;
    private final HttpClient client;

    public HttpSource(String url, SourceAccess access) {
        this(url, access, BYTES_MAX, RESPONSE_TIME_MAX);
    }

    HttpSource(String url, SourceAccess access, int bytesMax, Duration timeMax) {
        this.url = access.checkUrl(url);
        this.access = access;
        this.bytesMax = bytesMax;
        this.timeMax = timeMax;
        var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        HostCertificates.install();
        access.trust().ifPresent(builder::sslContext);
        client = builder.connectTimeout(CONNECT_TIME_MAX).build();
    }

    private record Reply(int status, Optional<String> location, String text) {}

    @Override
    public String address() {
        return url;
    }

    @Override
    public Answer send(String method, String path, Optional<JsonNode> body) {
        var request = method + " " + path;
        var target = URI.create(url + path);
        for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
            var reply = exchange(request, build(method, target, body));
            if (!REDIRECTS.contains(reply.status())) {
                return answer(request, reply);
            }
            target = leader(request, target, reply.location().orElse(""));
        }
        throw failure(request, "It redirected more than %d times.".formatted(REDIRECTS_MAX));
    }

    private HttpRequest build(String method, URI target, Optional<JsonNode> body) {
        var request = HttpRequest.newBuilder(target)
                .header("Accept", "application/json, */*;q=0.5")
                .method(
                        method,
                        body.map(json -> BodyPublishers.ofString(Json.compact(json)))
                                .orElseGet(BodyPublishers::noBody));
        body.ifPresent(json -> request.header("Content-Type", "application/json"));
        access.authorization().ifPresent(value -> request.header("Authorization", value));
        return request.build();
    }

    /** The credentials follow a redirect, so it must be the same request to another server, and as secure. */
    private URI leader(String request, URI from, String location) {
        try {
            var to = from.resolve(new URI(location));
            boolean secure = "https".equals(to.getScheme()) || from.getScheme().equals(to.getScheme());
            if (secure && to.getHost() != null && from.getRawPath().equals(to.getRawPath())) {
                return to;
            }
        } catch (URISyntaxException invalid) {
            // Reported below.
        }
        throw failure(request, "It redirected to another path, such as a login page, or from HTTPS to HTTP.");
    }

    private Reply exchange(String request, HttpRequest built) {
        try {
            return client.sendAsync(built, BodyHandlers.ofInputStream())
                    .thenApplyAsync(this::receive)
                    .get(timeMax.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException slow) {
            throw failure(request, "The response was not complete after %s.".formatted(Words.duration(timeMax)));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw failure(request, "The command was interrupted.");
        } catch (ExecutionException failed) {
            throw failure(request, describe(Objects.requireNonNull(failed.getCause())));
        }
    }

    private Reply receive(HttpResponse<InputStream> response) {
        try (var in = response.body()) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new IllegalStateException("The response is larger than %d bytes.".formatted(bytesMax));
            }
            return new Reply(
                    response.statusCode(),
                    response.headers().firstValue("Location"),
                    new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException broken) {
            throw new IllegalStateException("The connection broke before the response was complete.", broken);
        }
    }

    private static String describe(Throwable cause) {
        return switch (cause) {
            case ConnectException refused -> "Nothing accepts connections at that address.";
            case SSLException tls -> "TLS failed: %s. For a private CA, add --ca FILE.".formatted(tls.getMessage());
            default -> Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        };
    }

    /** Reports authentication and server errors here, because {@link Answer} would blame this cluster. */
    private Answer answer(String request, Reply reply) {
        int status = reply.status();
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN) {
            throw FailedException.refused(
                    "Cannot send '%s' to %s.".formatted(request, url),
                    "It denied access with status %d.".formatted(status),
                    access.advice());
        }
        boolean rejected = status >= HttpURLConnection.HTTP_BAD_REQUEST;
        if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR
                || (!rejected && status >= HttpURLConnection.HTTP_MULT_CHOICE)) {
            throw failure(request, "It returned status %d.".formatted(status));
        }
        var text = reply.text();
        return new Answer(
                request,
                status,
                Json.read(text),
                rejected ? text.substring(0, Math.min(text.length(), ERROR_CHARS_MAX)) : text);
    }

    private FailedException failure(String request, String why) {
        return FailedException.refused(
                "Cannot complete '%s' at %s.".formatted(request, url),
                why,
                "Check that server and its address, then repeat the command.");
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
