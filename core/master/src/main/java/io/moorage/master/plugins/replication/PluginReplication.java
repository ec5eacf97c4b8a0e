package io.moorage.master.plugins.replication;

import io.moorage.engine.state.Decided;
import io.moorage.engine.state.WantedPlugin;
import io.moorage.hosting.PluginZip;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Routes;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this master's zips equal to those that the registry pins. Requires mutual TLS between the masters. */
public final class PluginReplication {
    private static final Logger LOG = LoggerFactory.getLogger(PluginReplication.class);
    private static final long SYNC_MILLIS = 1_000;
    private static final long PROBE_MILLIS = 200;
    private static final long MAJORITY_SECONDS = 10;

    private final Vertx vertx;
    private final Peers peers;
    private final Supplier<Optional<Decided>> committed;
    private final ZipStore store;
    private final ZipTransfer transfer;
    private final List<String> installing = new CopyOnWriteArrayList<>();

    /** Creates the replication. {@code committed} is empty until the registry has caught up. */
    public PluginReplication(Vertx vertx, Peers peers, Path directory, Supplier<Optional<Decided>> committed) {
        this.vertx = vertx;
        this.peers = peers;
        this.committed = committed;
        this.store = new ZipStore(directory);
        this.transfer = new ZipTransfer(vertx, peers, store);
    }

    /** Serves and fetches zips until Vert.x is closed. */
    public void start(Routes routes) {
        transfer.mount(routes);
        var syncing = new AtomicBoolean();
        vertx.setPeriodic(SYNC_MILLIS, timer -> {
            if (!peers.others().isEmpty() && syncing.compareAndSet(false, true)) {
                vertx.executeBlocking(Executors.callable(this::sync), false).onComplete(done -> syncing.set(false));
            }
        });
    }

    /**
     * Installs a zip that may be on another master's host, then waits until a majority has it.
     *
     * @param install installs the named file of this master's directory
     */
    public <T> CompletableFuture<T> install(String file, String hash, Function<String, CompletableFuture<T>> install) {
        var sha256 = hash.toLowerCase(Locale.ROOT);
        if (peers.others().isEmpty() || !sha256.matches("[0-9a-f]{64}")) {
            return install.apply(file);
        }
        installing.add(sha256);
        return vertx.executeBlocking(() -> obtain(sha256), false)
                .toCompletionStage()
                .toCompletableFuture()
                .thenCompose(zip -> install.apply(
                        zip.map(found -> String.valueOf(found.file().getFileName()))
                                .orElse(file)))
                .thenCompose(status -> awaitMajority(sha256).thenApply(copied -> status))
                .whenComplete((status, error) -> installing.remove(sha256));
    }

    private Optional<PluginZip> obtain(String sha256) throws IOException {
        var local = store.find(sha256);
        return local.isPresent() ? local : transfer.download(peers.others(), sha256);
    }

    private CompletableFuture<Boolean> awaitMajority(String sha256) {
        var copied = new CompletableFuture<Boolean>().completeOnTimeout(false, MAJORITY_SECONDS, TimeUnit.SECONDS);
        var holders = ConcurrentHashMap.<MasterAddress>newKeySet();
        long timer = vertx.setPeriodic(
                PROBE_MILLIS,
                id -> peers.others()
                        .forEach(other -> transfer.probe(other, sha256).onSuccess(present -> {
                            holders.add(other);
                            if (holders.size() >= peers.members().size() / 2) {
                                copied.complete(true);
                            }
                        })));
        return copied.whenComplete((majority, error) -> {
            vertx.cancelTimer(timer);
            if (!majority) {
                LOG.warn("Plugin zip {} has not reached a majority of the masters yet.", sha256);
            }
        });
    }

    private void sync() {
        // Read before the pins: an installation that ends in between is in one of the two.
        var pinned = new HashSet<>(installing);
        var decided = committed.get();
        if (decided.isEmpty()) {
            return;
        }
        decided.get().plugins().values().stream()
                .flatMap(plugin -> plugin.wanted().stream())
                .filter(wanted -> wanted.standing() == WantedPlugin.Standing.WANTED)
                .forEach(wanted -> pinned.add(wanted.sha256()));
        try {
            for (var missing : store.retain(pinned)) {
                transfer.download(peers.others(), missing);
            }
        } catch (IOException e) {
            LOG.warn("Cannot replicate plugins: {}", e.toString());
        }
    }
}
