package io.moorage.master.bundles;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.engine.command.tasks.BundleAccess;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.taskhistory.PeriodicWork;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's bundles: it keeps the leader's catalog, serves agents, and deletes unused bundles. Thread-safe. */
public final class Bundles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Bundles.class);
    private static final String NOT_SHARED =
            "Several masters need a shared store for bundles. Ask an operator to give all masters --archive or --bundles";
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(10);

    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("bundles").factory());
    private final MasterContext master;
    private final BundleConfig config;
    private final BundleStore store;
    private final PeriodicWork upkeep;
    private Optional<Map.Entry<Epoch, BundleCatalog>> current = Optional.empty();
    private Instant nextSweep = Instant.now().plus(SWEEP_INTERVAL);

    public Bundles(MasterContext master, BundleConfig config, BundleStore store) {
        this.master = master;
        this.config = config;
        this.store = store;
        upkeep = new PeriodicWork("maintain the bundles", CHECK_INTERVAL, this::maintain);
    }

    BundleConfig config() {
        return config;
    }

    /** Throws an {@link HttpException} if only this master could read an upload. */
    void requireUsableStore() {
        if (lacksSharedStore()) {
            throw new HttpException(409, NOT_SHARED + ".");
        }
    }

    /** Returns true if it is certain, without loading the store's plugin, that no bundle exists. */
    boolean hasNone() {
        return !store.isShared() && !store.hasOwnBundles();
    }

    private boolean lacksSharedStore() {
        return !store.isShared() && !master.peers().others().isEmpty();
    }

    /** Work on the catalog. */
    interface Work<T> {
        T run(BundleCatalog catalog) throws IOException;
    }

    /** Runs the work on another thread. The result arrives on the caller's context. */
    <T> Future<T> submit(Work<T> work) {
        return run(() -> work.run(catalog()));
    }

    /** Responds to an agent. The future always succeeds. */
    public Future<ToAgent> read(AgentId requester, ToMaster.ReadBundle request) {
        return run(() -> readNow(requester, request));
    }

    private ToAgent readNow(AgentId requester, ToMaster.ReadBundle request) {
        if (!BundleAccess.allows(master.loop().published().state(), requester, request.role())) {
            // The state with this launch may not be published yet.
            return failure(request, Availability.RETRY, "the master knows no starting task that needs it");
        }
        var keys = BundleKeys.of(request.role());
        try {
            if (!BundleManifest.isDigest(request.sha256()) || request.offset() < 0) {
                return failure(request, Availability.LOST, "the request is invalid");
            }
            var key = request.manifest() ? keys.manifest(request.sha256()) : keys.part(request.sha256());
            var data = store.get().read(key, request.offset(), LinkProtocol.FILE_CHUNK_BYTES_MAX);
            return new ToAgent.InputData(request.requestId(), Availability.READ, Blob.of(data));
        } catch (NoSuchFileException missing) {
            return failure(
                    request,
                    Availability.LOST,
                    "role '%s' has no such bundle. %s"
                            .formatted(
                                    request.role().value(),
                                    lacksSharedStore() ? NOT_SHARED : "Upload it again with 'moor run'"));
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot read a bundle.", e);
            return failure(request, Availability.RETRY, "the masters cannot read their store");
        }
    }

    private static ToAgent failure(ToMaster.ReadBundle request, Availability availability, String cause) {
        return new ToAgent.InputData(request.requestId(), availability, Blob.utf8(cause));
    }

    /** Returns what an operator has to fix, if anything. */
    public Optional<String> problem() {
        return lacksSharedStore() && store.hasOwnBundles()
                ? Optional.of("Only one master can read the stored bundles. Give all masters --archive or --bundles.")
                : upkeep.problem();
    }

    private <T> Future<T> run(Callable<T> work) {
        var result = new CompletableFuture<T>();
        threads.execute(() -> {
            try {
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        return Future.fromCompletionStage(result, master.vertx().getOrCreateContext());
    }

    /** Another leader may have changed the store, so each leadership has its own catalog. */
    private BundleCatalog catalog() throws IOException {
        var objects = store.get();
        var epoch = master.loop()
                .published()
                .epoch()
                .orElseThrow(() -> new HttpException(503, "This master is not the leader."));
        synchronized (this) {
            if (current.filter(known -> known.getKey().equals(epoch)).isEmpty()) {
                current = Optional.of(
                        Map.entry(epoch, new BundleCatalog(config, objects, this::inUse, InstantSource.system())));
            }
            return current.orElseThrow().getValue();
        }
    }

    private Set<String> inUse() {
        var published = master.loop().published();
        if (!published.leads() || !published.knowsAllTasks()) {
            throw new HttpException(503, "The master is starting, or agents are still reconnecting.");
        }
        return BundleReferences.in(published.state());
    }

    private void maintain() throws IOException {
        if (store.isShared() && store.hasOwnBundles()) {
            var unused = store.get(); // A standby moves its bundles too.
        }
        var published = master.loop().published();
        // After a restore, definitions may still be missing.
        if (Instant.now().isAfter(nextSweep)
                && published.leads()
                && published.knowsAllTasks()
                && published.state().decided().hold().isEmpty()
                && !hasNone()) {
            catalog().sweep();
            nextSweep = Instant.now().plus(SWEEP_INTERVAL);
        }
    }

    @Override
    public void close() {
        upkeep.close();
        threads.shutdownNow();
    }
}
