package io.moorage.master.storage;

import io.moorage.api.Epoch;
import io.moorage.master.DataDirectory;
import io.moorage.master.Kernel;
import io.moorage.master.MasterConfig;
import io.moorage.master.MasterModule;
import io.moorage.master.archive.Archive;
import io.moorage.master.backup.AutomaticBackups;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.backup.BackupKeys;
import io.moorage.master.backup.BackupRepository;
import io.moorage.master.backup.BackupRoutes;
import io.moorage.master.backup.BackupSchedule;
import io.moorage.master.backup.BackupSources;
import io.moorage.master.backup.StoreBackupRoutes;
import io.moorage.master.bundles.ArchiveUploads;
import io.moorage.master.bundles.BuiltImages;
import io.moorage.master.bundles.BundleConfig;
import io.moorage.master.bundles.BundleRoutes;
import io.moorage.master.bundles.Bundles;
import io.moorage.master.checkpoints.CheckpointArea;
import io.moorage.master.checkpoints.CheckpointRoutes;
import io.moorage.master.files.FileRoutes;
import io.moorage.master.files.LogSearchRoutes;
import io.moorage.master.files.TaskFileSource;
import io.moorage.master.history.module.HistoryModule;
import io.moorage.master.server.Feature;
import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
import io.moorage.master.setup.SetupRoutes;
import io.moorage.master.snapshots.SnapshotArea;
import io.moorage.master.snapshots.SnapshotConfig;
import io.moorage.master.snapshots.SnapshotGate;
import io.moorage.master.snapshots.SnapshotStore;
import io.moorage.master.storecopy.StoreCopies;
import io.moorage.master.storecopy.StoreCopyRoutes;
import io.moorage.master.stores.Grants;
import io.moorage.master.stores.PeerStoreRoutes;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.StoreConfig;
import io.moorage.master.stores.StoreGate;
import io.moorage.master.stores.StoreThreads;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.master.volumes.ReservationRoutes;
import io.moorage.master.volumes.VolumeIndex;
import io.moorage.master.volumes.VolumeRoutes;
import io.moorage.master.volumes.named.DrainPlanRoute;
import io.moorage.master.volumes.named.NamedVolumeRoutes;
import io.moorage.master.volumes.named.VolumeViews;
import io.moorage.protocol.api.BackupApi;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The stores and what they hold: logs, outputs, uploads, snapshots, checkpoints and backups. Also the volumes. */
public final class StorageModule implements MasterModule {
    private final Kernel kernel;
    private final StorePlugins plugins;
    private final TaskHistory history;
    private final ClusterStores stores;
    private final StoreConversion conversion;
    private final StoreThreads threads;
    private final Optional<Archive> archive;
    private final Bundles bundles;
    private final ArchiveUploads uploads;
    private final Optional<AutomaticBackups> backups;
    private final StoreBackupRoutes backupRoutes;
    private final SnapshotArea snapshots;
    private final StoreCopies copies;
    private final CheckpointArea checkpoints;
    private final StoreGate gate;
    private final VolumeViews namedVolumes;

    /** Listed in {@code META-INF/services}. */
    public static final class Provider implements MasterModule.Factory {
        private Optional<StorePlugins> loaded = Optional.empty();

        @Override
        public Class<StorageModule> type() {
            return StorageModule.class;
        }

        @Override
        public MasterConfig configure(MasterConfig config, DataDirectory data) throws IOException {
            var flags = new StoreFlags(config);
            var plugins = flags.storePlugins(data);
            var settings = flags.settingFlags(plugins);
            plugins.load(StoreConfig.of(new Settings(settings)));
            loaded = Optional.of(plugins);
            return config.withSettings(settings);
        }

        @Override
        public MasterModule create(Kernel kernel) {
            return new StorageModule(kernel, loaded.orElseThrow());
        }
    }

    private StorageModule(Kernel kernel, StorePlugins plugins) {
        this.kernel = kernel;
        this.plugins = plugins;
        history = kernel.module(HistoryModule.class).tasks();
        var context = kernel.context();
        var resources = kernel.resources();
        var links = kernel.agents().links();
        var encryption = new StoreEncryption(
                kernel.encryption(), resources.storeKeys(), kernel.secrets().exchange()::hasStoreKeys);
        stores = new ClusterStores(
                context,
                plugins,
                this::storeConfig,
                encryption,
                () -> storeConfig().backsUpToArchive()
                        || !history.archivedBytes().isEmpty());
        conversion = new StoreConversion(context, stores, encryption, history);
        archive = plugins.any()
                ? Optional.of(new Archive(
                        context,
                        kernel::archivesLogs,
                        () -> kernel.settings().get(Setting.ARCHIVE_WAIT),
                        stores.archive(),
                        history,
                        links.files()))
                : Optional.empty();
        var grants = new Grants(resources.tokens(), Clock.systemUTC());
        threads = new StoreThreads(context.vertx());
        bundles = new Bundles(context, () -> BundleConfig.of(kernel.settings()), stores.bundles(), grants, threads);
        uploads = new ArchiveUploads(bundles);
        backups = plugins.any() ? Optional.of(createBackups()) : Optional.empty();
        backupRoutes = new StoreBackupRoutes(backups, threads);
        snapshots = new SnapshotArea(
                context.loop(), plugins.any() ? Optional.of(snapshotStore()) : Optional.empty(), threads);
        copies = new StoreCopies(
                context,
                links,
                stores.guardOfMain(),
                grants,
                resources.trust().map(shared -> kernel.config().dataDir()));
        checkpoints = new CheckpointArea(
                context, stores.bundles(), () -> kernel.settings().get(Setting.CHECKPOINT_QUOTA));
        gate = new StoreGate(
                context,
                grants,
                threads,
                Stream.of(Optional.of(bundles), archive, backups, Optional.of(snapshots), Optional.of(checkpoints))
                        .<StoreArea>flatMap(Optional::stream)
                        .toList());
        namedVolumes = new VolumeViews(kernel.config().limits().engine(), plugins.any());

        stores.onChange(this::resetAreas);
        links.openRepositoriesWith(snapshots::open);
        links.readBundlesWith(bundles::read);
        links.storeImagesWith(new BuiltImages(context, bundles, grants)::store);
        kernel.plugins().storeArchivesWith(uploads::store);
        kernel.hooks().findLossesWith(stores::lossesWith);
        kernel.hooks().checkSettingsWith(this::checkChange);
        if (plugins.any()) {
            kernel.hooks().allowArchivingLogs();
        }
    }

    public ClusterStores stores() {
        return stores;
    }

    public VolumeViews namedVolumes() {
        return namedVolumes;
    }

    public BackupApi.BackupStatus backupStatus() {
        return backupRoutes.status();
    }

    public long waitingUploads() {
        return archive.map(Archive::waiting).orElse(0L);
    }

    /** Returns the first reason why something cannot be stored. */
    public Optional<String> storeProblem() {
        return archive.flatMap(Archive::problem)
                .or(stores::problem)
                .or(bundles::problem)
                .or(snapshots::problem)
                .or(checkpoints::problem)
                .or(conversion::problem);
    }

    /** Returns why backups or the copies of the default store are behind. */
    public Optional<String> backupProblem() {
        return backupStatus().problem().or(copies::problem);
    }

    @Override
    public List<Feature> start() {
        var context = kernel.context();
        var resources = kernel.resources();
        var workloads = kernel.module(HistoryModule.class).workloads();
        var hosted = kernel.plugins();
        var volumes = new VolumeIndex(context.vertx(), context.loop(), hosted.host(), hosted.responses()::ask);
        volumes.start();
        var taskFiles =
                new TaskFileSource(context, kernel.agents().links().files(), history, archive.map(Archive::reader));
        var replacement =
                new StoreReplacement(context.loop(), stores, copies, resources.recoveryKey(), this::resetAreas);
        return List.of(
                new ReservationRoutes(),
                new VolumeRoutes(context, volumes),
                new NamedVolumeRoutes(namedVolumes),
                new DrainPlanRoute(namedVolumes),
                new SetupRoutes(
                        resources.trust().map(MasterTrust::secret),
                        () -> Optional.of(backupConfig())
                                .filter(target -> !target.byDefault()
                                        || storeConfig().archive().isPresent()),
                        kernel.ruleRoutes(),
                        new TokenIssuer(resources.tokens(), Clock.systemUTC()),
                        Clock.systemUTC()),
                new BackupRoutes(context, resources.data().plugins(), backupKeys(), workloads, volumes),
                backupRoutes,
                new BundleRoutes(context, bundles, uploads, gate, taskFiles),
                gate,
                new SnapshotGate(snapshots, threads),
                new PeerStoreRoutes(stores.defaultStore(), threads, snapshots),
                new StoreCopyRoutes(copies, resources.recoveryKey(), threads, snapshots),
                new StoreRoutes(replacement, copies, threads, snapshots),
                new CheckpointRoutes(context, checkpoints, threads),
                new FileRoutes(context.vertx(), taskFiles),
                new LogSearchRoutes(taskFiles, history, workloads));
    }

    @Override
    public void began(Epoch epoch) {
        var used = archive.filter(any -> kernel.archivesLogs());
        used.ifPresent(target -> target.began(epoch));
        kernel.agents().links().archiveLogsWith(used.map(target -> target::rotate));
    }

    @Override
    public void close() {
        backups.ifPresent(AutomaticBackups::close);
        archive.ifPresent(Archive::close);
        bundles.close();
        snapshots.close();
        checkpoints.close();
        conversion.close();
        copies.close();
        threads.close();
        stores.close();
        plugins.close();
    }

    private StoreConfig storeConfig() {
        return StoreConfig.of(kernel.settings());
    }

    private List<String> checkChange(Settings before, Settings after) {
        return new StoreChanges(stores).check(StoreConfig.of(before), StoreConfig.of(after));
    }

    private SnapshotStore snapshotStore() {
        return new SnapshotStore(
                stores.main(),
                () -> SnapshotConfig.of(kernel.settings()),
                kernel.resources().recoveryKey(),
                kernel.secrets().cipher(),
                kernel.secrets().exchange()::share,
                kernel.config().dataDir().resolve("restic"),
                Clock.systemUTC());
    }

    private AutomaticBackups createBackups() {
        var sources = new BackupSources(
                kernel.config().dataDir(),
                backupKeys(),
                history,
                bundles,
                () -> storeConfig().backsUpToBundleStore(),
                kernel.resources().lastCommit()::index);
        var created = new AutomaticBackups(
                kernel.context(),
                this::backupConfig,
                () -> BackupSchedule.of(kernel.settings()),
                new BackupRepository(stores.backups(), kernel.resources().recoveryKey()),
                sources);
        bundles.keepForBackups(created::neededBundles);
        return created;
    }

    private BackupConfig backupConfig() {
        return new StoreFlags(kernel.config()).backups(storeConfig());
    }

    private BackupKeys backupKeys() {
        var resources = kernel.resources();
        return new BackupKeys(
                kernel.config().dataDir(), resources.trust().map(MasterTrust::secret), resources.recoveryKey());
    }

    private void resetAreas() {
        bundles.reset();
        backups.ifPresent(AutomaticBackups::reset);
        snapshots.reset();
        checkpoints.reset();
        copies.reset();
    }
}
