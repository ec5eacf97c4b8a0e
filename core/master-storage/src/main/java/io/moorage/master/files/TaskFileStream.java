package io.moorage.master.files;

import io.moorage.link.ToMaster;
import io.moorage.master.server.HttpException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;

/** A file of a terminated task, read one chunk at a time. Reads block, and fail with an {@link HttpException}. */
public final class TaskFileStream extends InputStream {
    private final Context eventLoop;
    private final String path;
    private final LongFunction<Future<ToMaster.FileContent>> source;
    private final long size;
    private ByteArrayInputStream chunk;
    private long next;

    private TaskFileStream(
            Context eventLoop,
            String path,
            LongFunction<Future<ToMaster.FileContent>> source,
            ToMaster.FileContent first) {
        this.eventLoop = eventLoop;
        this.path = path;
        this.source = source;
        size = first.size();
        chunk = accept(first);
    }

    /** Call it on an event loop. The source returns the chunk at an offset. */
    static Future<TaskFileStream> open(String path, LongFunction<Future<ToMaster.FileContent>> source) {
        var eventLoop = Vertx.currentContext();
        return source.apply(0).map(first -> new TaskFileStream(eventLoop, path, source, first));
    }

    public long size() {
        return size;
    }

    @Override
    public int read() {
        return current().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        return length == 0 ? 0 : current().read(target, offset, length);
    }

    private ByteArrayInputStream current() {
        if (chunk.available() == 0 && next < size) {
            chunk = accept(fetch(next));
        }
        return chunk;
    }

    private ToMaster.FileContent fetch(long offset) {
        try {
            return CompletableFuture.supplyAsync(
                            () -> source.apply(offset), step -> eventLoop.runOnContext(any -> step.run()))
                    .thenCompose(Future::toCompletionStage)
                    .join();
        } catch (CompletionException e) {
            throw new HttpException(503, "Cannot read '%s' from its agent: %s".formatted(path, e.getMessage()));
        }
    }

    private ByteArrayInputStream accept(ToMaster.FileContent content) {
        if (!content.error().isEmpty()) {
            throw new HttpException(404, content.error());
        }
        if (content.offset() != next || (content.data().length() == 0 && next < size)) {
            throw new HttpException(404, "A part of '%s' has been deleted.".formatted(path));
        }
        next += content.data().length();
        return new ByteArrayInputStream(content.data().toBytes());
    }
}
