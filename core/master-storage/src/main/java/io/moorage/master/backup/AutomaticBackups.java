package io.moorage.master.backup;

import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RestoreHold;
import io.moorage.master.bundles.BundleObjects;
import io.moorage.master.bundles.BundleReferences;
import io.moorage.master.loop.Published;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.settings.Setting;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.StoreLocations;
import io.moorage.master.stores.UnusableStoreException;
import io.moorage.master.stores.WatchedStore;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.protocol.api.BackupApi;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread with which a leader writes a backup whenever the newest one in the store is too old. Thread-safe. */
public final class AutomaticBackups implements StoreArea, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AutomaticBackups.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Backups that no flag asks for do not slow down the start. */
    private static final Duration DEFAULT_DELAY = Duration.ofMinutes(1);

    private final long startNanos = System.nanoTime();
    private final ReentrantLock lock = new ReentrantLock();
    private final MasterContext master;
    private final Supplier<BackupConfig> config;
    private final Supplier<BackupSchedule> schedule;
    private final BackupRepository repository;
    private final BackupSources sources;
    private final BackupHealth health;
    private final PeriodicWork worker;
    private final RevocationSync revocations;
    private volatile Optional<Map.Entry<Epoch, BackupCatalog>> current = Optional.empty();
    private volatile Optional<ClusterState> beingWritten = Optional.empty();
    private volatile boolean local;

    public AutomaticBackups(
            MasterContext master,
            Supplier<BackupConfig> config,
            Supplier<BackupSchedule> schedule,
            BackupRepository repository,
            BackupSources sources) {
        this.master = master;
        this.config = config;
        this.schedule = schedule;
        this.repository = repository;
        this.sources = sources;
        local = repository.store().scheme().equals("file");
        health = new BackupHealth(() -> schedule.get().interval(), System::nanoTime);
        revocations = new RevocationSync(master.loop(), new StoredRevocations(repository), this::isEarly);
        worker = new PeriodicWork("back up the cluster", CHECK_INTERVAL, this::check);
    }

    private void check() {
        boolean early = isEarly();
        lock.lock();
        try {
            var published = master.loop().published();
            if (!published.leads() || (early && sources.bundles().hasNone())) {
                health.reset();
            } else if (health.mayAttempt()) {
                var catalog = load(published);
                if (published.state().decided().held() || !(catalog.isDue(Instant.now()) || health.isFailing())) {
                    health.notDue();
                } else {
                    health.due();
                    if (published.knowsAllTasks() && !early) {
                        write(catalog);
                    }
                }
            }
        } catch (IOException | RuntimeException e) {
            // The default store may still be moving into the archive. No backup is due yet, and the store reports its
            // own state.
            if (!(early && e instanceof UnusableStoreException)) {
                failed(e);
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isEarly() {
        return config.get().byDefault() && System.nanoTime() - startNanos < DEFAULT_DELAY.toNanos();
    }

    /** Returns whether {@link #status} lacks the stored backups only because this leader has put off reading them. */
    boolean hasPutOffReading() {
        return isEarly() && catalog().isEmpty();
    }

    /** Reads the list of backups now. A failure is the problem of the result. Blocks. */
    BackupApi.BackupStatus readNow() {
        lock.lock();
        try {
            load(master.loop().published());
            return status();
        } catch (IOException e) {
            failed(e);
            return status();
        } finally {
            lock.unlock();
        }
    }

    /** Writes a backup after the one in progress, or throws an {@link HttpException}. Blocks. */
    BackupApi.BackupStatus writeNow() {
        if (master.loop().published().state().decided().held()) {
            throw new HttpException(423, RestoreHold.MESSAGE);
        }
        lock.lock();
        try {
            write(load(master.loop().published()));
            return status();
        } catch (IOException e) {
            throw new HttpException(502, failed(e));
        } finally {
            lock.unlock();
        }
    }

    private void write(BackupCatalog catalog) throws IOException {
        if (!config.get().byDefault()
                && sources.keys().clusterSecret().isEmpty()
                && !master.peers().others().isEmpty()) {
            throw new IOException("Several masters need one recovery key. Give them --cluster-secret.");
        }
        var state = master.loop().published().state();
        var now = Instant.now();
        var warnings = new ArrayList<String>();
        beingWritten = Optional.of(state);
        try {
            warnings.addAll(catalog.add(
                            sources.commit().getAsLong(),
                            now,
                            writer -> sources.addTo(writer, config.get(), state, now))
                    .warnings());
        } finally {
            beingWritten = Optional.empty();
        }
        catalog.newest()
                .ifPresent(
                        backup -> LOG.info("Wrote backup '{}'.", backup.name().text()));
        try {
            catalog.prune();
        } catch (IOException e) {
            warnings.add("Cannot delete old backups: " + describe(e));
        }
        local = StoreLocations.isLocal(config.get().location());
        health.succeeded(warnings);
    }

    private String failed(Exception error) {
        if (!health.isFailing()) {
            LOG.warn("Cannot back up the cluster.", error);
        }
        var message = "Cannot back up to '%s': %s".formatted(config.get().location(), describe(error));
        health.failed(message);
        return message;
    }

    /** The message of a file system's exception may be only a path. */
    private static String describe(Exception error) {
        return error instanceof IOException && !(error instanceof FileSystemException)
                ? String.valueOf(error.getMessage())
                : error.toString();
    }

    /** Another leader may have changed the store, so each leadership has its own catalog. */
    private BackupCatalog load(Published published) throws IOException {
        var epoch = published.epoch().orElseThrow(() -> new HttpException(503, "This master is not the leader."));
        if (current.filter(known -> known.getKey().equals(epoch)).isEmpty()) {
            current = Optional.of(Map.entry(
                    epoch,
                    new BackupCatalog(
                            repository,
                            config.get(),
                            schedule,
                            epoch.clusterId(),
                            sources.commit().getAsLong(),
                            () -> {
                                var latest = master.loop().published();
                                return latest.epoch().equals(published.epoch())
                                        && !latest.state().decided().held();
                            })));
            local = StoreLocations.isLocal(config.get().location());
        }
        return current.orElseThrow().getValue();
    }

    private Optional<BackupCatalog> catalog() {
        return current.filter(known -> master.loop().published().epoch().equals(Optional.of(known.getKey())))
                .map(Map.Entry::getValue);
    }

    /** Drops what this leader knows of the store's content, because the cluster has accepted another store. */
    public void reset() {
        current = Optional.empty();
        revocations.reset();
        health.reset();
    }

    /** Returns the digests of the bundles that backups need, or throws an {@link HttpException} if they are not known yet. */
    public Set<String> neededBundles() {
        var digests = new HashSet<>(beingWritten.map(BundleReferences::in).orElse(Set.of()));
        if (sources.bundlesInStore().getAsBoolean()) {
            catalog()
                    .orElseThrow(() -> new HttpException(503, "The master has not read its backups yet."))
                    .listed()
                    .stream()
                    .flatMap(backup -> backup.summary().stream())
                    .flatMap(summary -> summary.bundles().stream())
                    .forEach(key -> digests.add(BundleObjects.digest(key)));
        }
        return digests;
    }

    /** Returns what the leader last saw in the store. Does not block. */
    public BackupApi.BackupStatus status() {
        var catalog = catalog();
        var backups = catalog.stream()
                .flatMap(known -> known.listed().stream()
                        .limit(Setting.BACKUPS_KEPT_MAX)
                        .map(one -> new BackupApi.StoredBackup(
                                one.name().text(),
                                one.summary().map(BackupIndex.Summary::takenAt),
                                one.summary().map(BackupIndex.Summary::bytes),
                                known.owns(one.name()))))
                .toList();
        return new BackupApi.BackupStatus(
                true,
                Optional.of(config.get().location()),
                local,
                Optional.of(schedule.get().interval().toSeconds()),
                Optional.of(schedule.get().keep()),
                catalog.flatMap(BackupCatalog::newest)
                        .flatMap(BackupCatalog.Listed::summary)
                        .map(BackupIndex.Summary::takenAt),
                stall().or(health::problem),
                health.failures(),
                backups);
    }

    @Override
    public String name() {
        return "backups";
    }

    @Override
    public List<StoreApi.StoreAreaUse> usage(Predicate<Role> visible) throws IOException {
        var catalog = catalog().filter(any -> visible.test(Role.DEFAULT));
        return catalog.isEmpty()
                ? List.of()
                : List.of(new StoreApi.StoreAreaUse(
                        name(),
                        Role.DEFAULT.value(),
                        catalog.get().storedBytes(),
                        Optional.empty(),
                        "When %d newer backups exist.".formatted(schedule.get().keep())));
    }

    @Override
    public Optional<String> stall() {
        return WatchedStore.stall(repository.store(), "backups");
    }

    @Override
    public void close() {
        revocations.close();
        worker.close();
    }
}
