package io.moorage.master.usage.history;

import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.PeerApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves blocks to the other masters and downloads those that this master lacks. */
final class BlockExchange implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(BlockExchange.class);
    private static final String PATH = PeerApi.GET_PEER_USAGE.path();
    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final int TRANSFER_SECONDS_MAX = 30;

    private final Peers peers;
    private final UsageStore store;
    private final UnwrittenBlocks unwritten;
    private final PeerClient client;

    BlockExchange(Vertx vertx, Peers peers, UsageStore store, UnwrittenBlocks unwritten) {
        this.unwritten = unwritten;
        this.peers = peers;
        this.store = store;
        client = new PeerClient(vertx, peers.clientOptions().setIdleTimeout(TRANSFER_SECONDS_MAX));
    }

    @Override
    public void mount(Routes routes) {
        routes.add(PeerApi.GET_PEER_USAGE, this::serve);
    }

    private void serve(RoutingContext request) {
        // Without a cluster secret this route is open, so a single master offers nothing.
        var inMemory = unwritten.all();
        var offered = peers.others().isEmpty()
                ? List.<Block>of()
                : Stream.concat(inMemory.keySet().stream(), store.blocks().stream())
                        .distinct()
                        .toList();
        var name = request.request().getParam("block");
        if (name == null) {
            request.response()
                    .putHeader("content-type", "text/plain")
                    .end(offered.stream().map(Block::fileName).collect(Collectors.joining("\n")));
            return;
        }
        Block.parse(name)
                .filter(offered::contains)
                .map(block -> inMemory.containsKey(block)
                        ? request.response().end(Buffer.buffer(inMemory.get(block)))
                        : request.response().sendFile(store.file(block).toString()))
                .orElseGet(() -> Future.failedFuture("Block not found."))
                .onFailure(error -> {
                    if (!request.response().headWritten()) {
                        request.response().setStatusCode(404).end();
                    }
                });
    }

    /** Downloads from every reachable master, coarse blocks first. */
    void download(long now) throws IOException, InterruptedException {
        for (var master : peers.others()) {
            try {
                var offered = get(master, PATH)
                        .toString()
                        .lines()
                        .flatMap(name -> Block.parse(name).stream())
                        .filter(block -> block.resolution().keeps(block.from(), now))
                        .sorted(Comparator.comparing(Block::resolution).reversed())
                        .toList();
                for (var block : offered) {
                    if (store.lacks(block)) {
                        store.write(
                                block,
                                get(master, PATH + "?block=" + block.fileName()).getBytes());
                    }
                }
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("Cannot copy usage history from master {}: {}", master, e.toString());
            }
        }
    }

    private Buffer get(MasterAddress master, String path)
            throws ExecutionException, TimeoutException, InterruptedException {
        return client.download(master, path, SILENCE, HttpClientResponse::body)
                .toCompletionStage()
                .toCompletableFuture()
                .get(TRANSFER_SECONDS_MAX, TimeUnit.SECONDS);
    }
}
