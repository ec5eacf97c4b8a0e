package io.moorage.master.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.endpoints.LocalOwner;
import io.moorage.endpoints.logging.LogRedaction;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.TokenHoldingTask;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes down who changes something, through the native API, a plugin's routes or as in Mesos, what they asked for and how it ended: {@code DATA/audit.log}, one JSON object
 * a line, and the file before it. A response sent through {@link #before} waits for its line. A line survives the death of the process,
 * not a loss of power.
 *
 * <pre>
 *   {"v":1,"at":"2026-01-01T00:00:00Z","who":"127.0.0.1","method":"POST","path":"/moorage/v1/agents/ID/drain","asked":{...},"status":200}
 * </pre>
 *
 * <p>{@code who} is the principal, and {@code from} then the address of the peer; where nobody is asked who they are, {@code who} is that address.
 * {@code message} stands beside a status that is no success. What frameworks do with their tasks is written to {@code DATA/audit-tasks.log} in the same
 * form, so that a busy one does not push out what operators did. For the same reason, failed requests that need no token are written to
 * {@code DATA/audit-anonymous.log}.
 *
 * <p>Bodies sent to plugins and a plugin's reason for a rejection are omitted, because they may hold secrets. A request
 * may have no line if it is rejected for its token, origin or URL encoding, or is an invalid scheduler call.
 */
public final class AuditLog implements AutoCloseable {
    /** Of each file. */
    private static final long BYTES_MAX = 16L * 1024 * 1024;

    private static final int VERSION = 1;
    private static final int ERROR_STATUS_MIN = 400;
    /** Of a request whose line is not written yet. */
    private static final String OWED = "audit.owed";

    private static final String ANONYMOUS = "audit.anonymous";
    private static final String ASKED = "audit.asked";
    private static final String MESSAGE = "audit.message";
    private static final Set<HttpMethod> READING = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

    private final InstantSource clock;
    private final BoundedLog file;
    private final BoundedLog tasks;
    private final BoundedLog anonymous;
    private final WorkerExecutor writer;

    public AuditLog(Vertx vertx, Path file, Path tasks, Path anonymous, InstantSource clock) throws IOException {
        this.clock = clock;
        this.file = new BoundedLog(file, BYTES_MAX);
        this.tasks = new BoundedLog(tasks, BYTES_MAX);
        this.anonymous = new BoundedLog(anonymous, BYTES_MAX);
        // One thread, so that lines are in the order of the answers.
        writer = vertx.createSharedWorkerExecutor("audit-log", 1);
    }

    /** Remembers what the body asks for. */
    public static void asked(RoutingContext context, JsonObject body) {
        context.put(ASKED, body);
    }

    public static void asked(RoutingContext context, JsonNode body) {
        context.put(ASKED, body);
    }

    /** Remembers why it is refused. */
    public static void message(RoutingContext context, String sentence) {
        context.put(MESSAGE, sentence);
    }

    public void oweIfChanging(RoutingContext context) {
        if (!READING.contains(context.request().method())) {
            owe(context);
        }
    }

    /** From here on the request has a line, for it asks for a change. */
    public void owe(RoutingContext context) {
        context.put(OWED, this);
        // What is answered at once, such as a body that is too large.
        context.addHeadersEndHandler(
                nothing -> written(context, context.response().getStatusCode()));
    }

    /** Returns whether the request needs a line that is not written yet. */
    static boolean isOwed(RoutingContext context) {
        return context.get(OWED) != null;
    }

    /** Writes no line for the request. */
    public static void omit(RoutingContext context) {
        context.remove(OWED);
    }

    /** Marks a request that anybody can send. */
    static void anonymous(RoutingContext context) {
        context.put(ANONYMOUS, true);
    }

    /** Answers once the request's line is written, if one is. On the event loop of the request. */
    public static void before(RoutingContext context, int status, Runnable answer) {
        if (context.get(OWED) instanceof AuditLog log) {
            log.written(context, status).onComplete(done -> answer.run());
        } else {
            answer.run();
        }
    }

    /** A framework did something with its tasks; nobody waits for the line. */
    public void tasks(RoutingContext context, JsonObject asked, int status) {
        asked(context, asked);
        write(tasks, line(context, status));
    }

    private Future<?> written(RoutingContext context, int status) {
        var to = status >= ERROR_STATUS_MIN && context.get(ANONYMOUS) != null ? anonymous : file;
        return context.remove(OWED) == null ? Future.succeededFuture() : write(to, line(context, status));
    }

    /** With --insecure-listen, the caller's user is unknown and the line has its address. */
    private static Optional<String> localOwner(HttpServerRequest request) {
        return LocalOwner.sent(request) && LocalOwner.uid(request).isPresent()
                ? Caller.OWNER.principal()
                : Optional.empty();
    }

    private String line(RoutingContext context, int status) {
        var peer = context.request().remoteAddress();
        var address = peer == null ? "local" : peer.hostAddress();
        var principal = Caller.of(context).principal().or(() -> localOwner(context.request()));
        var line = new JsonObject()
                .put("v", VERSION)
                .put("at", clock.instant().toString())
                .put("who", principal.orElse(address));
        principal.ifPresent(known -> line.put("from", address));
        Caller.of(context)
                .token()
                .flatMap(TokenHoldingTask::parse)
                .ifPresent(task -> line.put("task", task.key().taskId().value()));
        line.put("method", context.request().method().name())
                .put("path", LogRedaction.apply(String.valueOf(context.request().path())));
        Object asked = context.get(ASKED);
        if ((asked instanceof JsonObject object && !object.isEmpty())
                || (asked instanceof JsonNode tree && !tree.isEmpty())) {
            line.put("asked", asked);
        }
        line.put("status", status);
        if (context.get(MESSAGE) instanceof String message) {
            line.put("message", LogRedaction.apply(message));
        }
        return line.encode();
    }

    private Future<?> write(BoundedLog to, String line) {
        Future<String> written;
        try {
            written = writer.executeBlocking(() -> {
                synchronized (to) {
                    to.write(line);
                }
                return line;
            });
        } catch (RejectedExecutionException closed) {
            written = Future.failedFuture(new IOException("the master is shutting down", closed));
        }
        return written.onFailure(broken ->
                LOG.error("Cannot write to the audit log ({}). Missing entry: {}", broken.getMessage(), line));
    }

    /** After Vert.x, whose threads write. */
    @Override
    public void close() throws IOException {
        for (var log : List.of(file, tasks, anonymous)) {
            synchronized (log) {
                log.close();
            }
        }
    }
}
