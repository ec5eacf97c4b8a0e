package io.moorage.agent.daemon;

import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates this agent's copy of the masters' store when the leader asks for that. Thread-safe. */
final class StoreCopyOrders implements StoreCopy.Source, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreCopyOrders.class);
    private static final int GONE = 410;

    /** An order that arrives during an update only renews the grant. */
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("store-copy").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private final StoreCopy copy;
    private final MasterHttp http;
    private volatile String grant = "";

    StoreCopyOrders(AgentSettings settings, MasterHttp http) {
        copy = new StoreCopy(settings.dataDirectory(), settings::hostname);
        this.http = http;
    }

    /** Does not block. */
    void received(ToAgent.CopyStore order) {
        grant = order.grant();
        thread.execute(() -> {
            try {
                copy.updateIfDue(this);
            } catch (IOException e) {
                LOG.debug("Cannot report on the copy of the store: {}", e.toString());
            }
        });
    }

    @Override
    public Optional<byte[]> get(String query) throws IOException {
        return send("GET", query);
    }

    @Override
    public void report(String query) throws IOException {
        send("POST", query);
    }

    private Optional<byte[]> send(String method, String query) throws IOException {
        var connection = http.toMaster(method, LinkProtocol.STORE_COPY_PATH + "?" + query, grant);
        int status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            try (var body = connection.getInputStream()) {
                var bytes = body.readNBytes(StoreCopy.RESPONSE_BYTES_MAX);
                if (bytes.length != connection.getContentLengthLong()) {
                    throw new IOException("The master's response is incomplete or too large.");
                }
                return Optional.of(bytes);
            }
        }
        connection.disconnect();
        if (status == GONE) {
            return Optional.empty();
        }
        throw new IOException("The master responded with status %d.".formatted(status));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
