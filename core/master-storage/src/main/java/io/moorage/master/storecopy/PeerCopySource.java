package io.moorage.master.storecopy;

import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.stores.Grants;
import io.moorage.protocol.api.StoreApi;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The routes for a copy on the master that has the default store. */
record PeerCopySource(HttpClient client, MasterAddress master, Grants grants) implements StoreCopy.Source {
    private static final long TIMEOUT_SECONDS = 120;

    @Override
    public Optional<byte[]> get(String query) throws IOException {
        return send(HttpMethod.GET, query);
    }

    @Override
    public void report(String query) throws IOException {
        send(HttpMethod.POST, query);
    }

    private Optional<byte[]> send(HttpMethod method, String query) throws IOException {
        var options = master.request(StoreApi.READ_STORE_COPY.url() + "?" + query)
                .setMethod(method)
                .setTimeout(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS))
                .putHeader(
                        "authorization",
                        "Bearer " + grants.issue(StoreCopies.OF_MASTER).grant());
        try {
            var reply = client.request(options)
                    .compose(request -> {
                        // Chained before sending: off the event loop, the body could otherwise arrive unobserved.
                        var result = request.response()
                                .compose(response ->
                                        response.body().map(body -> Map.entry(response.statusCode(), body)));
                        return request.end().compose(sent -> result);
                    })
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return switch (reply.getKey()) {
                case 200 -> Optional.of(reply.getValue().getBytes());
                case 410 -> Optional.empty();
                default ->
                    throw new IOException("Master %s responded with status %d.".formatted(master, reply.getKey()));
            };
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("Cannot reach master %s: %s".formatted(master, e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The master is stopping.");
        }
    }
}
