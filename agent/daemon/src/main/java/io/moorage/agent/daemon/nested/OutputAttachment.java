package io.moorage.agent.daemon.nested;

import io.moorage.agent.daemon.session.Session;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.RecordIo;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** Streams a session's output as ProcessIO records. The session waits for each record to be written. */
final class OutputAttachment implements Session.Output {
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(30);
    private static final String RECORDS = "application/recordio";

    private final Context loop = Vertx.currentContext();
    private final RoutingContext context;
    private final Encoding encoding;

    OutputAttachment(RoutingContext context, Encoding encoding) {
        this.context = context;
        this.encoding = encoding;
    }

    /** Responds until the session exits. With {@code owner}, a disconnect kills the session. */
    Future<?> stream(Session session, boolean owner) {
        long timer = loop.owner()
                .setPeriodic(HEARTBEAT_INTERVAL.toMillis(), tick -> send(ContainerWire.heartbeat(HEARTBEAT_INTERVAL)));
        context.addEndHandler(done -> {
            loop.owner().cancelTimer(timer);
            session.detach(this);
            if (owner) {
                session.kill();
            }
        });
        return session.started().onSuccess(nothing -> writeHead()).compose(nothing -> session.exited());
    }

    @Override
    public void write(boolean stderr, byte[] bytes) {
        var written = new Semaphore(0);
        loop.runOnContext(nothing -> send(ContainerWire.output(stderr, bytes)).onComplete(done -> written.release()));
        written.acquireUninterruptibly();
    }

    private Future<Void> send(Message record) {
        var response = context.response();
        if (response.ended() || response.closed()) {
            return Future.succeededFuture();
        }
        writeHead();
        return response.write(Buffer.buffer(RecordIo.frame(ContainerWire.CODEC.encode(encoding, record))));
    }

    private void writeHead() {
        var response = context.response();
        if (response.headWritten() || response.closed()) {
            return;
        }
        if (RECORDS.equals(context.request().getHeader("accept"))) {
            response.putHeader("content-type", RECORDS).putHeader("message-content-type", encoding.mediaType());
        } else {
            response.putHeader("content-type", encoding.mediaType());
        }
        response.setChunked(true).writeHead();
    }
}
