package io.moorage.master.snapshots;

import io.moorage.api.AgentId;
import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.codec.DiskFiles;
import io.moorage.endpoints.restic.RestBackend;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.HttpException;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.StoreThreads;
import io.moorage.master.stores.WatchedStore;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.protocol.api.StoreApi;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The store's area of snapshots, with the leader's threads that maintain it. Thread-safe. */
public final class SnapshotArea implements StoreArea, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotArea.class);
    private static final Duration RECORDS_INTERVAL = Duration.ofMillis(500);
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(5);

    private final MasterLoop loop;
    private final Optional<SnapshotStore> store;
    private final StoreThreads threads;
    private final ExecutorService runs = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("snapshot-maintenance").factory());
    private final List<PeriodicWork> workers;
    private Optional<Term> current = Optional.empty();

    private record Term(Epoch epoch, RepositoryGrants grants, RecordSync records) {}

    /** {@code name} says in messages which store it is. */
    public SnapshotArea(MasterLoop loop, Optional<SnapshotStore> store, StoreThreads threads) {
        this.loop = loop;
        this.store = store;
        this.threads = threads;
        store.ifPresent(SnapshotArea::deleteScratch);
        workers = List.of(
                new PeriodicWork("copy the records of volumes", RECORDS_INTERVAL, this::syncRecords),
                new PeriodicWork("maintain snapshots", MAINTENANCE_INTERVAL, this::maintain));
    }

    @Override
    public String name() {
        return Repositories.AREA;
    }

    @Override
    public List<StoreApi.StoreAreaUse> usage(Predicate<Role> visible) throws IOException {
        return store.isEmpty() ? List.of() : grants().repositories().usage(visible);
    }

    @Override
    public Optional<String> stall() {
        return store.flatMap(present -> WatchedStore.stall(present.objects(), "snapshots"));
    }

    /** Returns what an operator has to fix, if anything. */
    public Optional<String> problem() {
        return workers.stream()
                .flatMap(worker -> worker.problem().stream())
                .findFirst()
                .or(() -> term().flatMap(term -> term.grants().maintenance().problem()));
    }

    /** Responds to an agent. The future always succeeds. */
    public Future<ToAgent> open(AgentId agent, ToMaster.OpenRepository request) {
        return threads.<ToAgent>submit(this, () -> grants().open(agent, request))
                .otherwise(error ->
                        new ToAgent.RepositoryAccess(request.requestId(), "", "", messageForTenants(error), false));
    }

    /** Deletes what a crash left. */
    private static void deleteScratch(SnapshotStore store) {
        try {
            DiskFiles.deleteTree(store.scratch());
        } catch (IOException e) {
            LOG.warn("Cannot delete the temporary files of restic.", e);
        }
    }

    private static String messageForTenants(Throwable error) {
        return error instanceof HttpException
                ? String.valueOf(error.getMessage())
                : StoreThreads.messageForTenants(error);
    }

    /** Drops what this leader knows of the store's content, because the cluster has accepted another store. */
    public synchronized void reset() {
        current = Optional.empty();
    }

    RepositoryGrants grants() {
        if (store.isEmpty()) {
            throw new HttpException(409, "The masters lack the plugin of their store. Ask an operator to install it.");
        }
        return term().orElseThrow(LeaderRegistry::notLeader).grants();
    }

    RestBackend use(String grant) {
        return term().orElseThrow(Repository::invalidGrant)
                .grants()
                .repositories()
                .use(grant);
    }

    private Optional<LeaderRegistry> registry() {
        var published = loop.published();
        return published.epoch().filter(epoch -> published.leads()).map(epoch -> new LeaderRegistry(loop, epoch));
    }

    private synchronized Optional<Term> term() {
        var leading = registry();
        if (store.isPresent() && !current.map(Term::epoch).equals(leading.map(LeaderRegistry::epoch))) {
            leading.ifPresent(LeaderRegistry::announceStore);
            current = leading.map(registry -> {
                var repositories = new Repositories(store.orElseThrow(), registry);
                return new Term(
                        registry.epoch(),
                        new RepositoryGrants(repositories, new RepositorySchedule(repositories, runs)),
                        new RecordSync(repositories));
            });
        }
        return current;
    }

    private void syncRecords() throws IOException {
        var term = term();
        if (term.isPresent()) {
            term.get().records().run();
        }
    }

    private void maintain() throws IOException {
        if (store.isEmpty()) {
            registry().ifPresent(registry -> RecordSync.runWithoutStore(registry, Instant.now()));
        }
        var term = term();
        if (term.isPresent()) {
            term.get().grants().maintenance().startDue();
        }
    }

    @Override
    public void close() {
        workers.forEach(PeriodicWork::close);
        runs.shutdownNow();
    }
}
