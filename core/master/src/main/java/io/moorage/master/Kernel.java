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
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.exec.ExecRoutes;
import io.moorage.master.identity.ActiveRules;
import io.moorage.master.identity.Authentication;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Gate;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.master.loop.KnownTurns;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.StandbyWarmUp;
import io.moorage.master.membership.ListenAddress;
import io.moorage.master.membership.Membership;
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
import io.moorage.master.providers.ProviderZips;
import io.moorage.master.rules.RuleRoutes;
import io.moorage.master.rules.RuleUpdates;
import io.moorage.master.secrets.EncryptionRecord;
import io.moorage.master.secrets.KeyExchange;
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
import io.moorage.master.status.Readiness;
import io.moorage.protocol.Operation;
import io.moorage.trust.NativeHandshakes;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What every master has: the loop, HTTP, identity, the other masters, agents, frameworks and plugins. It runs tasks without
 * any {@link MasterModule}, and its public methods are what a module may use.
 */
public final class Kernel {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);
    private static final long TOKEN_CHECK_MILLIS = 1_000;
    private static final long TLS_CHECK_MILLIS = 1_000;

    /** Late enough not to slow down the start. */
    private static final long WARM_UP_MILLIS = 5_000;

    final RuleUpdates rules;
    final SettingsFeature settingsFeature;
    final Readiness readiness;
    final ExecRoutes exec;
    final Modules modules;

    private final MasterConfig config;
    private final MasterResources resources;
    private final ProcessLog log;
    private final ModuleHooks hooks = new ModuleHooks();
    private final DecidedImage image;
    private final MasterContext context;
    private final Supplier<Settings> settings;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final LateWrites lateWrites = new LateWrites(System::nanoTime);
    private final RecentChanges changes = new RecentChanges();
    private final Membership membership;
    private final Optional<AllocatorHost> allocator;
    private final RuleRoutes ruleRoutes;
    private final Secrets secrets;
    private final EncryptionRecord encryption;
    private final AgentFeature agents;
    private final PluginFeature plugins;
    private final ProviderZips providerZips;
    private final NodeProviders providers;
    private volatile int port;

    /** The settings when this master was last elected, or else its flags. */
    private volatile Settings elected;

    /** Starts no thread, and creates no module. {@code onFailure} receives the reason when the loop cannot go on. */
    Kernel(MasterResources resources, Modules modules, ProcessLog log, Consumer<String> onFailure) {
        this.resources = resources;
        this.modules = modules;
        this.log = log;
        config = resources.config();
        var effects = new EffectRouter(this, onFailure);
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
        var activeRules = new ActiveRules(
                config.identity(),
                loop,
                image::decided,
                (version, acls) -> stored.in(version).limit(acls));
        settings = () -> stored.in(activeRules.current().stored());
        resources.trust().ifPresent(trust -> trust.issueFor(() -> settings.get().certificateTtl()));
        var authority = new Authority(activeRules, loop, task -> hooks.pastRoles.apply(task), this::hasSecureDefaults);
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
                changes,
                resources.trust().map(shared -> new PluginReplication(vertx, peers, data.plugins(), this::committed)),
                this::checkReady);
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
        ruleRoutes = new RuleRoutes(context, resources.ruleFlags());
        encryption = new EncryptionRecord(loop, membership::otherCapabilities);
        settingsFeature = new SettingsFeature(
                context,
                stored,
                resources.trust().isPresent(),
                (before, after) -> hooks.settingsCheck.check(before, after),
                membership::otherCapabilities);
        readiness = new Readiness(
                loop,
                plugins.host(),
                agents.links(),
                config.needsAgent(),
                this::otherLeader,
                membership::reachesLeader);
    }

    /** Returns another module, which is created first if need be. */
    public <T extends MasterModule> T module(Class<T> type) {
        return modules.get(type, this);
    }

    public ModuleHooks hooks() {
        return hooks;
    }

    public MasterConfig config() {
        return config;
    }

    public MasterResources resources() {
        return resources;
    }

    public MasterContext context() {
        return context;
    }

    public ProcessLog log() {
        return log;
    }

    /** Returns the settings that are in force now. */
    public Settings settings() {
        return settings.get();
    }

    public Membership membership() {
        return membership;
    }

    public RuleRoutes ruleRoutes() {
        return ruleRoutes;
    }

    public Secrets secrets() {
        return secrets;
    }

    public EncryptionRecord encryption() {
        return encryption;
    }

    public AgentFeature agents() {
        return agents;
    }

    public PluginFeature plugins() {
        return plugins;
    }

    public RecentChanges changes() {
        return changes;
    }

    public Optional<AllocatorHost> allocator() {
        return allocator;
    }

    /** Returns what this master has replayed of the registry so far. */
    public Decided decided() {
        return image.decided();
    }

    /** Returns the decided state, once the registry is replayed. */
    public Optional<Decided> committed() {
        return resources.registry().caughtUp() ? Optional.of(image.decided()) : Optional.empty();
    }

    /** Returns the port of the HTTP server, or 0 until it listens. */
    public int port() {
        return port;
    }

    /** See {@link Master#ready}. */
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /** Fixed for a leadership, because agents and plugins are told when they connect. */
    public boolean archivesLogs() {
        return hooks.canArchiveLogs && elected.archivesLogs();
    }

    Authentication authentication() {
        return settings.get().authentication(config.identity());
    }

    /** Replays the registry. Blocks, and may run beside {@link #listen}. */
    void replay() throws IOException {
        resources
                .registry()
                .start(resources.lastCommit().recording(image), context.loop().registryListener());
    }

    /** Starts the plugins, the HTTP server and the loop, and returns the operations that it serves. */
    List<Operation<?, ?>> listen() throws IOException {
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
        var router = new RouterBuilder(context, standby, features());
        var endpoint = HttpEndpoint.open(vertx, http, router.build(http), trust);
        port = endpoint.port();
        if (trust.isPresent()) {
            followTlsVersion(endpoint);
        }
        plugins.links()
                .listening(
                        "%s:%d".formatted(http.localHost(), port),
                        trust.isPresent() ? resources.data().writeAuthority(trust.get()) : "");
        plugins.host().callApiWith(new ApiRequests(context, http.localHost(), port)::send);
        for (var module : modules.all()) {
            module.listening();
        }
        // Only now, because a leader gives its plugins the address that it listens on.
        context.loop().start();
        new AgentLossWatch(agents.links(), context.peers(), membership::handOver).start();
        vertx.setPeriodic(WARM_UP_MILLIS, this::warmUpIfStandby);
        return router.operations();
    }

    private List<Feature> features() throws IOException {
        var features = new ArrayList<>(KernelRoutes.of(this));
        for (var module : modules.all()) {
            features.addAll(module.start());
        }
        return features;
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
        modules.all().forEach(MasterModule::joined);
    }

    /** Stops everything but the resources. */
    void close() {
        context.loop().close();
        modules.all().forEach(MasterModule::stopped);
        membership.handOver();
        modules.all().reversed().forEach(MasterModule::close);
        plugins.host().close();
        providers.close();
        providerZips.close();
        allocator.ifPresent(AllocatorHost::close);
        lateWrites.close();
    }

    void checkReady() {
        if (!ready.isDone()
                && context.loop().published().leads()
                && readiness.missing().isEmpty()) {
            ready.complete(null);
        }
    }

    private AgentLinkConfig agentLinks() {
        return elected.agentLinks(config.limits().agentLinks());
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

    private Allocators allocators(Epoch epoch) {
        return new Allocators(new DrfAllocator(), allocator.map(host -> host.in(epoch)));
    }

    private void warmUpIfStandby(long timer) {
        if (otherLeader().isPresent() && context.vertx().cancelTimer(timer)) {
            plugins.host().warmUp();
            // After a failover, every agent makes a handshake with this master.
            resources.trust().ifPresent(any -> Thread.ofPlatform().daemon().start(NativeHandshakes::loadAndInstall));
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

    private static String version() {
        var version = Master.class.getPackage().getImplementationVersion();
        return version == null ? "0.6.0-SNAPSHOT" : version;
    }

    /** The store is encrypted under the same condition: that no master of the previous release can lead. */
    private boolean hasSecureDefaults() {
        return config.identity().secret().isPresent() && encryption.encrypts();
    }
}
