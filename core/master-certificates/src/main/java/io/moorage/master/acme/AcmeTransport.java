package io.moorage.master.acme;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** The connection of one order. Unlike acme4j's own, it has a deadline, and keeps the {@code Retry-After} of every error. */
final class AcmeTransport extends GenericAcmeProvider implements AutoCloseable {
    private final HttpClient http;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private Optional<Instant> retryAfter = Optional.empty();
    private int status;

    AcmeTransport(List<X509Certificate> authorities, Duration timeout) {
        var builder = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL);
        http = (authorities.isEmpty() ? builder : builder.sslContext(trusting(authorities))).build();
        // The timeout of a request does not cover the body of its response.
        var unused = closed.completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(http::shutdownNow);
    }

    /** Returns the header of the last response. */
    Optional<Instant> retryAfter() {
        return retryAfter;
    }

    boolean overloaded() {
        return status == 503;
    }

    boolean timedOut() {
        return closed.isDone();
    }

    @Override
    public HttpClient createHttpClient(NetworkSettings settings) {
        return http;
    }

    @Override
    public Connection connect(URI server, NetworkSettings settings, HttpClient client) {
        return new DefaultConnection(createHttpConnector(settings, client)) {
            @Override
            protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> body)
                    throws IOException {
                super.sendRequest(session, url, body);
                status = Objects.requireNonNull(lastResponse).statusCode();
                retryAfter = getRetryAfter();
            }
        };
    }

    private static SSLContext trusting(List<X509Certificate> authorities) {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("Cannot use the certificates of --acme-ca.", e);
        }
    }

    @Override
    public void close() {
        closed.complete(true);
    }
}
