package io.moorage.master.storecopy;

import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.master.stores.Grant;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.StoreThreads;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.StoreApi;
import io.moorage.trust.RecoveryKey;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.Set;

/** The routes from which another host updates its copy of the store. A standby serves them too, if it has the store. */
public final class StoreCopyRoutes implements Feature {
    private static final int TEXT_LENGTH_MAX = 500;

    private final StoreCopies copies;
    private final CopySource source;
    private final StoreThreads threads;
    private final StoreArea area;

    public StoreCopyRoutes(StoreCopies copies, RecoveryKey key, StoreThreads threads, StoreArea area) {
        this.copies = copies;
        this.threads = threads;
        this.area = area;
        source = new CopySource(new CopyFormat(key), InstantSource.system());
    }

    @Override
    public void mount(Routes routes) {
        routes.add(StoreApi.READ_STORE_COPY, this::read);
        routes.add(StoreApi.REPORT_STORE_COPY, context -> {
            boolean byMaster = authorize(context).equals(StoreCopies.OF_MASTER);
            AuditLog.omit(context); // It arrives several times a minute, and changes nothing that is stored.
            copies.holders.reported(
                    byMaster,
                    text(context, "host"),
                    new StoreCopy.Result(text(context, "directory"), text(context, "error")));
            Answers.json(context, 200, new Empty());
        });
    }

    private void read(RoutingContext context) {
        boolean byMaster = authorize(context).equals(StoreCopies.OF_MASTER);
        var name = text(context, "object");
        long index = Long.parseLong(context.request().getParam("segment", "0"));
        threads.submit(area, () -> {
                    var record = copies.store.record();
                    var root = record.flatMap(copies::directory)
                            .orElseThrow(() -> new HttpException(503, "This master does not have the store."));
                    if (name.isEmpty()) {
                        return source.list(record.orElseThrow(), root);
                    }
                    copies.holders.progressed(byMaster);
                    return source.segment(record.orElseThrow(), root, name, index)
                            .orElseThrow(() -> new HttpException(410, "The object was deleted or replaced."));
                })
                .onSuccess(bytes -> context.response()
                        .putHeader("content-type", "application/octet-stream")
                        .end(Buffer.buffer(bytes)))
                .onFailure(error -> StoreThreads.fail(context, error));
    }

    private Grant authorize(RoutingContext context) {
        return copies.grants
                .verify(String.valueOf(context.request().getHeader("authorization"))
                        .replaceFirst("^Bearer ", ""))
                .filter(Set.of(StoreCopies.OF_MASTER, StoreCopies.OF_AGENT)::contains)
                .orElseThrow(() -> new HttpException(403, "The request has no valid grant to copy the store."));
    }

    private static String text(RoutingContext context, String parameter) {
        var text = context.request().getParam(parameter, "").replaceAll("\\p{Cc}", " ");
        return text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX));
    }
}
