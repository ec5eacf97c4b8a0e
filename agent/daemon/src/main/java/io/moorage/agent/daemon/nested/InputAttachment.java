package io.moorage.agent.daemon.nested;

import io.moorage.agent.daemon.session.Session;
import io.moorage.api.TerminalSize;
import io.moorage.endpoints.RecordReader;
import io.moorage.wire.MessageSchema;
import io.moorage.wire.Schema;
import io.moorage.wire.TerminalMessages;
import io.moorage.wire.WireException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;

/** Applies the records of ATTACH_CONTAINER_INPUT one at a time, so a command that does not read slows the client. */
final class InputAttachment {
    private static final MessageSchema CALL = Schema.mesosV1().message("agent.Call");

    private final Promise<Void> done = Promise.promise();
    private final RecordReader records;
    private final Function<byte[], Future<?>> write;
    private final Function<TerminalSize, Future<?>> resize;

    InputAttachment(
            RoutingContext context, Function<byte[], Future<?>> write, Function<TerminalSize, Future<?>> resize) {
        this.records = RecordReader.of(context);
        this.write = write;
        this.resize = resize;
    }

    /** Completes at the end of the request, or when the session exits. */
    Future<Void> copy(Session session) {
        session.exited().onComplete(exit -> done.tryComplete());
        readNext();
        return done.future();
    }

    private void readNext() {
        records.next().onFailure(done::tryFail).onSuccess(record -> {
            if (record.isPresent()) {
                // A new turn of the event loop for each record keeps the stack flat.
                apply(record.get())
                        .onFailure(done::tryFail)
                        .onSuccess(applied -> Vertx.currentContext().runOnContext(nothing -> readNext()));
            } else if (records.truncated()) {
                done.tryFail(new WireException("The last record is incomplete"));
            } else {
                done.tryComplete();
            }
        });
    }

    private Future<?> apply(byte[] record) {
        try {
            var io = ContainerWire.CODEC
                    .decode(records.encoding(), record, CALL)
                    .message("attach_container_input")
                    .flatMap(input -> input.message("process_io"))
                    .orElseThrow(() -> ContainerWire.missing("attach_container_input.process_io"));
            if (io.text("type").orElse("").equals("CONTROL")) {
                var size = io.message("control")
                        .orElseThrow(() -> ContainerWire.missing("process_io.control"))
                        .message("tty_info");
                return size.isPresent() ? resize.apply(TerminalMessages.read(size.get())) : Future.succeededFuture();
            }
            return write.apply(io.message("data")
                    .filter(data -> data.text("type").orElse("").equals("STDIN"))
                    .flatMap(data -> data.bytes("data"))
                    .orElseThrow(() -> new IllegalArgumentException("Expecting 'process_io.data' of type STDIN"))
                    .toBytes());
        } catch (WireException | IllegalArgumentException e) {
            return Future.failedFuture(e);
        }
    }
}
