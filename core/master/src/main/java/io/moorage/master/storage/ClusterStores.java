package io.moorage.master.storage;

import io.moorage.api.DataLoss;
import io.moorage.api.store.ObjectStore;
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
import io.moorage.master.stores.StoreDirectory;
import io.moorage.master.stores.StoreLocations;
import io.moorage.master.stores.StoreRecord;
import io.moorage.master.stores.StoreSite;
import io.moorage.master.stores.WatchedStore;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.trust.Keyring;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's stores behind their guards, with the thread that checks them. Thread-safe. */
public final class ClusterStores implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStores.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final int PEER_CONNECTIONS_MAX = 64;

    /** Has the snapshots, and whatever no flag sends elsewhere. */
    final GuardedStore main;

    final List<GuardedStore> all;
    final Path data;

    private final MasterContext master;
    private final StorePlugins plugins;
    private final DefaultStore defaultStore;
    private final ObjectStore watchedMain;
    private final ObjectStore encryptedMain;
    private final ObjectStore backups;
    private final BundleStore bundles;
    private final PeriodicWork worker;

    private volatile Optional<String> problem = Optional.empty();

    /** Whether logs or backups have gone to {@code --archive}, as far as this master knows. May block. */
    public interface ArchiveUse {
        boolean wasWritten() throws IOException;
    }

    public ClusterStores(
            MasterContext master, StorePlugins plugins, Keyring keys, BooleanSupplier encrypts, ArchiveUse archiveUse) {
        this.master = master;
        this.plugins = plugins;
        data = plugins.data();
        var own = data.resolve(StorePlugins.DEFAULT_DIRECTORY);
        var client = MasterClientOptions.client(
                master.vertx(),
                master.peers().clientOptions(),
                new PoolOptions().setHttp1MaxSize(PEER_CONNECTIONS_MAX));
        defaultStore = new DefaultStore(
                own,
                plugins.opener(),
                record -> master.peers().others().stream()
                        .map(other -> new PeerStore(client, other, record.id()))
                        .toList());
        var evidence = new StoreEvidence(() -> master.loop().published().state(), own);
        main = plugins.archive()
                .map(archive -> guard(
                        "main",
                        mainSite(archive),
                        store -> evidence.lacksSnapshots(store)
                                || (StoreEvidence.wasEmptied(archive.location(), archive.usedEarlier())
                                        && (archiveUse.wasWritten()
                                                || (plugins.bundles().isEmpty() && evidence.needsBundles())))))
                .orElseGet(() -> guard("main", defaultStore, evidence::lacksSnapshots));
        var ofBackups = plugins.backups()
                .map(opened -> guard(
                        "backups",
                        site(opened),
                        store -> StoreEvidence.wasEmptied(opened.location(), opened.usedEarlier())));
        var ofBundles = plugins.bundles()
                .map(opened -> guard(
                        "bundles",
                        site(opened),
                        store -> StoreEvidence.wasEmptied(opened.location(), opened.usedEarlier())
                                && evidence.needsBundles()));
        all = Stream.of(Optional.of(main), ofBackups, ofBundles)
                .flatMap(Optional::stream)
                .toList();
        watchedMain = watched(main);
        encryptedMain = new EncryptedStore(watchedMain, keys, encrypts);
        backups = ofBackups.map(ClusterStores::watched).orElse(watchedMain);
        boolean inDefault = ofBundles.isEmpty() && plugins.archive().isEmpty();
        bundles = new BundleStore(
                new EncryptedStore(ofBundles.map(ClusterStores::watched).orElse(watchedMain), keys, encrypts),
                ofBundles.isPresent() ? "--bundles" : mainName(),
                own,
                inDefault ? Optional.of(main) : Optional.empty());
        worker = new PeriodicWork("check the store", CHECK_INTERVAL, this::check);
    }

    /** Returns whether the cluster can store snapshots and backups. */
    public boolean exists() {
        return plugins.archive().isPresent() || plugins.hasDefault();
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

    /** Returns what messages call the main store. */
    public String mainName() {
        return plugins.archive().isPresent() ? "--archive" : "the master's data directory";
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
                        "the store '%s' with all snapshots, backups and uploads, which no other running master has. To keep it, first give the masters --archive. Otherwise 'moor store accept' continues from the leader's copy, if there is one"
                                .formatted(record.directory())))
                .stream()
                .toList();
    }

    /** Returns why a store is refused or cannot be written, for operators. */
    public Optional<String> problem() {
        return problem;
    }

    void check() {
        var failures = new ArrayList<String>();
        for (var store : all) {
            var record = store.record();
            try {
                if (store.equals(main) && plugins.archive().isPresent() && record.isPresent()) {
                    defaultStore.moveTo(store.site().own(), record.get());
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

    private GuardedStore guard(String purpose, StoreSite site, GuardedStore.Evidence evidence) {
        return new GuardedStore(site, new LoopStoreRegistry(master.loop(), master.peers(), purpose), evidence);
    }

    private StoreSite mainSite(StorePlugins.Opened archive) {
        return StoreLocations.directory(archive.location())
                .<StoreSite>map(root -> new StoreSite.Configured(
                        archive.location(), new LocalStore(archive.zips().store(), new StoreDirectory(root), data)))
                .orElseGet(() -> site(archive));
    }

    private static StoreSite site(StorePlugins.Opened opened) {
        return new StoreSite.Configured(opened.location(), opened.zips().store());
    }

    private static ObjectStore watched(GuardedStore store) {
        return new WatchedStore(store, System::nanoTime);
    }

    @Override
    public void close() {
        worker.close();
        defaultStore.close();
    }
}
