package io.moorage.endpoints;

import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.MessageSchema;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Reads calls of Mesos' operator API: one path, and a call in the body. A request is judged in Mesos' order: method, types, body, call, and
 * what is accepted.
 */
public final class OperatorCalls {
    /** They say all without their member. */
    private static final Set<String> COMPLETE = Set.of("GET_CONTAINERS", "PRUNE_IMAGES");

    private static final String RECORDS = "application/recordio";

    private final Vertx vertx;
    private final WorkerExecutor workers;
    private final Listener listener;
    private final MessageSchema schema;
    /** Agents have calls that are streams. */
    private final boolean streams;

    private final WireCodec codec = new WireCodec(WireLimits.DEFAULT);

    /** Hears how a request was judged. On its event loop. */
    public interface Listener {
        void called(RoutingContext context, Call call);

        void refused(RoutingContext context, Refused refused);
    }

    /**
     * A call that is whole.
     *
     * @param encoding of the answer
     * @param streamed whether more follows it
     */
    public record Call(String type, Message message, Encoding encoding, boolean streamed) {
        /** What is asked beyond the type; empty if nothing is. */
        public Optional<Message> member() {
            var member = type.toLowerCase(Locale.ROOT);
            return message.schema().declares(member) ? message.message(member) : Optional.empty();
        }
    }

    /**
     * @param workers decode bodies
     * @param whose {@code master} or {@code agent}
     */
    public OperatorCalls(Vertx vertx, WorkerExecutor workers, String whose, Listener listener) {
        this.vertx = vertx;
        this.workers = workers;
        this.listener = listener;
        this.schema = Schema.mesosV1().message(whose + ".Call");
        this.streams = whose.equals("agent");
    }

    public void read(RoutingContext context) {
        var request = context.request();
        if (streams && HttpMethod.POST.equals(request.method()) && RECORDS.equals(request.getHeader("content-type"))) {
            readFirst(context);
        } else {
            PostedBody.read(
                    vertx,
                    request,
                    refused -> listener.refused(context, refused),
                    (encoding, body) -> decode(context, encoding, body));
        }
    }

    /** Ends the response with a body that a worker makes; whoever asked for it hears of a failure. */
    public static Future<Buffer> answer(
            WorkerExecutor workers, RoutingContext context, Encoding encoding, Callable<Buffer> body) {
        return workers.executeBlocking(body, false).onSuccess(done -> {
            context.response().putHeader("content-type", encoding.mediaType()).putHeader("cache-control", "no-store");
            LargeBody.end(context.request(), done);
        });
    }

    /** Of a stream the first record is the call; what follows belongs to it. */
    private void readFirst(RoutingContext context) {
        var request = context.request();
        var contentType = request.getHeader("message-content-type");
        if (contentType == null) {
            refuse(context, 400, "Expecting 'Message-Content-Type' to be set for streaming requests");
            return;
        }
        var encoding = Encoding.ofContentType(contentType);
        if (encoding.isEmpty()) {
            refuse(context, 415, "Expecting 'Message-Content-Type' of application/json or application/x-protobuf");
            return;
        }
        new RecordReader(context, encoding.get())
                .next()
                .onFailure(error -> refuse(context, 400, String.valueOf(error.getMessage())))
                .onSuccess(first -> first.ifPresentOrElse(
                        record -> decode(context, encoding.get(), Buffer.buffer(record)),
                        () -> refuse(
                                context, 400, "Received EOF while reading the first record of a streaming request")));
    }

    private void decode(RoutingContext context, Encoding encoding, Buffer body) {
        workers.executeBlocking(() -> codec.decode(encoding, body.getBytes(), schema), false)
                .onSuccess(call -> {
                    try {
                        judge(context, call);
                    } catch (RuntimeException broken) {
                        context.fail(broken); // else nobody would answer
                    }
                })
                .onFailure(error -> {
                    if (error instanceof WireException unreadable) {
                        refuse(context, 400, String.valueOf(unreadable.getMessage()));
                    } else {
                        context.fail(error);
                    }
                });
    }

    private void judge(RoutingContext context, Message call) {
        var type = call.text("type").orElse("");
        var missing = missing(call, type);
        var accepted = accepted(context.request());
        if (missing.isPresent()) {
            refuse(
                    context,
                    400,
                    "Failed to validate %s: Expecting '%s' to be present"
                            .formatted(schema.name().replace(".", "::"), missing.get()));
        } else if (accepted.isEmpty()) {
            refuse(context, 406, "Expecting 'Accept' to allow 'application/x-protobuf' or 'application/json'");
        } else {
            listener.called(
                    context,
                    new Call(
                            type,
                            call,
                            accepted.get(),
                            RECORDS.equals(context.request().getHeader("content-type"))));
        }
    }

    /** Whoever accepts records says in another header what is to be in them. */
    private static Optional<Encoding> accepted(HttpServerRequest request) {
        var accept = request.getHeader("accept");
        return RECORDS.equals(accept)
                ? Encoding.accepted(request.getHeader("message-accept"))
                : Encoding.accepted(accept);
    }

    /** What a call needs and does not have. */
    private Optional<String> missing(Message call, String type) {
        if (type.isEmpty()) {
            return Optional.of("type");
        }
        var member = type.toLowerCase(Locale.ROOT);
        return COMPLETE.contains(type) || !schema.declares(member) || call.has(member)
                ? Optional.empty()
                : Optional.of(member);
    }

    private void refuse(RoutingContext context, int status, String sentence) {
        listener.refused(context, new Refused(status, sentence));
    }
}
