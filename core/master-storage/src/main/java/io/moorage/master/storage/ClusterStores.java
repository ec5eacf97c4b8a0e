package io.moorage.master.storage;

import io.moorage.api.store.ObjectStore;
import io.moorage.api.volume.DataLoss;
import io.moorage.master.archive.LogTrimmer;
import io.moorage.master.bundles.BundleStore;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.MasterClientOptions;
import io.moorage.master.server.MasterContext;
import io.moorage.master.stores.DefaultStore;
import io.moorage.master.stores.EncryptedStore;
import io.moorage.master.stores.GuardedStore;
import io.moorage.master.stores.LocalStore;
import io.moorage.master.stores.LoopStoreRegistry;
import io.moorage.master.stores.PeerStore;
import io.moorage.master.stores.SelectedStore;
import io.moorage.master.stores.StoreConfig;
import io.moorage.master.stores.StoreDirectory;
import io.moorage.master.stores.StoreLocations;
import io.moorage.master.stores.StorePurpose;
import io.moorage.master.stores.StoreRecord;
import io.moorage.master.stores.StoreSite;
import io.moorage.master.stores.WatchedStore;
import io.moorage.master.taskhistory.PeriodicWork;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's stores behind their guards, with the thread that checks them. Thread-safe. */
public final class ClusterStores implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStores.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final int PEER_CONNECTIONS_MAX = 64;

    /** Has the snapshots, and whatever no setting sends elsewhere. */
    final GuardedStore main;

    final Path data;
    final EncryptedStore encryptedMain;
    final EncryptedStore encryptedBundles;
    private final StoreEncryption encryption;
    private final MasterContext master;
    private final StorePlugins plugins;
    private final Supplier<StoreConfig> config;
    private final DefaultStore defaultStore;
    private final Map<StorePurpose, GuardedStore> guards = new EnumMap<>(StorePurpose.class);
    private final Map<List<?>, StoreSite> sites = new ConcurrentHashMap<>();
    private final ObjectStore watchedMain;
    private final ObjectStore backups;
    private final BundleStore bundles;
    private final List<PeriodicWork> workers;
    private final AtomicReference<@Nullable StoreConfig> checked = new AtomicReference<>();
    private volatile Runnable onChange = () -> {};
    private volatile Optional<String> problem = Optional.empty();

    /** Whether logs or backups have gone to the archive, as far as this master knows. May block. */
    public interface ArchiveUse {
        boolean wasWritten() throws IOException;
    }

    public ClusterStores(
            MasterContext master,
            StorePlugins plugins,
            Supplier<StoreConfig> config,
            StoreEncryption encryption,
            ArchiveUse archiveUse) {
        this.master = master;
        this.plugins = plugins;
        this.config = config;
        this.encryption = encryption;
        data = plugins.data;
        var own = data.resolve(StorePlugins.DEFAULT_DIRECTORY);
        var client = MasterClientOptions.client(
                master.vertx(),
                master.peers().clientOptions(),
                new PoolOptions().setHttp1MaxSize(PEER_CONNECTIONS_MAX));
        defaultStore = new DefaultStore(
                own,
                directory -> plugins.openDefault(directory, config.get()),
                record -> master.peers().others().stream()
                        .map(other -> new PeerStore(client, other, record.id()))
                        .toList());
        var evidence = new StoreEvidence(() -> master.loop().published().state(), own);
        main = guard(
                StorePurpose.MAIN,
                store -> evidence.lacksSnapshots(store)
                        || (wasEmptied(StorePurpose.MAIN)
                                && (archiveUse.wasWritten()
                                        || (config.get().bundles().isEmpty() && evidence.needsBundles()))));
        guard(StorePurpose.BACKUPS, store -> wasEmptied(StorePurpose.BACKUPS));
        guard(
                StorePurpose.BUNDLES,
                store -> (wasEmptied(StorePurpose.BUNDLES) && evidence.needsBundles())
                        || (!plugins.usedEarlier.contains(StorePurpose.BUNDLES)
                                && config.get().archive().isPresent()
                                && !StoreEvidence.hasBundles(store)
                                && StoreEvidence.hasBundles(main)));
        watchedMain = watched(StorePurpose.MAIN);
        encryptedMain = encryption.wrap(watchedMain);
        encryptedBundles = encryption.wrap(watched(StorePurpose.BUNDLES));
        backups = watched(StorePurpose.BACKUPS);
        bundles = new BundleStore(
                encryptedBundles,
                own,
                () -> Optional.of(main)
                        .filter(any -> config.get().archive().isEmpty()
                                && config.get().bundles().isEmpty()));
        var trimmer = new LogTrimmer(new StoreDirectory(own), own.toFile()::getUsableSpace, InstantSource.system());
        workers = List.of(
                new PeriodicWork("check the store", CHECK_INTERVAL, this::check),
                new PeriodicWork("delete old logs from the default store", LogTrimmer.CHECK_INTERVAL, () -> {
                    if (master.loop().committed().isPresent()
                            && config.get().archive().isEmpty()) {
                        trimmer.check();
                    }
                }));
    }

    /** Sets what drops the leader's knowledge of the stores' content when their settings change. */
    public void onChange(Runnable action) {
        onChange = action;
    }

    /** Returns whether this master has the plugin of any store. */
    boolean exists() {
        return plugins.any();
    }

    /** Returns the store for logs and outputs. */
    public ObjectStore archive() {
        return encryptedMain;
    }

    /** Returns the store for snapshots, which are encrypted before they arrive. So are {@link #backups}. */
    public ObjectStore main() {
        return watchedMain;
    }

    public GuardedStore guardOfMain() {
        return main;
    }

    public ObjectStore backups() {
        return backups;
    }

    public BundleStore bundles() {
        return bundles;
    }

    public DefaultStore defaultStore() {
        return defaultStore;
    }

    /** Returns what the cluster gives up with a master. Blocks. */
    public List<DataLoss> lossesWith(MasterAddress leaving) {
        return main
                .record()
                .filter(record ->
                        defaultStore.mayLeaveWith(leaving, master.peers().self(), record))
                .map(record -> new DataLoss(
                        "store",
                        "the store '%s' with all snapshots, backups and uploads, which no other running master has. To keep it, first run 'moor settings set archive=STORE'. Otherwise 'moor store accept' continues from the leader's copy, if there is one"
                                .formatted(record.directory())))
                .stream()
                .toList();
    }

    /** Returns why a store is refused or cannot be written, for operators. */
    public Optional<String> problem() {
        return problem;
    }

    /** Returns the stores in use. */
    List<GuardedStore> all() {
        return Stream.of(StorePurpose.values()).map(this::inUse).distinct().toList();
    }

    GuardedStore inUse(StorePurpose purpose) {
        return config.get().location(purpose).isPresent() ? guardOf(purpose) : main;
    }

    GuardedStore guardOf(StorePurpose purpose) {
        return Objects.requireNonNull(guards.get(purpose));
    }

    void check() {
        // Until then, only the flags are known.
        if (master.loop().committed().isEmpty()) {
            return;
        }
        if (exists()) {
            encryption.state().record(Instant.now());
        }
        var current = config.get();
        var previous = checked.getAndSet(current);
        if (previous != null && !previous.equals(current)) {
            bundles.reset();
            onChange.run();
        }
        var failures = new ArrayList<String>();
        for (var store : all()) {
            var record = store.record();
            try {
                if (store.equals(main) && current.archive().isPresent() && record.isPresent()) {
                    defaultStore.moveTo(
                            site(StorePurpose.MAIN, current).own(),
                            record.get(),
                            key -> current.bundles().isEmpty() || !BundleStore.owns(key));
                }
                // The default store is not loaded before its first use.
                if (master.loop().published().leads()
                        && (record.isPresent() || !store.site().equals(defaultStore))) {
                    store.check();
                }
            } catch (IOException e) {
                var location = record.map(StoreRecord::directory)
                        .filter(directory ->
                                !directory.isEmpty() && store.site().equals(defaultStore))
                        .orElse(store.site().location());
                failures.add("Cannot use '%s'. %s"
                        .formatted(location, e instanceof FileSystemException ? e : e.getMessage()));
            }
        }
        var first = failures.stream().findFirst();
        if (problem.isEmpty()) {
            first.ifPresent(message -> LOG.warn("{}", message));
        }
        problem = first;
    }

    private GuardedStore guard(StorePurpose purpose, GuardedStore.Evidence evidence) {
        var guard = new GuardedStore(
                () -> site(purpose, config.get()),
                new LoopStoreRegistry(master.loop(), master.peers(), purpose.record()),
                evidence);
        guards.put(purpose, guard);
        return guard;
    }

    private boolean wasEmptied(StorePurpose purpose) {
        return config.get()
                .location(purpose)
                .filter(location -> StoreEvidence.wasEmptied(location, plugins.usedEarlier.contains(purpose)))
                .isPresent();
    }

    /** Returns the same site for the same settings. */
    StoreSite site(StorePurpose purpose, StoreConfig settings) {
        var location = settings.location(purpose);
        if (location.isEmpty()) {
            return purpose == StorePurpose.MAIN ? defaultStore : site(StorePurpose.MAIN, settings);
        }
        var copied = location.flatMap(StoreLocations::directory).filter(any -> purpose == StorePurpose.MAIN);
        return sites.computeIfAbsent(
                List.of(purpose, location, settings.plugins()),
                key -> new StoreSite.Configured(location.get(), () -> {
                    var store = plugins.open(purpose, settings);
                    return copied.isPresent() ? new LocalStore(store, new StoreDirectory(copied.get()), data) : store;
                }));
    }

    private ObjectStore watched(StorePurpose purpose) {
        return new WatchedStore(new SelectedStore(() -> inUse(purpose)), System::nanoTime);
    }

    @Override
    public void close() {
        workers.forEach(PeriodicWork::close);
        defaultStore.close();
    }
}
