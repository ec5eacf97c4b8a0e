package io.moorage.master.checkpoints;

import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.master.bundles.BundleStore;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The store's area of checkpoints. An engine's directory is kept while a plugin's state has the key {@code checkpoints/ID}. Thread-safe.
 */
public final class CheckpointArea implements StoreArea, AutoCloseable {
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(30);

    /** What checkpoints must leave free on a disk that also has the registry. */
    private static final long DISK_RESERVE_BYTES = 1L << 30;

    private final MasterContext master;
    private final BundleStore store;
    private final LongSupplier quotaBytes;
    private final PeriodicWork sweeper;
    private Optional<Map.Entry<Epoch, CheckpointCatalog>> current = Optional.empty();

    public CheckpointArea(MasterContext master, BundleStore store, LongSupplier quotaBytes) {
        this.master = master;
        this.store = store;
        this.quotaBytes = quotaBytes;
        sweeper = new PeriodicWork("delete unused checkpoints", SWEEP_INTERVAL, this::sweep);
    }

    @Override
    public String name() {
        return CheckpointDirectory.AREA;
    }

    @Override
    public List<StoreApi.StoreAreaUse> usage(Predicate<Role> visible) throws IOException {
        return isUnused()
                ? List.of()
                : catalog().usage().entrySet().stream()
                        .filter(use -> visible.test(use.getKey()))
                        .map(
                                use -> new StoreApi.StoreAreaUse(
                                        name(),
                                        use.getKey().value(),
                                        use.getValue(),
                                        Optional.of(quotaBytes.getAsLong()),
                                        "When their workload replaces them, or with 'moor rm --purge' (engines) or 'moor store delete'."))
                        .sorted(Comparator.comparing(StoreApi.StoreAreaUse::role))
                        .toList();
    }

    @Override
    public Optional<String> stall() {
        return store.stall();
    }

    /** Returns what an operator has to fix, if anything. */
    public Optional<String> problem() {
        return sweeper.problem();
    }

    /** Throws an {@link HttpException} if a file would fill the master's disk. */
    void requireRoom(long bytes) throws IOException {
        if (store.ownUsableBytes().orElse(Long.MAX_VALUE) < bytes + DISK_RESERVE_BYTES) {
            throw new HttpException(
                    413,
                    "The master's disk is too full for checkpoints. Ask an operator to free space, or to run 'moor setup --store'.");
        }
    }

    /** Drops what this leader knows of the store's content, because the cluster has accepted another store. */
    public synchronized void reset() {
        current = Optional.empty();
    }

    /** Another leader may have changed the store, so each leadership has its own catalog. */
    synchronized CheckpointCatalog catalog() throws IOException {
        var epoch = master.loop()
                .published()
                .epoch()
                .orElseThrow(() -> new HttpException(503, "This master is not the leader."));
        if (current.filter(known -> known.getKey().equals(epoch)).isEmpty()) {
            current = Optional.of(Map.entry(
                    epoch, new CheckpointCatalog(store.get(), epoch.clusterId().value(), quotaBytes)));
        }
        return current.orElseThrow().getValue();
    }

    /** Returns true if it is certain, without loading the store's plugin, that no checkpoint exists. */
    boolean isUnused() {
        return store.neverHeld(name());
    }

    private void sweep() throws IOException {
        if (isUnused()) {
            return;
        }
        var unused = store.get(); // A standby moves its own checkpoints into a new shared store too.
        if (master.loop().published().leads()) {
            catalog().sweep(this::mayBeInUse);
        }
    }

    private boolean mayBeInUse(String id) {
        var published = master.loop().published();
        var decided = published.state().decided();
        // After a restore, definitions may still be missing.
        return !published.leads()
                || decided.hold().isPresent()
                || decided.plugins().values().stream()
                        .anyMatch(plugin -> plugin.entries().containsKey(name() + "/" + id));
    }

    @Override
    public void close() {
        sweeper.close();
    }
}
