package io.moorage.master.plugins.http;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.master.identity.Caller;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.runtime.RequestWatcher;
import io.moorage.master.plugins.runtime.ResponseStream;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.HiddenValues;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests that plugins were asked, until they are answered, time out, or their asker leaves. */
public final class PendingResponses implements RequestWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(PendingResponses.class);
    private static final Set<String> NOT_THE_PLUGINS = Set.of("connection", "content-length", "transfer-encoding");

    private final Vertx vertx;
    private final Duration answerTimeout;
    private final Duration commitTimeout;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong streamBytes = new AtomicLong();
    private final Map<RequestId, Pending> pending = new ConcurrentHashMap<>();
    private final Map<RequestId, CompletableFuture<Response>> internal = new ConcurrentHashMap<>();

    private static final class Pending {
        final RoutingContext routing;
        final HttpServerRequest request;
        final Context context;
        final PluginHost.Answerer answerer;
        long timer;

        Pending(RoutingContext routing, Context context, PluginHost.Answerer answerer) {
            this.routing = routing;
            this.request = routing.request();
            this.context = context;
            this.answerer = answerer;
        }
    }

    /**
     * @param answerTimeout within which a plugin answers
     * @param commitTimeout within which its answer is committed
     */
    public PendingResponses(Vertx vertx, Duration answerTimeout, Duration commitTimeout) {
        this.vertx = vertx;
        this.answerTimeout = answerTimeout;
        this.commitTimeout = commitTimeout;
    }

    /** Begins to wait. On the event loop of the request. */
    RequestId await(RoutingContext routing, PluginHost.Answerer answerer) {
        var request = routing.request();
        var id = new RequestId(numbers.incrementAndGet());
        var entry = new Pending(routing, vertx.getOrCreateContext(), answerer);
        pending.put(id, entry);
        entry.timer = vertx.setTimer(
                answerTimeout.toMillis(),
                timer -> take(
                        id,
                        done -> Answers.refuse(
                                routing,
                                504,
                                "Plugin '%s' did not respond within %s.".formatted(answerer.name(), answerTimeout))));
        request.response().exceptionHandler(error -> take(id, done -> {}));
        request.response().closeHandler(nothing -> take(id, done -> {}));
        return id;
    }

    /** Sends a request of the master's own to a plugin. The future may complete on the loop. */
    public CompletableFuture<Response> ask(PluginHost.Answerer answerer, Request request) {
        var id = new RequestId(numbers.incrementAndGet());
        var response = new CompletableFuture<Response>();
        internal.put(id, response);
        if (!answerer.request(id, request)) {
            failed(id, 503, "The plugin is not accepting requests.");
        }
        return response.orTimeout(answerTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((result, error) -> {
                    internal.remove(id);
                    answerer.forget(id);
                });
    }

    /** The plugin could not be asked. */
    void refused(RequestId id) {
        take(
                id,
                entry -> Answers.later(
                        entry.routing,
                        "Plugin '%s' is not accepting requests; try again later.".formatted(entry.answerer.name())));
    }

    public int count() {
        return pending.size();
    }

    @Override
    public void decided(RequestId id) {
        var entry = pending.get(id);
        if (entry != null) {
            entry.context.runOnContext(nothing -> {
                vertx.cancelTimer(entry.timer);
                entry.timer = vertx.setTimer(
                        commitTimeout.toMillis(),
                        timer -> take(
                                id,
                                done -> Answers.unknown(
                                        done.routing,
                                        "The response from plugin '%s' has not been committed yet."
                                                .formatted(done.answerer.name()))));
            });
        }
    }

    @Override
    public void failed(RequestId id, int status, String sentence) {
        Optional.ofNullable(internal.get(id)).ifPresent(own -> own.completeExceptionally(new IOException(sentence)));
        take(id, entry -> {
            if (status == 503) {
                Answers.unknown(entry.routing, sentence);
            } else {
                Answers.refuse(entry.routing, status, sentence);
            }
        });
    }

    /** The answer is committed. On the loop. */
    public void answered(RequestId id, Response response) {
        Optional.ofNullable(internal.get(id)).ifPresent(own -> own.complete(response));
        take(id, entry -> AuditLog.before(entry.routing, response.status(), () -> write(entry, response)));
    }

    @Override
    public Optional<ResponseStream> openStream(
            PluginId plugin, IoCall.OpenStream call, boolean full, Consumer<IoEvent.CloseCause> closed) {
        var entry = pending.get(call.requestId());
        if (entry == null
                || !entry.answerer.name().equals(plugin.value())
                || !pending.remove(call.requestId(), entry)) {
            return Optional.empty();
        }
        boolean hidesValues = Caller.of(entry.routing).readOnly()
                && call.headers().entrySet().stream()
                        .anyMatch(header -> header.getKey().equalsIgnoreCase("content-type")
                                && header.getValue().matches("text/event-stream.*|.*json.*"));
        var stream = new PluginStream(entry.request, entry.context, streamBytes, hidesValues, closed);
        var head = new Response(200, call.headers(), Blob.EMPTY);
        entry.context.runOnContext(nothing -> {
            vertx.cancelTimer(entry.timer);
            if (full) {
                stream.close(IoEvent.CloseCause.REJECTED);
                Answers.later(entry.routing, "Plugin '%s' has too many open streams.".formatted(plugin.value()));
            } else {
                AuditLog.before(entry.routing, head.status(), () -> start(entry, head, stream));
            }
        });
        return Optional.of(stream);
    }

    private static void start(Pending entry, Response head, PluginStream stream) {
        if (setHead(entry, head)) {
            stream.start();
        } else {
            stream.close(
                    entry.request.response().ended() ? IoEvent.CloseCause.REJECTED : IoEvent.CloseCause.DISCONNECTED);
        }
    }

    /** This master does not lead any more. On the loop. */
    public void ended() {
        Stream.concat(pending.keySet().stream(), internal.keySet().stream())
                .forEach(id -> failed(id, 503, "This master is no longer the leader."));
    }

    private void take(RequestId id, Consumer<Pending> action) {
        var entry = pending.remove(id);
        if (entry == null) {
            return;
        }
        entry.answerer.forget(id);
        entry.context.runOnContext(nothing -> {
            vertx.cancelTimer(entry.timer);
            if (!entry.request.response().closed() && !entry.request.response().ended()) {
                action.accept(entry);
            }
        });
    }

    /** Sets the status and headers. Returns false if no body may follow. */
    private static boolean setHead(Pending entry, Response response) {
        var out = entry.request.response();
        if (out.closed() || out.ended()) {
            return false; // its asker left while the audit log was written
        }
        try {
            int status = response.status();
            if (status < 200 || status > 599) {
                throw new IllegalArgumentException("Invalid HTTP status %d.".formatted(status));
            }
            out.setStatusCode(status);
            response.headers().forEach((name, value) -> {
                if (!NOT_THE_PLUGINS.contains(name.toLowerCase(Locale.ROOT))) {
                    out.putHeader(name, value);
                }
            });
        } catch (IllegalArgumentException e) {
            LOG.warn("Plugin '{}' returned an invalid HTTP status or header.", entry.answerer.name(), e);
            out.headers().clear();
            Answers.message(
                    out, 500, "Plugin '%s' returned an invalid HTTP response.".formatted(entry.answerer.name()));
            return false;
        }
        return true;
    }

    private static void write(Pending entry, Response response) {
        if (!setHead(entry, response)) {
            return;
        }
        var out = entry.request.response();
        boolean bodiless =
                entry.request.method().equals(HttpMethod.HEAD) || response.status() == 204 || response.status() == 304;
        if (bodiless) {
            out.end();
        } else {
            var body = response.body().toBytes();
            out.end(Buffer.buffer(Caller.of(entry.routing).readOnly() ? HiddenValues.in(body) : body));
        }
    }
}
