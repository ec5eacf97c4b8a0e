package io.moorage.master;

import io.moorage.api.Epoch;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.endpoints.ProcessLog;
import io.moorage.endpoints.SteadyClock;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.registry.Registry;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.engine.turn.Released;
import io.moorage.master.agents.AgentEntrance;
import io.moorage.master.agents.AgentLinks;
import io.moorage.master.agents.Enrolment;
import io.moorage.master.agents.ReachabilityLog;
import io.moorage.master.history.Chronicle;
import io.moorage.master.http.AuditLog;
import io.moorage.master.http.BackupRoutes;
import io.moorage.master.http.DiscoveryRoute;
import io.moorage.master.http.ForeignNames;
import io.moorage.master.http.HttpEndpoint;
import io.moorage.master.http.LeaderRoute;
import io.moorage.master.http.ListRoutes;
import io.moorage.master.http.MembershipRoutes;
import io.moorage.master.http.MetricsRoutes;
import io.moorage.master.http.NativeRoutes;
import io.moorage.master.http.PendingResponses;
import io.moorage.master.http.PendingTickets;
import io.moorage.master.http.Readiness;
import io.moorage.master.http.SecretRoutes;
import io.moorage.master.http.Standby;
import io.moorage.master.http.UsageReportRoutes;
import io.moorage.master.http.VolumeRoutes;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Gate;
import io.moorage.master.identity.TokenIssuer;
import io.moorage.master.identity.Tokens;
import io.moorage.master.identity.Visible;
import io.moorage.master.lists.WorkloadIndex;
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.master.loop.KnownTurns;
import io.moorage.master.loop.LoopOutlet;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.StandbyWarmUp;
import io.moorage.master.membership.ListenAddress;
import io.moorage.master.membership.Membership;
import io.moorage.master.mesos.FrameworkStreams;
import io.moorage.master.mesos.SchedulerRoutes;
import io.moorage.master.operator.ClassicRoutes;
import io.moorage.master.operator.OperatorRoutes;
import io.moorage.master.operator.OperatorStreams;
import io.moorage.master.operator.OrderDesk;
import io.moorage.master.operator.ThisMaster;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.Peers;
import io.moorage.master.plugins.AllocatorHost;
import io.moorage.master.plugins.AllocatorZip;
import io.moorage.master.plugins.HostLinks;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.PluginHostConfig;
import io.moorage.master.replication.PluginReplication;
import io.moorage.master.secrets.ExternalStores;
import io.moorage.master.secrets.KeyExchange;
import io.moorage.master.secrets.Secrets;
import io.moorage.master.usage.history.UsageHistory;
import io.moorage.master.usage.report.UsageReports;
import io.moorage.master.volumes.VolumeIndex;
import io.moorage.registry.RaftRegistry;
import io.moorage.registry.RegistryConfig;
import io.moorage.registry.RegistryTls;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.PeerRole;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.ext.web.Route;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running master: registry, loop, agent links, plugins and HTTP in one process. */
public final class Master implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);
    private static final long CLOSE_SECONDS = 5;
    private static final long TOKENS_LOOK_MILLIS = 1_000;

    /** Late enough not to slow down the start. */
    private static final long WARM_UP_MILLIS = 5_000;
    /** Of what nobody waits for. */
    private static final Ticket UNANSWERED = new Ticket(0);

    private final MasterConfig config;
    private final ProcessLog log;
    private final DataDirectory data;
    private final Registry registry;
    private final int registryPort;
    private final DecidedImage image;
    private final MasterLoop loop;
    private final Optional<AllocatorHost> allocator;
    private final Vertx vertx;
    private final AgentLinks agents;
    private final Authority authority;
    private final Tokens tokens;
    private final Optional<MasterTrust> trust;
    private final PendingResponses responses;
    private final PendingTickets tickets;
    private final StateReplication replication;
    private final PluginHost plugins;
    private final HostLinks hosts;
    private final FrameworkStreams streams;
    private final OperatorStreams operators;
    private final Chronicle chronicle;
    private final Readiness readiness;
    private final Membership membership;
    private final Peers peers;
    private final UsageHistory usage;
    private final UsageReports usageReports;
    private final ExternalStores secretStores = new ExternalStores();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile int port;
    private volatile List<Route> routes = List.of();
    private volatile Instant elected = Instant.EPOCH;
    private Optional<AuditLog> audit = Optional.empty();

    /** Makes the registry; tests make another. */
    interface RegistryMaker {
        Registry make(Path dir, int port) throws IOException;
    }

    /**
     * Starts a master and returns when it listens; it leads and is {@link #ready} soon after.
     *
     * @throws IOException if it cannot start; the message is a sentence that says what to do
     */
    public static Master start(MasterConfig config) throws IOException {
        return start(config, ProcessLog.unwritten());
    }

    /** As {@link #start(MasterConfig)}, with a log that operators may read. */
    public static Master start(MasterConfig config, ProcessLog log) throws IOException {
        var trust = trust(config);
        var tls = trust.map(held -> new RegistryTls(held.keys(), held.trusting(PeerRole.MASTER)));
        return start(
                config,
                log,
                trust,
                (dir, port) -> new RaftRegistry((config.group().isPresent()
                                ? config.group().get().registry(dir, trust)
                                : RegistryConfig.alone(dir, Peers.SINGLE, "127.0.0.1", port))
                        .secured(tls)));
    }

    static Master start(MasterConfig config, ProcessLog log, RegistryMaker registryMaker) throws IOException {
        return start(config, log, trust(config), registryMaker);
    }

    /** What it takes to speak TLS, which without a cluster secret is not even loaded. */
    private static Optional<MasterTrust> trust(MasterConfig config) throws IOException {
        var secret = config.identity().secret();
        return secret.isEmpty()
                ? Optional.empty()
                : Optional.of(new MasterTrust(
                        ClusterSecret.read(secret.get()), config.http().reachedAs(), Clock.systemUTC()));
    }

    private static Master start(
            MasterConfig config, ProcessLog log, Optional<MasterTrust> trust, RegistryMaker registryMaker)
            throws IOException {
        // Two libraries that initialise SLF4J at the same moment have made one of them fail.
        LoggerFactory.getILoggerFactory();
        if (trust.isEmpty() && config.http().reachableByOthers()) {
            config.http().refuseUnlessInsecure();
            LOG.warn(
                    "Listening on '{}' without authentication: anyone who can reach port {} can run arbitrary commands{}.",
                    config.http().host(),
                    config.http().port(),
                    config.http().names().isEmpty() ? ", using any hostname unless --http-names restricts them" : "");
        }
        if (trust.isEmpty() && config.group().isPresent() && config.identity().asksSomebody()) {
            LOG.warn(
                    "Tokens are only valid on the master that issued them and stop working after a failover. Start all masters with the same --cluster-secret to make tokens valid cluster-wide.");
        }
        var data = DataDirectory.open(config.dataDir());
        try {
            var allocator = allocator(config, data);
            var tokens = new Tokens(data.secret(config.identity().secret()));
            int registryPort = config.group().isPresent()
                    ? config.group().get().own().member().port() // the others know it
                    : data.holdPort(config.registryPort(), "registry").number();
            var master = new Master(
                    config,
                    log,
                    data,
                    registryMaker.make(data.registry(), registryPort),
                    registryPort,
                    allocator,
                    tokens,
                    trust);
            master.run();
            return master;
        } catch (IOException | RuntimeException e) {
            data.close();
            throw e;
        }
    }

    private static Optional<AllocatorZip> allocator(MasterConfig config, DataDirectory data) throws IOException {
        return config.allocator().isEmpty()
                ? Optional.empty()
                : Optional.of(AllocatorZip.find(
                        config.allocator().get(),
                        data.plugins(),
                        config.plugins().bundled(),
                        config.plugins().trusted(),
                        config.plugins().settings()));
    }

    private Master(
            MasterConfig config,
            ProcessLog log,
            DataDirectory data,
            Registry registry,
            int registryPort,
            Optional<AllocatorZip> allocatorZip,
            Tokens tokens,
            Optional<MasterTrust> trust) {
        this.config = config;
        this.log = log;
        this.data = data;
        this.registry = registry;
        this.registryPort = registryPort;
        var codec = new KnownTurns(new CborChangeCodec());
        var limits = config.limits();
        var clock = Clock.systemUTC();
        image = new DecidedImage(codec);
        membership = new Membership(registry, this::configuredAddress, trust);
        peers = membership.peers();
        loop = new MasterLoop(
                registry,
                image,
                codec,
                limits.engine().enforcing(config.identity().launchPolicy()),
                CapabilityGate.among(membership::commonCapabilities),
                this::allocators,
                new SteadyClock(clock),
                new Outlet());
        allocator = allocatorZip.map(zip -> new AllocatorHost(zip, data.unpacked(), loop));
        vertx = Vertx.vertx(new VertxOptions()
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        agents = new AgentLinks(vertx, loop, limits.agentLinks(), version());
        peers.onChange(() -> agents.announceMasters(peers.addresses()));
        responses = new PendingResponses(vertx, limits.answerTimeout(), limits.commitTimeout());
        authority = new Authority(config.identity(), loop, this::recordedRole);
        this.tokens = tokens;
        this.trust = trust;
        tickets = new PendingTickets(vertx, loop, authority, limits.commitTimeout());

        var pluginConfig = new PluginHostConfig(
                data.plugins(),
                data.unpacked(),
                config.plugins().bundled(),
                config.plugins().settings(),
                config.plugins().trusted(),
                config.plugins().destinations(),
                limits.callbackTimeout());
        plugins = new PluginHost(pluginConfig, loop, clock, responses, this::checkReady);
        hosts = new HostLinks(
                vertx, plugins, HostLinks.Times.of(limits.callbackTimeout()), version(), data.pluginLogs());
        plugins.amongMastersWith(membership::commonCapabilities);
        plugins.reachedBy(hosts);
        plugins.readUsageFrom(agents.usage());
        usage = new UsageHistory(data.usage(), clock);
        usageReports = new UsageReports(usage.store());
        agents.usage().observe(usage.recorder()::reported);
        streams = new FrameworkStreams(loop);
        operators = new OperatorStreams(loop);
        chronicle = new Chronicle(operators::tell);
        replication = new StateReplication(vertx, config, data, loop, peers, chronicle);
        allocator.ifPresent(plugins::allocates);

        readiness = new Readiness(loop, plugins, agents, config.needsAgent(), this::otherLeader);
    }

    private Allocators allocators(Epoch epoch) {
        return new Allocators(new DrfAllocator(), allocator.map(host -> host.in(epoch)));
    }

    private void run() throws IOException {
        var replay =
                CompletableFuture.runAsync(this::startRegistry, task -> new Thread(task, "registry-replay").start());
        try {
            listen();
            replay.join();
            membership.start(
                    vertx,
                    new ListenAddress(
                            config.http().host(), config.http().shown().hostname(), port));
            LOG.info(
                    "Listening on {}://{}:{}, data in '{}'.",
                    trust.isPresent() ? "https" : "http",
                    config.http().host(),
                    port,
                    config.dataDir());
        } catch (IOException | RuntimeException e) {
            // A registry that is still starting would outlive its close.
            replay.handle((done, error) -> done).join();
            close();
            if (e instanceof CompletionException && e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private void listen() throws IOException {
        config.plugins().schedulers().forEach(plugins::register);
        plugins.reachedAt(
                config.http().hostname(), () -> port == 0 ? config.http().port() : port);
        plugins.describeMaster(
                trust.isPresent() ? "https" : "http",
                config.limits().engine().allocation().domain());
        plugins.load();
        allocator.ifPresent(AllocatorHost::start);
        loop.start();
        var names = new ForeignNames(config.http());
        var clock = Clock.systemUTC();
        var auditLog = new AuditLog(vertx, data.audit(), data.auditOfTasks(), clock);
        audit = Optional.of(auditLog);
        var gate = new Gate(
                config.identity(),
                tokens,
                authority,
                loop,
                clock,
                path -> plugins.answerer(path).map(plugin -> new PluginId(plugin.name())));
        hosts.admit(gate::mayBring);
        vertx.setPeriodic(TOKENS_LOOK_MILLIS, timer -> gate.endExpired());
        var visible = new Visible(loop, authority);
        var parts = new NativeRoutes.Parts(
                names,
                Optional.of(new Standby(vertx, () -> loop.published().leads(), this::otherLeader, trust)),
                membership::json,
                loop,
                agents,
                new AgentEntrance(trust.map(held -> held.trusting(PeerRole.AGENT))),
                trust.map(Enrolment::new),
                plugins,
                hosts,
                replication.events(),
                replication.changes(),
                new WorkloadIndex(vertx, plugins, authority, responses::ask),
                replication.grid(),
                replication.reads(),
                responses,
                tickets,
                readiness,
                auditLog,
                gate,
                new TokenIssuer(tokens, clock),
                visible,
                config.limits().engine().allocation().fairShareExcluded(),
                version());
        var secrets = startSecrets();
        var frameworks = new SchedulerRoutes(vertx, loop, tickets, streams, authority, auditLog, chronicle, secrets);
        var router = NativeRoutes.router(vertx, parts, frameworks::mount);
        new MembershipRoutes(membership, loop, authority, secrets.exchange()).mount(router);
        new SecretRoutes(secrets, loop, authority, tickets).mount(router);
        new MetricsRoutes(parts, chronicle, config.dataDir()).mount(router);
        var volumes = new VolumeIndex(vertx, loop, plugins, responses::ask);
        volumes.start();
        new VolumeRoutes(parts, volumes).mount(router);
        new BackupRoutes(parts, data.plugins(), volumes).mount(router);
        usage.start(vertx, peers, router);
        new UsageReportRoutes(vertx, parts, usage.store(), usageReports).mount(router);
        new DiscoveryRoute(visible, peers, config.http().hostname()).mount(router);
        new ListRoutes(vertx, parts, chronicle).mount(router);
        new LeaderRoute(peers, parts.entrance()).mount(router);
        if (trust.isPresent()) {
            var replication = new PluginReplication(
                    vertx,
                    peers,
                    data.plugins(),
                    () -> registry.caughtUp() ? Optional.of(image.decided()) : Optional.empty());
            replication.start(router);
            plugins.replicatedBy(replication);
        }
        var described = described();
        var desk = new OrderDesk(loop, tickets, auditLog, authority);
        new ClassicRoutes(vertx, loop, visible, desk, described, chronicle).mount(router);
        new OperatorRoutes(vertx, loop, visible, desk, described, chronicle, operators, log).mount(router);
        replication.mount(router);
        routes = router.getRoutes();
        port = HttpEndpoint.open(vertx, config.http(), router, trust).port();
        streams.listening(
                config.http().hostname(), InetAddress.getByName(config.http().localHost()), port);
        hosts.listening(
                "%s:%d".formatted(config.http().localHost(), port),
                trust.isPresent() ? data.writeAuthority(trust.get()) : "");
        data.writePorts(port, registryPort);
        replication.start(ready);
        vertx.setPeriodic(WARM_UP_MILLIS, this::warmUpIfStandby);
    }

    private void warmUpIfStandby(long timer) {
        if (otherLeader().isPresent() && vertx.cancelTimer(timer)) {
            plugins.warmUp();
            Thread.ofPlatform()
                    .daemon()
                    .name("warm-up")
                    .start(() -> StandbyWarmUp.run(config.limits().engine(), Instant.now()));
        }
    }

    private Secrets startSecrets() throws IOException {
        secretStores.load(data.secretStores(), config.plugins().settings());
        var keys = data.keyring(config.identity().secret());
        var secrets =
                Secrets.start(vertx, loop, keys, new KeyExchange(vertx, peers, keys, image::decided), secretStores);
        trust.ifPresent(shared -> secrets.startReencryption(vertx, loop));
        agents.resolveSecretsWith(secrets.resolver());
        return secrets;
    }

    /** As {@code HOST:PORT}. */
    private Optional<String> otherLeader() {
        return peers.otherLeader().map(MasterAddress::toString);
    }

    private MasterAddress configuredAddress() {
        return config.group()
                .map(MasterGroup::own)
                .orElseGet(() -> new MasterAddress(config.http().localHost(), port));
    }

    public UsageReports usageReports() {
        return usageReports;
    }

    /** The masters of this cluster. */
    public Peers peers() {
        return peers;
    }

    /** As Mesos' operators know a master. */
    private ThisMaster described() throws IOException {
        var host = config.http().localHost();
        var flags = config.mesosFlags();
        log.file()
                .ifPresent(file -> flags.put("log_dir", file.resolveSibling("").toString()));
        return new ThisMaster(
                config.http().hostname(),
                config.http().shown().cluster(),
                InetAddress.getByName(host),
                this::port,
                Instant.now(),
                () -> elected,
                flags,
                loop.statistics(),
                loop::depth,
                operators::size);
    }

    private void startRegistry() {
        try {
            registry.start(image, loop.registryListener());
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private static String version() {
        var version = Master.class.getPackage().getImplementationVersion();
        return version == null ? "0.3.0-SNAPSHOT" : version;
    }

    /** All that is mounted, for the test that walks it. */
    List<Route> routes() {
        return routes;
    }

    /** The port that HTTP listens on. */
    public int port() {
        return port;
    }

    /** Done when this master leads and lacks nothing, for the first time; fails if it ends before. */
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /** Gives roles these weights once this master is ready, unless somebody has set any: what operators decided since the first start stays. */
    public void weighFirst(Map<Role, Double> weights) {
        if (!weights.isEmpty()) {
            ready.thenRun(() -> {
                var published = loop.published();
                boolean decided = published.state().decided().roles().values().stream()
                        .anyMatch(role -> role.weight() != DecidedRole.WEIGHT);
                if (!decided) {
                    published
                            .epoch()
                            .ifPresent(epoch -> loop.offer(epoch, new Command.SetWeights(UNANSWERED, weights)));
                }
            });
        }
    }

    /** Done with a sentence when this master could not go on and has closed itself; {@link #close} does not tell. */
    public CompletableFuture<String> ended() {
        return ended;
    }

    private void checkReady() {
        if (!ready.isDone() && loop.published().leads() && readiness.missing().isEmpty()) {
            ready.complete(null);
        }
    }

    @Override
    public void close() {
        close("The master was shut down.");
    }

    /** False if it was closed before. */
    private boolean close(String why) {
        if (!closing.compareAndSet(false, true)) {
            return false;
        }
        // Timers and handlers still run while the parts that they use are closed.
        vertx.exceptionHandler(error -> LOG.debug("A handler failed during shutdown.", error));
        loop.close();
        usage.recorder().ended();
        membership.handOver();
        usage.close();
        plugins.close();
        allocator.ifPresent(AllocatorHost::close);
        secretStores.close();
        replication.grid().close();
        registry.close();
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("The HTTP server did not shut down cleanly.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            if (audit.isPresent()) {
                audit.get().close();
            }
        } catch (IOException e) {
            LOG.warn("The audit log did not close cleanly.", e);
        }
        try {
            data.close();
        } catch (IOException e) {
            LOG.warn("Cannot release the lock on '{}'; it will be held until this process exits.", config.dataDir(), e);
        }
        ready.completeExceptionally(new IOException(why));
        return true;
    }

    /** Where the loop's decisions go. */
    private final class Outlet implements LoopOutlet {

        @Override
        public void began(Epoch epoch) {
            elected = Instant.now();
            replication.began(epoch, registry.status().appliedIndex());
            agents.began(epoch);
            plugins.began(epoch, image.decided());
        }

        @Override
        public void perform(Effect effect) {
            switch (effect) {
                case Effect.SendToAgent e -> agents.send(e.session(), e.message());
                case Effect.BindAgentLink e -> agents.bind(e.session(), e.agentId());
                case Effect.CloseAgentLink e -> agents.close(e.session(), e.sentence());
                case Effect.SendToFramework e -> {
                    plugins.tell(e.frameworkId(), e.incarnation(), e.event());
                    streams.tell(e.frameworkId(), e.incarnation(), e::event);
                }
                case Effect.SendOffers e -> {
                    plugins.tell(e.frameworkId(), e.incarnation(), e.offers());
                    streams.tell(e.frameworkId(), e.incarnation(), e.offers()::render);
                }
                case Effect.SetTimer e -> plugins.setTimer(e.pluginId(), e.incarnation(), e.name(), e.at());
                case Effect.CancelTimer e -> plugins.cancelTimer(e.pluginId(), e.incarnation(), e.name());
                case Effect.PluginIo e -> plugins.perform(e.pluginId(), e.incarnation(), e.call());
                case Effect.SendResponse e -> responses.answered(e.requestId(), e.response());
                case Effect.Confirm e -> tickets.confirmed(e.ticket());
                case Effect.Refuse e -> tickets.refused(e.ticket(), e.code(), e.sentence());
                case Effect.Explain e -> explain(e);
                case Effect.Note e -> LOG.info("{}", e.sentence());
                case Effect.PlanJudged e -> allocator.ifPresent(host -> host.judged(e));
                case Effect.OperationJudged e -> {} // the chronicle counts it
            }
        }

        /** The first answer counts: the allocator's, or the one without its reasons when it takes too long. */
        private void explain(Effect.Explain answer) {
            var ticket = answer.ticket();
            if (allocator.isEmpty() || answer.left().isEmpty()) {
                tickets.explained(ticket, answer.explanation());
                return;
            }
            vertx.setTimer(
                    AllocatorHost.REASONS_TIMEOUT.toMillis(), t -> tickets.explained(ticket, answer.explanation()));
            allocator
                    .get()
                    .explain(
                            answer.explanation(),
                            answer.left().get(),
                            explanation -> tickets.explained(ticket, explanation));
        }

        @Override
        public void released(Epoch epoch, Released released) {
            ReachabilityLog.log(released.turn());
            replication.released(epoch, released);
            plugins.released(loop.published());
            usage.recorder().released(released.turn());
            checkReady();
        }

        @Override
        public void ended(Epoch epoch, String reason) {
            agents.ended();
            plugins.ended();
            streams.ended();
            operators.ended();
            responses.ended();
            tickets.ended();
            usage.recorder().ended();
        }

        @Override
        public void failed(String sentence, Throwable cause) {
            Runnable end = () -> {
                if (close(sentence)) {
                    ended.complete(sentence);
                }
            };
            new Thread(end, "master-close").start();
        }
    }

    private Optional<Role> recordedRole(TaskKey task) {
        return chronicle.role(task);
    }
}
