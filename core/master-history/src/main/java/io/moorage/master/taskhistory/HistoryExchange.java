package io.moorage.master.taskhistory;

import io.moorage.codec.CodecException;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves this master's records to the other masters, and downloads theirs. */
final class HistoryExchange implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryExchange.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** The rounds for which a master that did not respond is skipped, so that it delays the others less. */
    private static final int SKIPPED_ROUNDS = 10;

    private final Vertx vertx;
    private final Peers peers;
    private final HistoryDatabase database;
    private final Source source;
    private final Runnable receivedRunningTask;
    private final PeerClient client;
    private final Map<MasterAddress, Integer> skipped = new HashMap<>();

    /** Reads this master's records after a position, for the database with the ID {@code receiver}. */
    interface Reader {
        HistoryChanges read(HistoryChanges.Position known, long receiver) throws IOException;
    }

    /**
     * A sequence of records that every master offers.
     *
     * @param suffix follows a master's address in the name under which its position is stored
     */
    record Source(Operation<?, ?> operation, String suffix, Reader reader) {}

    HistoryExchange(Vertx vertx, Peers peers, HistoryDatabase database, Source source, Runnable receivedRunningTask) {
        this.source = source;
        this.vertx = vertx;
        this.peers = peers;
        this.database = database;
        this.receivedRunningTask = receivedRunningTask;
        client = new PeerClient(vertx, peers.clientOptions());
    }

    @Override
    public void mount(Routes routes) {
        routes.add(source.operation(), this::serve);
    }

    private void serve(RoutingContext request) {
        // Without a cluster secret this route is open, so a single master offers nothing.
        if (peers.others().isEmpty()) {
            request.response().setStatusCode(404).end();
            return;
        }
        var known = new HistoryChanges.Position(number(request, "database"), number(request, "after"));
        long receiver = number(request, "receiver");
        vertx.executeBlocking(() -> HistoryChanges.CODEC.encode(source.reader().read(known, receiver)), false)
                .onSuccess(body -> request.response()
                        .putHeader("content-type", "application/cbor")
                        .end(Buffer.buffer(body)))
                .onFailure(error -> Answers.later(request, "Cannot read the task history: " + error.getMessage()));
    }

    private static long number(RoutingContext request, String name) {
        return Long.parseLong(request.request().getParam(name, "0"));
    }

    void download() throws IOException, InterruptedException {
        skipped.replaceAll((master, rounds) -> rounds - 1);
        skipped.values().removeIf(rounds -> rounds == 0);
        for (var master : peers.others()) {
            try {
                boolean more =
                        !skipped.containsKey(master) || peers.otherLeader().equals(Optional.of(master));
                while (more) {
                    more = download(master);
                }
            } catch (ExecutionException | CodecException e) {
                skipped.put(master, SKIPPED_ROUNDS);
                LOG.debug("Cannot copy the task history from master {}: {}", master, e.toString());
            }
        }
    }

    private boolean download(MasterAddress master)
            throws IOException, InterruptedException, ExecutionException, CodecException {
        var sender = master + source.suffix();
        var known = database.read(db -> HistoryChanges.Position.of(db, sender));
        var path = "%s?database=%d&after=%d&receiver=%d"
                .formatted(source.operation().path(), known.database(), known.last(), database.id());
        var changes = HistoryChanges.CODEC.decode(client.get(master, path, TIMEOUT)
                .toCompletionStage()
                .toCompletableFuture()
                .get()
                .getBytes());
        if (!known.equals(new HistoryChanges.Position(changes.database(), changes.last()))
                && database.write(db -> changes.store(db, database.id(), sender))) {
            receivedRunningTask.run();
        }
        return changes.more();
    }
}
