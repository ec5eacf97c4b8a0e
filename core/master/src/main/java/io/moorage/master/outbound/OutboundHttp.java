package io.moorage.master.outbound;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.cluster.RelayMark;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.IoEvent.FailureCause;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.UrlPattern;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends the HTTP requests of plugins without blocking the caller. Thread-safe. */
public final class OutboundHttp implements AutoCloseable {
    private final Supplier<List<AllowedDestination>> allowed;
    private @Nullable HttpClient client;
    private boolean closed;
    private volatile Optional<WebhookSender> webhooks = Optional.empty();

    public OutboundHttp(Supplier<List<AllowedDestination>> allowed) {
        this.allowed = allowed;
    }

    /** Enables notifications. */
    public void sendWebhooksWith(WebhookSender sender) {
        webhooks = Optional.of(sender);
    }

    /** Returns the value of {@link IoCall.SendHttp#ALLOWED_CONFIG_KEY}. */
    public String allowedFor(PluginId plugin) {
        return allowed.get().stream()
                .filter(destination -> destination.plugin().equals(plugin))
                .map(destination -> destination.urls().text())
                .collect(Collectors.joining(" "));
    }

    /** Returns the result, which is never exceptional. Cancelling it aborts the request. */
    public CompletableFuture<IoEvent> send(PluginId plugin, IoCall.SendHttp call) {
        var grant = call.webhook()
                .filter(given -> !given.orAllowHttp()
                        || UrlPattern.parseUrl(call.url())
                                .filter(url -> allows(plugin, url))
                                .isEmpty());
        if (grant.isPresent() && webhooks.isPresent()) {
            return start(call, () -> webhooks.orElseThrow().send(call, grant.get()));
        }
        HttpRequest request;
        try {
            request = toRequest(call);
        } catch (IllegalArgumentException invalid) {
            // The exception would quote the URL or header, which may hold credentials.
            return CompletableFuture.completedFuture(new IoEvent.HttpFailed(
                    call.id(),
                    FailureCause.INVALID,
                    "The request needs an http or https URL without user info, a valid method and valid headers."));
        }
        var url = request.uri();
        if (!allows(plugin, url)) {
            return CompletableFuture.completedFuture(new IoEvent.HttpFailed(
                    call.id(),
                    FailureCause.NOT_ALLOWED,
                    "The destination is not allowed. Add it to the setting 'allow-http': %s=%s://%s"
                            .formatted(plugin.value(), url.getScheme(), url.getRawAuthority())));
        }
        return start(call, () -> exchange(call.id(), request));
    }

    private boolean allows(PluginId plugin, URI url) {
        return allowed.get().stream().anyMatch(destination -> destination.allows(plugin, url));
    }

    private static CompletableFuture<IoEvent> start(IoCall.SendHttp call, Supplier<IoEvent> exchange) {
        var result = new CompletableFuture<IoEvent>()
                .completeOnTimeout(
                        new IoEvent.HttpFailed(
                                call.id(),
                                FailureCause.TIMEOUT,
                                "No complete response within %s.".formatted(call.timeout())),
                        call.timeout().toNanos(),
                        TimeUnit.NANOSECONDS);
        var thread = Thread.startVirtualThread(() -> result.complete(exchange.get()));
        var unused = result.whenComplete((event, cancelled) -> {
            if (!Thread.currentThread().equals(thread)) {
                thread.interrupt();
            }
        });
        return result;
    }

    private static HttpRequest toRequest(IoCall.SendHttp call) {
        var url = URI.create(call.url());
        if (url.getRawUserInfo() != null || url.getPort() > 65_535) {
            throw new IllegalArgumentException("Invalid authority.");
        }
        var builder = HttpRequest.newBuilder(url)
                .method(
                        call.method(),
                        HttpRequest.BodyPublishers.ofByteArray(call.body().toBytes()));
        call.headers().forEach(builder::header);
        return builder.header(RelayMark.HEADER, RelayMark.HEADER_VALUE).build();
    }

    private IoEvent exchange(String id, HttpRequest request) {
        try {
            var response = client().send(request, HttpResponse.BodyHandlers.ofInputStream());
            try (var in = response.body()) {
                var body = in.readNBytes(IoCall.BODY_BYTES_MAX + 1);
                if (body.length > IoCall.BODY_BYTES_MAX) {
                    return new IoEvent.HttpFailed(
                            id,
                            FailureCause.TOO_LARGE,
                            "The response exceeds %d bytes.".formatted(IoCall.BODY_BYTES_MAX));
                }
                var headers = new HashMap<String, String>();
                response.headers()
                        .map()
                        .forEach((name, values) ->
                                headers.put(name.toLowerCase(Locale.ROOT), String.join(", ", values)));
                return new IoEvent.HttpResponded(id, new Response(response.statusCode(), headers, Blob.of(body)));
            }
        } catch (IOException | InterruptedException | IllegalArgumentException failure) {
            return new IoEvent.HttpFailed(
                    id,
                    FailureCause.CONNECTION,
                    "The request to '%s' failed: %s".formatted(request.uri().getRawAuthority(), failure));
        }
    }

    /** Most masters never need the client, its threads or its trust store. */
    private synchronized HttpClient client() throws IOException {
        if (closed) {
            throw new IOException("The master is stopping.");
        }
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .build();
        }
        return client;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (client != null) {
            client.shutdownNow();
        }
    }
}
