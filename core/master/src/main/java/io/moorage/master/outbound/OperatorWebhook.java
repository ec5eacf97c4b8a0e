package io.moorage.master.outbound;

import io.moorage.api.tenancy.UrlPattern;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A webhook from the cluster's settings, which needs no grant of the launch policy. No text that it returns has the URL's secret parts. */
public final class OperatorWebhook {
    private static final int TIMEOUT_SECONDS = 8;
    private static final int PORT_MAX = 65_535;

    private final URI url;

    private OperatorWebhook(URI url) {
        this.url = url;
    }

    public static Optional<OperatorWebhook> parse(String text) {
        return UrlPattern.parseUrl(text)
                .filter(url -> url.getPort() <= PORT_MAX)
                .map(OperatorWebhook::new);
    }

    /** Posts JSON, and returns why that failed, if it did. Blocks. */
    public Optional<String> post(String json) {
        var request = new FutureTask<>(() -> PinnedPost.send(
                url, List.of(InetAddress.getAllByName(url.getHost())), json.getBytes(StandardCharsets.UTF_8)));
        Thread.ofVirtual().name("alert-webhook").start(request);
        try {
            int status = request.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return status / 100 == 2
                    ? Optional.empty()
                    : Optional.of("The webhook at %s responded with status %d.".formatted(this, status));
        } catch (ExecutionException e) {
            // The exception's message may quote the host.
            return Optional.of("Cannot reach the webhook at %s: %s."
                    .formatted(
                            this,
                            Objects.requireNonNullElse(e.getCause(), e)
                                    .getClass()
                                    .getSimpleName()));
        } catch (TimeoutException e) {
            return Optional.of("The webhook at %s did not respond within %d s.".formatted(this, TIMEOUT_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("The master is shutting down.");
        } finally {
            request.cancel(true);
        }
    }

    /** Returns the IP address or the domain. Some receivers have their secret in a subdomain. */
    @Override
    public String toString() {
        return url.getHost().replaceFirst("^.+(\\.[^.]+\\.[A-Za-z][^.]*\\.?)$", "*$1")
                + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OperatorWebhook webhook && url.equals(webhook.url);
    }

    @Override
    public int hashCode() {
        return url.hashCode();
    }
}
