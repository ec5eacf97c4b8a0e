package io.moorage.master;

import io.moorage.api.Epoch;
import io.moorage.api.machine.NodeProvider;
import io.moorage.endpoints.ProcessLog;
import io.moorage.endpoints.SteadyClock;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.master.agents.AgentFeature;
import io.moorage.master.agents.AgentLinkConfig;
import io.moorage.master.agents.AgentLossWatch;
import io.moorage.master.alerts.AlertRoutes;
import io.moorage.master.alerts.Alerts;
import io.moorage.master.archive.Archive;
import io.moorage.master.backup.AutomaticBackups;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.backup.BackupKeys;
import io.moorage.master.backup.BackupRepository;
import io.moorage.master.backup.BackupRoutes;
import io.moorage.master.backup.BackupSources;
import io.moorage.master.backup.StoreBackupRoutes;
import io.moorage.master.bundles.ArchiveUploads;
import io.moorage.master.bundles.BuiltImages;
import io.moorage.master.bundles.BundleRoutes;
import io.moorage.master.bundles.Bundles;
import io.moorage.master.certificates.AutomaticCertificates;
import io.moorage.master.certificates.CertificateRoutes;
import io.moorage.master.certificates.NamedCertificates;
import io.moorage.master.checkpoints.CheckpointArea;
import io.moorage.master.checkpoints.CheckpointRoutes;
import io.moorage.master.console.ConsoleRoutes;
import io.moorage.master.discovery.DiscoveryRoute;
import io.moorage.master.discovery.TrafficAlias;
import io.moorage.master.events.EventRoutes;
import io.moorage.master.exec.ExecRoutes;
import io.moorage.master.explain.ExplainRoutes;
import io.moorage.master.files.FileRoutes;
import io.moorage.master.files.LogSearchRoutes;
import io.moorage.master.files.TaskFileSource;
import io.moorage.master.frameworks.FrameworkRoutes;
import io.moorage.master.history.Chronicle;
import io.moorage.master.identity.ActiveRules;
import io.moorage.master.identity.Authentication;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Gate;
import io.moorage.master.identity.GroupMapping;
import io.moorage.master.identity.Visible;
import io.moorage.master.lists.ClockProblem;
import io.moorage.master.lists.ListRoutes;
import io.moorage.master.lists.Lists;
import io.moorage.master.lists.MasterProblems;
import io.moorage.master.lists.WorkloadIndex;
import io.moorage.master.login.LoginRoutes;
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.master.loop.KnownTurns;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.StandbyWarmUp;
import io.moorage.master.maintenance.MaintenanceRoutes;
import io.moorage.master.membership.ListenAddress;
import io.moorage.master.membership.MasterDisks;
import io.moorage.master.membership.Membership;
import io.moorage.master.membership.MembershipRoutes;
import io.moorage.master.mesos.FrameworkStreams;
import io.moorage.master.mesos.operator.MesosFeature;
import io.moorage.master.mesos.operator.OperatorStreams;
import io.moorage.master.mesos.operator.ThisMaster;
import io.moorage.master.metrics.MetricsRoutes;
import io.moorage.master.outbound.WebhookSender;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.plugins.allocator.AllocatorHost;
import io.moorage.master.plugins.http.ApiRequests;
import io.moorage.master.plugins.http.ChildRequests;
import io.moorage.master.plugins.http.KindRequests;
import io.moorage.master.plugins.http.PendingResponses;
import io.moorage.master.plugins.http.PluginFeature;
import io.moorage.master.plugins.replication.PluginReplication;
import io.moorage.master.providers.AgentArguments;
import io.moorage.master.providers.NodeProviders;
import io.moorage.master.providers.ProgramFiles;
import io.moorage.master.providers.ProgramRoute;
import io.moorage.master.providers.ProviderZips;
import io.moorage.master.roles.RoleRoutes;
import io.moorage.master.roles.SharesRoute;
import io.moorage.master.rules.RuleRoutes;
import io.moorage.master.rules.RuleUpdates;
import io.moorage.master.secrets.KeyExchange;
import io.moorage.master.secrets.KeyRotation;
import io.moorage.master.secrets.SecretRoutes;
import io.moorage.master.secrets.Secrets;
import io.moorage.master.secrets.TaskTokens;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpEndpoint;
import io.moorage.master.server.LateWrites;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.RouterBuilder;
import io.moorage.master.server.Standby;
import io.moorage.master.settings.Settings;
import io.moorage.master.settings.SettingsFeature;
import io.moorage.master.setup.SetupRoutes;
import io.moorage.master.snapshots.SnapshotArea;
import io.moorage.master.snapshots.SnapshotGate;
import io.moorage.master.snapshots.SnapshotStore;
import io.moorage.master.state.StateRoute;
import io.moorage.master.status.Readiness;
import io.moorage.master.status.StatusRoutes;
import io.moorage.master.storage.ClusterStores;
import io.moorage.master.storage.StoreChanges;
import io.moorage.master.storage.StoreConversion;
import io.moorage.master.storage.StoreEncryption;
import io.moorage.master.storage.StoreReplacement;
import io.moorage.master.storage.StoreRoutes;
import io.moorage.master.storecopy.StoreCopies;
import io.moorage.master.storecopy.StoreCopyRoutes;
import io.moorage.master.stores.Grants;
import io.moorage.master.stores.PeerStoreRoutes;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.StoreGate;
import io.moorage.master.stores.StoreThreads;
import io.moorage.master.taskhistory.HistoryRoutes;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.master.tokens.AccessRoute;
import io.moorage.master.tokens.RenewalRoutes;
import io.moorage.master.tokens.RightsRoute;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.master.tokens.TokenRoutes;
import io.moorage.master.usage.history.UsageHistory;
import io.moorage.master.usage.report.UsageReportRoutes;
import io.moorage.master.usage.report.UsageReports;
import io.moorage.master.volumes.ReservationRoutes;
import io.moorage.master.volumes.VolumeIndex;
import io.moorage.master.volumes.VolumeRoutes;
import io.moorage.master.volumes.named.DrainPlanRoute;
import io.moorage.master.volumes.named.NamedVolumeRoutes;
import io.moorage.master.volumes.named.VolumeViews;
import io.moorage.master.webhooks.SyncAction;
import io.moorage.master.webhooks.WebhookRoutes;
import io.moorage.master.zookeeper.LeaderPublication;
import io.moorage.protocol.Operation;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the loop and the features of a master in the order of their dependencies. */
final class MasterFeatures {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);
    private static final long TOKEN_CHECK_MILLIS = 1_000;
    private static final long TLS_CHECK_MILLIS = 1_000;

    /** Late enough not to slow down the start. */
    private static final long WARM_UP_MILLIS = 5_000;

    final MasterResources resources;
    final DecidedImage image;
    final MasterContext context;
    final Optional<AllocatorHost> allocator;
    final FrameworkStreams streams;
    final OperatorStreams operators;
    final StateReplication replication;
    final AgentFeature agents;
    private final ExecRoutes exec;
    final PluginFeature plugins;
    final UsageHistory usage;
    final TaskHistory history;
    final ClusterStores stores;
    final StoreEncryption encryption;
    final Optional<Archive> archive;
    final RuleUpdates rules;
    final SettingsFeature settingsFeature;
    final Alerts alerts;
    final Optional<LeaderPublication> publication;

    private final MasterConfig config;
    private final Supplier<Settings> settings;
    private final EffectRouter effects;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final LateWrites lateWrites = new LateWrites(System::nanoTime);
    private final Membership membership;
    private final Chronicle chronicle;
    private final Secrets secrets;
    private final AutomaticCertificates automaticCertificates;
    private final Bundles bundles;
    private final ArchiveUploads archives;
    private final Optional<AutomaticBackups> backups;
    private final boolean hasStore;
    private final StoreConversion conversion;
    private final StoreCopies storeCopies;
    private final StoreThreads storeThreads;
    private final StoreGate storeGate;
    private final SnapshotArea snapshots;
    private final CheckpointArea checkpoints;
    private final ProviderZips providerZips;
    private final NodeProviders providers;
    private final UsageReports usageReports;
    private final Readiness readiness;
    private volatile int port;

    /** The settings when this master was last elected, or else its flags. */
    private volatile Settings elected;

    /** Starts no thread. {@code onFailure} receives the reason when the loop cannot go on. */
    MasterFeatures(MasterConfig config, MasterResources resources, Consumer<String> onFailure) {
        this.config = config;
        this.resources = resources;
        effects = new EffectRouter(this, onFailure);
        var vertx = resources.vertx();
        var data = resources.data();
        var limits = config.limits();
        var clock = Clock.systemUTC();
        var codec = new KnownTurns(new CborChangeCodec());
        image = new DecidedImage(codec);
        membership = new Membership(resources.registry(), this::configuredAddress, resources.trust(), onFailure);
        var peers = membership.peers();
        peers.onChange(() -> resources.lastCommit().setShared(!peers.others().isEmpty()));
        var stored = resources.settings();
        elected = stored.in(ClusterRules.NONE);
        var loop = new MasterLoop(
                resources.registry(),
                image,
                codec,
                () -> {
                    elected = stored.in(image.decided().rules());
                    return elected.engine(limits.engine(), agentLinks())
                            .enforcing(config.identity().launchPolicy());
                },
                CapabilityGate.among(membership::commonCapabilities),
                this::allocators,
                new SteadyClock(clock),
                effects);
        allocator = resources.allocator().map(zip -> new AllocatorHost(zip, data.unpacked(), loop));
        streams = new FrameworkStreams(loop);
        operators = new OperatorStreams(loop);
        var activeRules = new ActiveRules(
                config.identity(),
                loop,
                image::decided,
                (version, acls) -> stored.in(version).limit(acls));
        settings = () -> stored.in(activeRules.current().stored());
        resources.trust().ifPresent(trust -> trust.issueFor(() -> settings.get().certificateTtl()));
        hasStore = resources.stores().any();
        history = new TaskHistory(
                data.history(), () -> settings.get().history(archivesLogs()), this::archivesLogs, clock);
        chronicle = new Chronicle((source, happening) -> {
            operators.tell(source, happening);
            history.recorder().heard(happening);
        });
        var authority = new Authority(activeRules, loop, chronicle::role, this::hasSecureDefaults);
        context = new MasterContext(
                vertx,
                loop,
                peers,
                new Gate(
                        resources.trust().isPresent(),
                        this::authentication,
                        resources.tokens(),
                        authority,
                        loop,
                        clock),
                new Visible(loop, authority),
                new PendingTickets(vertx, loop, authority, limits.commitTimeout()),
                resources.audit(),
                version());
        replication = new StateReplication(vertx, config, data, loop, peers, chronicle);
        var keys = resources.keys();
        secrets = Secrets.start(
                vertx,
                loop,
                keys,
                new KeyExchange(vertx, peers, keys, resources.storeKeys(), image::decided),
                resources.secretStores(),
                new TaskTokens(
                        resources.tokens(),
                        () -> settings.get().renewedTokenTtl(),
                        resources.trust(),
                        config.http(),
                        peers::members));
        agents = new AgentFeature(
                context,
                this::agentLinks,
                resources.trust(),
                secrets.resolver(),
                () -> settings.get().renewsExpired());
        exec = new ExecRoutes(context, agents.links());
        plugins = new PluginFeature(
                context,
                config.pluginHost(data, settings),
                data.pluginLogs(),
                new PendingResponses(vertx, limits.answerTimeout(), limits.commitTimeout()),
                replication.changes(),
                resources.trust().map(shared -> new PluginReplication(vertx, peers, data.plugins(), this::committed)),
                this::checkReady);
        automaticCertificates = new AutomaticCertificates(
                context,
                new NamedCertificates(context.loop(), plugins.host(), plugins.responses()::ask),
                secrets,
                () -> settings.get().acme());
        providerZips = config.providerZips(data);
        providers = new NodeProviders(
                providerZips::find,
                secrets.resolver()::read,
                new AgentArguments(
                        config.http(),
                        peers::members,
                        resources.trust(),
                        () -> authentication().coversAgents(),
                        limits.agentLinks().mesh().isPresent()),
                NodeProvider.TIMEOUT);
        rules = new RuleUpdates(context, resources.ruleFlags(), plugins.host(), plugins.responses()::ask);
        alerts = new Alerts(
                context,
                membership,
                config.dataDir(),
                config.http().shown().cluster(),
                () -> settings.get().alerts());
        usage = new UsageHistory(data.usage(), clock);
        usageReports = new UsageReports(usage.store());
        agents.links().usage().observe((agentId, report) -> {
            usage.recorder().reported(agentId, report);
            history.recorder().reported(agentId, report);
        });
        encryption = new StoreEncryption(
                loop, resources.storeKeys(), membership::otherCapabilities, secrets.exchange()::hasStoreKeys);
        stores = new ClusterStores(
                context,
                resources.stores(),
                () -> settings.get().stores(),
                encryption,
                () -> settings.get().stores().backsUpToArchive()
                        || !history.archivedBytes().isEmpty());
        conversion = new StoreConversion(context, stores, encryption, history);
        settingsFeature = new SettingsFeature(
                context,
                stored,
                resources.trust().isPresent(),
                new StoreChanges(stores)::check,
                membership::otherCapabilities);
        archive = hasStore
                ? Optional.of(new Archive(
                        context,
                        this::archivesLogs,
                        () -> settings.get().archiveWait(),
                        stores.archive(),
                        history,
                        agents.links().files()))
                : Optional.empty();
        var grants = new Grants(resources.tokens(), clock);
        storeThreads = new StoreThreads(vertx);
        bundles = new Bundles(context, () -> settings.get().bundles(), stores.bundles(), grants, storeThreads);
        backups = hasStore ? Optional.of(startBackups()) : Optional.empty();
        // Until the registry is replayed, the stored limits are unknown.
        history.keepAllWhile(() -> committed().map(Decided::held).orElse(true));
        snapshots = new SnapshotArea(loop, hasStore ? Optional.of(snapshotStore()) : Optional.empty(), storeThreads);
        storeCopies = new StoreCopies(
                context,
                agents.links(),
                stores.guardOfMain(),
                grants,
                resources.trust().map(shared -> config.dataDir()));
        agents.links().openRepositoriesWith(snapshots::open);
        checkpoints = new CheckpointArea(
                context, stores.bundles(), () -> settings.get().checkpointQuotaBytes());
        storeGate = new StoreGate(
                context,
                grants,
                storeThreads,
                Stream.of(Optional.of(bundles), archive, backups, Optional.of(snapshots), Optional.of(checkpoints))
                        .<StoreArea>flatMap(Optional::stream)
                        .toList());
        archives = new ArchiveUploads(bundles);
        plugins.storeArchivesWith(archives::store);
        agents.links().readBundlesWith(bundles::read);
        agents.links().storeImagesWith(new BuiltImages(context, bundles, grants)::store);
        publication = config.zooKeeper()
                .map(zooKeeper -> new LeaderPublication(
                        zooKeeper,
                        config.http(),
                        resources.trust().isPresent(),
                        limits.engine().allocation().domain()));
        readiness = new Readiness(
                loop,
                plugins.host(),
                agents.links(),
                config.needsAgent(),
                this::otherLeader,
                membership::reachesLeader);
        stores.onChange(this::resetStoreAreas);
    }

    Authentication authentication() {
        return settings.get().authentication(config.identity());
    }

    /** Fixed for a leadership, because agents and plugins are told when they connect. */
    boolean archivesLogs() {
        return hasStore && elected.archivesLogs();
    }

    private AgentLinkConfig agentLinks() {
        return elected.agentLinks(config.limits().agentLinks());
    }

    private BackupConfig backupConfig() {
        return config.backups(settings.get().stores());
    }

    private void followTlsVersion(HttpEndpoint endpoint) {
        var applied = new AtomicBoolean();
        Runnable follow = () -> {
            boolean allowed = settings.get().allowsTls12();
            if (applied.getAndSet(allowed) != allowed) {
                endpoint.allowTls12(allowed).onFailure(error -> LOG.error("Cannot apply 'tls-min-version'.", error));
            }
        };
        follow.run();
        context.vertx().setPeriodic(TLS_CHECK_MILLIS, timer -> follow.run());
    }

    private SnapshotStore snapshotStore() {
        return new SnapshotStore(
                stores.main(),
                () -> settings.get().snapshots(),
                resources.recoveryKey(),
                secrets.cipher(),
                secrets.exchange()::share,
                config.dataDir().resolve("restic"),
                Clock.systemUTC());
    }

    private AutomaticBackups startBackups() {

        var sources = new BackupSources(
                config.dataDir(),
                backupKeys(),
                history,
                bundles,
                () -> settings.get().stores().backsUpToBundleStore(),
                resources.lastCommit()::index);
        var started = new AutomaticBackups(
                context,
                this::backupConfig,
                () -> settings.get().backups(),
                new BackupRepository(stores.backups(), resources.recoveryKey()),
                sources);
        bundles.keepForBackups(started::neededBundles);
        return started;
    }

    private BackupKeys backupKeys() {
        return new BackupKeys(config.dataDir(), resources.trust().map(MasterTrust::secret), resources.recoveryKey());
    }

    private void resetStoreAreas() {
        bundles.reset();
        backups.ifPresent(AutomaticBackups::reset);
        snapshots.reset();
        checkpoints.reset();
        storeCopies.reset();
    }

    /** Replays the registry. Blocks, and may run beside {@link #listen}. */
    void replay() throws IOException {
        resources
                .registry()
                .start(resources.lastCommit().recording(image), context.loop().registryListener());
    }

    /** Starts the plugins, the HTTP server and the loop, and returns the operations that it serves. */
    List<Operation<?, ?>> listen(ProcessLog log) throws IOException {
        var vertx = context.vertx();
        var http = config.http();
        var trust = resources.trust();
        lateWrites.start();
        loadPlugins();
        allocator.ifPresent(AllocatorHost::start);
        vertx.setPeriodic(TOKEN_CHECK_MILLIS, timer -> context.gate().endExpired());
        secrets.startReencryption(vertx, context.loop(), trust.isPresent());

        var standby =
                new Standby(vertx, () -> context.loop().published().leads(), this::otherLeader, trust, lateWrites);
        var router = new RouterBuilder(context, standby, features(log));
        var endpoint = HttpEndpoint.open(vertx, http, router.build(http), trust);
        port = endpoint.port();
        if (trust.isPresent()) {
            followTlsVersion(endpoint);
        }
        streams.listening(http.hostname(), InetAddress.getByName(http.localHost()), port);
        plugins.links()
                .listening(
                        "%s:%d".formatted(http.localHost(), port),
                        trust.isPresent() ? resources.data().writeAuthority(trust.get()) : "");
        plugins.host().callApiWith(new ApiRequests(context, http.localHost(), port)::send);
        publication.ifPresent(node -> node.listening(port));
        // Only now, because a leader gives its plugins the address that it listens on.
        context.loop().start();
        replication.start(ready);
        new AgentLossWatch(agents.links(), context.peers(), membership::handOver).start();
        vertx.setPeriodic(WARM_UP_MILLIS, this::warmUpIfStandby);
        return router.operations();
    }

    /** Everything that serves HTTP. Mesos' scheduler API comes first, because it has the most requests. */
    private List<Feature> features(ProcessLog log) throws IOException {
        var vertx = context.vertx();
        var loop = context.loop();
        var authority = context.authority();
        var links = agents.links();
        var issuer = new TokenIssuer(resources.tokens(), Clock.systemUTC());
        var ruleRoutes = new RuleRoutes(context, resources.ruleFlags());
        var excluded = config.limits().engine().allocation().fairShareExcluded();
        var workloads = new WorkloadIndex(vertx, plugins.host(), authority, plugins.responses()::ask);
        var volumes = new VolumeIndex(vertx, loop, plugins.host(), plugins.responses()::ask);
        volumes.start();
        var taskFiles = new TaskFileSource(context, links.files(), history, archive.map(Archive::reader));
        var storeBackups = new StoreBackupRoutes(backups, storeThreads);
        var certificates = new CertificateRoutes(
                context,
                new NamedCertificates(context.loop(), plugins.host(), plugins.responses()::ask),
                secrets.resolver(),
                automaticCertificates);
        var disks = new MasterDisks(context, config.dataDir());
        var namedVolumes = new VolumeViews(config.limits().engine(), hasStore);
        var sources = new Lists.Sources(
                loop,
                chronicle,
                replication.changes(),
                context.gate().proxyPolls(),
                workloads,
                plugins.host(),
                new MasterProblems(disks::latest, alerts::error),
                new ClockProblem(disks::clockOffsets, links::clockOffsets),
                membership::masters,
                automaticCertificates::troubles,
                () -> publication.flatMap(LeaderPublication::problem),
                () -> history.problem()
                        .or(() -> archive.flatMap(Archive::problem))
                        .or(stores::problem)
                        .or(bundles::problem)
                        .or(snapshots::problem)
                        .or(checkpoints::problem)
                        .or(conversion::problem),
                () -> storeBackups.status().problem().or(storeCopies::problem),
                namedVolumes,
                authority,
                excluded);
        var lists = new Lists(vertx, sources);
        alerts.checkWith(lists::alerts);
        Supplier<GroupMapping> groups = authority.rules()::groups;
        return List.of(
                new MesosFeature(context, describe(log), chronicle, streams, operators, secrets, log),
                agents,
                plugins,
                replication,
                usage.start(vertx, context.peers(), loop.firstReads()::goFirst),
                new StatusRoutes(readiness, context.version()),
                new ConsoleRoutes(context.version()),
                new StateRoute(loop::readable, excluded),
                new EventRoutes(context, replication.events(), replication.grid()),
                new FrameworkRoutes(),
                new RoleRoutes(),
                new SharesRoute(),
                new MaintenanceRoutes(),
                new ReservationRoutes(),
                new VolumeRoutes(context, volumes),
                new NamedVolumeRoutes(namedVolumes),
                new DrainPlanRoute(namedVolumes),
                new SecretRoutes(context, secrets, certificates, membership::otherCapabilities),
                certificates,
                automaticCertificates.start(),
                new KeyRotation(context, secrets),
                new TokenRoutes(issuer),
                new RenewalRoutes(resources.tokens(), () -> settings.get().renewedTokenTtl(), Clock.systemUTC()),
                new LoginRoutes(
                        context, resources.tokens(), () -> settings.get().oidc(groups), Clock.systemUTC()),
                ruleRoutes,
                settingsFeature,
                new SetupRoutes(
                        resources.trust().map(MasterTrust::secret),
                        () -> Optional.of(backupConfig())
                                .filter(target -> !target.byDefault()
                                        || settings.get().stores().archive().isPresent()),
                        ruleRoutes,
                        issuer,
                        Clock.systemUTC()),
                new ProgramRoute(
                        resources.trust().map(MasterTrust::secret),
                        ProgramFiles.ofThisProcess(),
                        loop::committed,
                        Clock.systemUTC()),
                new AccessRoute(loop, authority, context.gate()),
                new RightsRoute(plugins.host()),
                new WebhookRoutes(
                        context,
                        secrets.cipher(),
                        new SyncAction(plugins.host(), plugins.responses(), authority),
                        () -> settings.get().publicUrl()),
                new MembershipRoutes(membership, loop, secrets.exchange(), stores::lossesWith),
                new BackupRoutes(context, resources.data().plugins(), backupKeys(), workloads, volumes),
                storeBackups,
                new UsageReportRoutes(
                        context, links.usage(), chronicle.evictions(), usage.store(), usageReports, workloads),
                new ExplainRoutes(context),
                new BundleRoutes(context, bundles, archives, storeGate, taskFiles),
                storeGate,
                new SnapshotGate(snapshots, storeThreads),
                new PeerStoreRoutes(stores.defaultStore(), storeThreads, snapshots),
                new StoreCopyRoutes(storeCopies, resources.recoveryKey(), storeThreads, snapshots),
                new StoreRoutes(
                        new StoreReplacement(loop, stores, storeCopies, resources.recoveryKey(), this::resetStoreAreas),
                        storeCopies,
                        storeThreads,
                        snapshots),
                new CheckpointRoutes(context, checkpoints, storeThreads),
                exec,
                new FileRoutes(vertx, taskFiles),
                new LogSearchRoutes(taskFiles, history, workloads),
                history.start(vertx, context.peers(), loop.firstReads()::goFirst, membership::handOver),
                new HistoryRoutes(history, workloads),
                new ListRoutes(lists),
                new AlertRoutes(alerts),
                disks,
                new DiscoveryRoute(context.peers(), config.http().hostname()),
                new TrafficAlias(context),
                new MetricsRoutes(
                        context,
                        plugins,
                        workloads,
                        links.files(),
                        replication.grid(),
                        replication.events(),
                        chronicle,
                        links.usage(),
                        () -> archive.map(Archive::waiting).orElse(0L),
                        storeBackups::status,
                        namedVolumes,
                        config.dataDir()));
    }

    private void loadPlugins() throws IOException {
        var host = plugins.host();
        host.readUsageFrom(agents.links().usage());
        host.awaitWithdrawalsWith(agents.links().withdrawals()::await);
        host.callProviders(providers, providerZips);
        var kinds = new KindRequests(host, context.authority(), plugins.responses());
        host.callKindsWith(kinds::send);
        host.reachChildrenWith(new ChildRequests(kinds, exec.commands()));
        host.outbound()
                .sendWebhooksWith(new WebhookSender(
                        () -> context.authority().rules().current().launchPolicy(),
                        secrets.resolver()::read,
                        context.peers(),
                        () -> context.loop().published().state()));
        allocator.ifPresent(host::allocates);
        config.plugins().schedulers().forEach(host::register);
        host.reachedAt(config.http().hostname(), this::port);
        host.describeMaster(
                resources.scheme(), config.limits().engine().allocation().domain(), this::archivesLogs);
        host.readOtherMastersFrom(membership::otherCapabilities);
        host.load();
    }

    /** Starts to watch the other masters, once the registry is replayed and the server listens. */
    void join() throws IOException {
        membership.start(
                context.vertx(),
                new ListenAddress(config.http().host(), config.http().shown().hostname(), port));
        alerts.start();
    }

    /** Stops everything but the resources. */
    void close() {
        alerts.close();
        context.loop().close();
        usage.recorder().ended();
        membership.handOver();
        publication.ifPresent(LeaderPublication::close);
        backups.ifPresent(AutomaticBackups::close);
        usage.close();
        archive.ifPresent(Archive::close);
        bundles.close();
        snapshots.close();
        checkpoints.close();
        conversion.close();
        storeCopies.close();
        storeThreads.close();
        stores.close();
        history.close();
        plugins.host().close();
        automaticCertificates.close();
        providers.close();
        providerZips.close();
        allocator.ifPresent(AllocatorHost::close);
        replication.grid().close();
        lateWrites.close();
    }

    UsageReports usageReports() {
        return usageReports;
    }

    CompletableFuture<Void> ready() {
        return ready;
    }

    int port() {
        return port;
    }

    private Allocators allocators(Epoch epoch) {
        return new Allocators(new DrfAllocator(), allocator.map(host -> host.in(epoch)));
    }

    void checkReady() {
        if (!ready.isDone()
                && context.loop().published().leads()
                && readiness.missing().isEmpty()) {
            ready.complete(null);
        }
    }

    private void warmUpIfStandby(long timer) {
        if (otherLeader().isPresent() && context.vertx().cancelTimer(timer)) {
            plugins.host().warmUp();
            Thread.ofPlatform()
                    .daemon()
                    .name("warm-up")
                    .start(() -> StandbyWarmUp.run(config.limits().engine(), Instant.now()));
        }
    }

    /** As {@code HOST:PORT}. */
    private Optional<String> otherLeader() {
        return context.peers().otherLeader().map(MasterAddress::toString);
    }

    private MasterAddress configuredAddress() {
        return config.group()
                .map(MasterGroup::own)
                .orElseGet(() -> new MasterAddress(config.http().localHost(), port));
    }

    /** As Mesos' operators know a master. */
    private ThisMaster describe(ProcessLog log) throws IOException {
        var host = config.http().localHost();
        return new ThisMaster(
                config.http().hostname(),
                config.http().shown().cluster(),
                InetAddress.getByName(host),
                this::port,
                Instant.now(),
                effects::elected,
                () -> {
                    var flags = config.mesosFlags(settings.get());
                    log.file()
                            .ifPresent(file ->
                                    flags.put("log_dir", file.resolveSibling("").toString()));
                    return flags;
                },
                context.loop().statistics(),
                context.loop()::depth,
                operators::size);
    }

    private static String version() {
        var version = Master.class.getPackage().getImplementationVersion();
        return version == null ? "0.5.0-SNAPSHOT" : version;
    }

    private Optional<Decided> committed() {
        return resources.registry().caughtUp() ? Optional.of(image.decided()) : Optional.empty();
    }

    /** The store is encrypted under the same condition: that no master of the previous release can lead. */
    private boolean hasSecureDefaults() {
        return config.identity().secret().isPresent() && encryption.encrypts();
    }
}
