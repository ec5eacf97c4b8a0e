package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import io.moorage.api.store.ObjectStore.Entry;
import io.moorage.master.peers.MasterAddress;
import io.moorage.protocol.api.PeerApi;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The default store on another master. Thread-safe; blocks. */
public record PeerStore(HttpClient client, MasterAddress master, String storeId) implements ObjectStore {
    static final String ID_HEADER = "x-moor-store";
    static final int READ_BYTES_MAX = 1 << 20;
    static final int UNUSABLE = 507;

    private static final long CONNECT_MILLIS_MAX = 5_000;
    private static final long SILENCE_SECONDS_MAX = 60;
    private static final int WRITE_BYTES = 128 << 10;

    private record Reply(int status, Buffer body) {}

    /** The master runs, and has no store with that ID. */
    static final class OtherStoreException extends IOException {
        private static final long serialVersionUID = 1L;

        OtherStoreException(MasterAddress master) {
            super("Master %s does not have the store.".formatted(master));
        }
    }

    @Override
    public String scheme() {
        return "master";
    }

    @Override
    public void open(String location) {
        throw new IllegalStateException("The store is open.");
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        send(HttpMethod.PUT, PeerApi.WRITE_PEER_OBJECT.url(key), content, length);
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        var all = new ByteArrayOutputStream();
        while (true) {
            int wanted = Math.min(length - all.size(), READ_BYTES_MAX);
            var part =
                    get(PeerApi.READ_PEER_OBJECT.url(key) + "?offset=" + (offset + all.size()) + "&length=" + wanted);
            all.write(part.getBytes());
            if (part.length() < wanted || all.size() == length) {
                return all.toByteArray();
            }
        }
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        return get(PeerApi.READ_PEER_OBJECT.url(directory) + "?list=true")
                .toString()
                .lines()
                .map(line -> line.split(" ", 2))
                .map(fields -> new Entry(fields[0], Long.parseLong(fields[1])))
                .toList();
    }

    @Override
    public void delete(String key) throws IOException {
        send(HttpMethod.DELETE, PeerApi.DELETE_PEER_OBJECT.url(key), InputStream.nullInputStream(), 0);
    }

    private Buffer get(String url) throws IOException {
        return send(HttpMethod.GET, url, InputStream.nullInputStream(), 0);
    }

    private Buffer send(HttpMethod method, String url, InputStream content, long length) throws IOException {
        var options = master.request(url)
                .setMethod(method)
                .setConnectTimeout(CONNECT_MILLIS_MAX)
                .putHeader(ID_HEADER, storeId)
                .putHeader("content-type", "application/octet-stream")
                .putHeader("content-length", Long.toString(length));
        var request = await(client.request(options));
        // Chained before sending: off the event loop, the body could otherwise arrive unobserved.
        var pending = request.response()
                .compose(response -> response.body().map(body -> new Reply(response.statusCode(), body)));
        Reply reply;
        try {
            for (long left = length; left > 0; ) {
                var bytes = content.readNBytes((int) Math.min(left, WRITE_BYTES));
                if (bytes.length == 0) {
                    throw new EOFException("The content ended %d bytes early.".formatted(left));
                }
                await(request.write(Buffer.buffer(bytes)));
                left -= bytes.length;
            }
            await(request.end());
            reply = await(pending);
        } catch (IOException | RuntimeException e) {
            request.reset();
            throw e;
        }
        return switch (reply.status()) {
            case 200 -> reply.body();
            case 409 -> throw new OtherStoreException(master);
            case 410 -> throw new NoSuchFileException(url);
            case UNUSABLE ->
                throw new UnusableStoreException(reply.body().toJsonObject().getString("message"));
            default -> throw new IOException("Master %s responded with status %d.".formatted(master, reply.status()));
        };
    }

    private <T> T await(Future<T> future) throws IOException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(SILENCE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("Cannot reach master %s, which has the store: %s".formatted(master, e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The master is stopping.");
        }
    }
}
