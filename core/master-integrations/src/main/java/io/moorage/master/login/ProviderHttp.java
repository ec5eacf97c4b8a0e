package io.moorage.master.login;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** Sends requests to the identity provider. Unlike the library's client, it limits their total time and size. */
final class ProviderHttp {
    static final int BODY_BYTES_MAX = 1 << 20;

    private final HttpClient client;
    private final Duration timeout;

    ProviderHttp(List<X509Certificate> authorities, Duration timeout) {
        var builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
        if (!authorities.isEmpty()) {
            builder.sslContext(trusting(authorities));
        }
        client = builder.build();
        this.timeout = timeout;
    }

    /** Blocks, and follows no redirect. */
    HTTPResponse send(HTTPRequest request) throws LoginException {
        var body = new ByteArrayOutputStream();
        var result = new CompletableFuture<HttpResponse<Void>>();
        var exchange = client.sendAsync(
                convert(request),
                HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> {
                    if (body.size() + bytes.length > BODY_BYTES_MAX) {
                        result.completeExceptionally(
                                new IOException("the response exceeds %d bytes".formatted(BODY_BYTES_MAX)));
                    } else {
                        body.writeBytes(bytes);
                    }
                })));
        var unused = exchange.whenComplete((response, failure) -> {
            if (failure == null) {
                result.complete(response);
            } else {
                result.completeExceptionally(failure);
            }
        });
        try {
            var received = result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            var response = new HTTPResponse(received.statusCode());
            received.headers().firstValue("content-type").ifPresent(type -> response.setHeader("Content-Type", type));
            response.setBody(body.toString(StandardCharsets.UTF_8));
            return response;
        } catch (ExecutionException failed) {
            throw unreachable(
                    request,
                    switch (failed.getCause()) {
                        case ConnectException e -> "the connection failed";
                        case SSLException e -> "TLS failed; check --oidc-ca (%s)".formatted(e.getMessage());
                        case null -> "the request failed";
                        case Throwable e -> LoginException.quote(e.getMessage());
                    });
        } catch (TimeoutException late) {
            throw unreachable(request, "no complete response within %d ms".formatted(timeout.toMillis()));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw unreachable(request, "the master is stopping");
        } finally {
            exchange.cancel(true);
        }
    }

    private static HttpRequest convert(HTTPRequest request) {
        var body = request.getBody();
        var builder = HttpRequest.newBuilder(request.getURI())
                .method(
                        request.getMethod().name(),
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        return builder.setHeader("Accept", "application/json").build();
    }

    private static LoginException unreachable(HTTPRequest request, String cause) {
        return LoginException.provider(
                "Cannot reach the identity provider at '%s': %s.".formatted(request.getURI(), cause));
    }

    private static SSLContext trusting(List<X509Certificate> authorities) {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("authority-" + i, authorities.get(i));
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("This Java runtime does not support TLS.", e);
        }
    }
}
