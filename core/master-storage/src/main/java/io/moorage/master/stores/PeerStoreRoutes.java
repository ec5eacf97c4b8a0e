package io.moorage.master.stores;

import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.master.transfers.RequestBytes;
import io.moorage.protocol.api.PeerApi;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The routes through which other masters use this master's default store. A request names the store's random ID, which only the
 * registry and the store itself have.
 */
public record PeerStoreRoutes(DefaultStore site, StoreThreads threads, StoreArea area) implements Feature {
    private interface Work {
        byte[] run(ObjectStore store, String key) throws IOException;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(PeerApi.READ_PEER_OBJECT, context -> {
            var request = context.request();
            boolean list = "true".equals(request.getParam("list"));
            long offset = Long.parseUnsignedLong(request.getParam("offset", "0"));
            int length = Math.clamp(Long.parseLong(request.getParam("length", "0")), 0, PeerStore.READ_BYTES_MAX);
            serve(context, () -> {}, (store, key) -> list ? lines(store.list(key)) : store.read(key, offset, length));
        });
        routes.add(PeerApi.WRITE_PEER_OBJECT, context -> {
            var body = new RequestBytes(context.request());
            serve(context, body::discard, (store, key) -> {
                store.put(key, body, body.length());
                return new byte[0];
            });
        });
        routes.add(
                PeerApi.DELETE_PEER_OBJECT,
                context -> serve(context, () -> {}, (store, key) -> {
                    store.delete(key);
                    return new byte[0];
                }));
    }

    private void serve(RoutingContext context, Runnable done, Work work) {
        AuditLog.omit(context); // The leader audits what users do.
        var id = String.valueOf(context.request().getHeader(PeerStore.ID_HEADER));
        var key = Objects.requireNonNullElse(context.pathParam("*"), "");
        threads.submit(area, () -> {
                    var root = Path.of(site.location());
                    if (!id.matches("[0-9a-f-]{36}") || !new StoreRecord(id, "", "").isIn(root)) {
                        throw new HttpException(409, "This master does not have that store.");
                    }
                    try {
                        return work.run(site.own(), ObjectKeys.checked(key));
                    } catch (IOException e) {
                        throw UnusableStoreException.classify(e);
                    }
                })
                .onComplete(result -> {
                    done.run();
                    if (result.succeeded()) {
                        context.response()
                                .putHeader("content-type", "application/octet-stream")
                                .end(Buffer.buffer(result.result()));
                    } else if (result.cause() instanceof NoSuchFileException) {
                        Answers.refuse(context, 410, "The object does not exist.");
                    } else if (result.cause() instanceof UnusableStoreException lasting) {
                        Answers.refuse(context, PeerStore.UNUSABLE, StoreThreads.messageForTenants(lasting));
                    } else {
                        StoreThreads.fail(context, result.cause());
                    }
                });
    }

    private static byte[] lines(List<ObjectStore.Entry> entries) {
        return entries.stream()
                .map(entry -> entry.key() + " " + entry.size() + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }
}
