package io.moorage.discovery.catalog;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The Vert.x instance of a server whose state is confined to one thread. */
public final class EventLoop implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setFileSystemOptions(
                    new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    private final Context context = vertx.getOrCreateContext();

    public Vertx vertx() {
        return vertx;
    }

    /** Runs an action on the loop and waits for its result. */
    public <T> T call(Supplier<Future<T>> action) throws IOException {
        var result = Promise.<T>promise();
        context.runOnContext(nothing ->
                Future.succeededFuture().compose(started -> action.get()).onComplete(result));
        try {
            return result.future().toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw new IOException(result.future().cause().getMessage(), e);
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
