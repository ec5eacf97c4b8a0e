package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.GroupSandbox;
import io.moorage.agent.daemon.disk.MailboxFiles;
import io.moorage.agent.daemon.executor.ExecutorApi;
import io.moorage.agent.daemon.http.AgentHttp;
import io.moorage.agent.daemon.http.AgentRoutes;
import io.moorage.agent.daemon.http.CallerGate;
import io.moorage.agent.daemon.http.HostView;
import io.moorage.agent.daemon.http.RuntimeReports;
import io.moorage.agent.daemon.http.TaskHistory;
import io.moorage.agent.daemon.http.ThisAgent;
import io.moorage.agent.daemon.journal.Journal;
import io.moorage.agent.daemon.metrics.AgentMetrics;
import io.moorage.agent.daemon.metrics.DiskMetrics;
import io.moorage.agent.daemon.nested.ContainerCalls;
import io.moorage.agent.daemon.nested.TaskTerminal;
import io.moorage.agent.daemon.plugins.AgentPlugins;
import io.moorage.agent.daemon.reclaim.ReclaimLoop;
import io.moorage.agent.daemon.session.ExecConnection;
import io.moorage.agent.daemon.session.Sessions;
import io.moorage.agent.daemon.usage.UsageReporter;
import io.moorage.agent.daemon.volumes.HostedVolumes;
import io.moorage.agent.daemon.volumes.restic.SnapshotRepository;
import io.moorage.agent.engine.AgentConfig;
import io.moorage.agent.engine.AgentEngine;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.AgentOutput;
import io.moorage.api.AgentInfo;
import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.Epoch;
import io.moorage.api.ExitStatus;
import io.moorage.api.HealthResult;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.SecretReference;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.codec.RecordCodec;
import io.moorage.endpoints.SteadyClock;
import io.moorage.link.AddressReceiver;
import io.moorage.link.Capabilities;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.Withdrawal;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.trust.NativeCrypto;
import io.moorage.zookeeper.LeaderDetector;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.WebSocketBase;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One running agent: loop, journal, link, runtimes, health checks and endpoints, wired together. Closing it leaves its containers
 * running; the next one on the same data directory adopts them.
 */
public final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    private final Deque<AutoCloseable> closers;
    private final AgentSettings settings;
    private final HealthWatch health;
    private final AgentLoop loop;
    private final MasterLink link;
    private final WitnessSocket peers;
    private final VolumeFolders volumes;
    private final HostedVolumes namedVolumes;
    private final Containerizer runtimes;
    private final MainSignals mainSignals;
    private final OldSandboxes old;
    private final DiskWatch disk;
    private final DiskAccounting accounting;
    private final DiskWarning diskWarning = new DiskWarning(states -> offer(new AgentInput.RuntimesChanged(states)));
    private final UsageReporter usage;
    private final MailboxFiles mailboxes;
    private final ReclaimLoop reclaim;
    private final AgentMetrics metrics;
    private final AgentHttp http;
    private final ExecutorApi executors;
    private final Sessions sessions;
    private final String executorEndpoint;
    private final TaskHistory history = new TaskHistory();
    private final AtomicLong launchErrors = new AtomicLong();
    private final Duration recovery;
    private final Set<ContainerId> stoppedContainers;
    private final MasterRequests requests = new MasterRequests();
    private final InputRequests inputs;
    private final BundleRequests bundles;
    private final LogRotation rotation;
    private final StoreCopyOrders storeCopy;
    private final CompletableFuture<Boolean> firstRegistration = new CompletableFuture<>();
    private final AddressReceiver addresses = new AddressReceiver();
    // The lock of the addresses guards these two.
    private Optional<ToAgent.Protection> protection = Optional.empty();
    private Consumer<ToAgent.Protection> onProtection = first -> {};
    private volatile Supplier<Predicate<Withdrawal>> addressUse = () -> withdrawal -> false;
    private volatile Consumer<ToAgent.MeshPeers> onMeshPeers = unasked -> {};
    private volatile Runnable onRegistered = () -> {};

    /**
     * Starts an agent; returns when it listens and its journal is replayed, not when a master has registered it.
     *
     * @param runtimes takes every task; it must be thread-safe, and report failures as events
     * @throws IOException with a sentence for the operator
     */
    public static Agent start(AgentSettings settings, Containerizer runtimes, HealthWatch health)
            throws IOException, InterruptedException {
        return start(settings, runtimes, health, HostView.blind());
    }

    /** The same, with endpoints that tell what containers use and what was logged. */
    public static Agent start(AgentSettings settings, Containerizer runtimes, HealthWatch health, HostView host)
            throws IOException, InterruptedException {
        return start(settings, runtimes, health, host, Host.bootId());
    }

    static Agent start(AgentSettings settings, Containerizer runtimes, HealthWatch health, HostView host, String bootId)
            throws IOException, InterruptedException {
        var closers = new ArrayDeque<AutoCloseable>();
        try {
            var agent = new Agent(settings, runtimes, health, host, closers);
            agent.begin(bootId, host.runtimes(), host.plugins());
            return agent;
        } catch (IOException | InterruptedException | RuntimeException e) {
            closeAll(closers);
            throw e;
        }
    }

    private Agent(
            AgentSettings settings,
            Containerizer runtimes,
            HealthWatch health,
            HostView host,
            Deque<AutoCloseable> closers)
            throws IOException, InterruptedException {
        this.settings = settings;
        this.health = health;
        NativeCrypto.useSpareDirectory(settings.dataDirectory());
        rotation = new LogRotation(requests, settings.dataDirectory());
        var random = new SecureRandom();
        closers.push(DataLock.take(settings.dataDirectory()));
        if (host.plugins().isPresent()) {
            closers.push(host.plugins().get());
            host.plugins().get().load();
        }
        long from = System.nanoTime();
        var journal = Journal.openReserved(
                settings.dataDirectory().resolve("journal"), settings.dataDirectory(), random::nextLong);
        recovery = Duration.ofNanos(System.nanoTime() - from);
        closers.push(journal);
        stoppedContainers = new StoppedContainers(settings.dataDirectory())
                .retain(journal.recovery().image().runningContainers().stream()
                        .map(ContainerConfig::containerId)
                        .collect(Collectors.toSet()));
        journal.recovery().reports().forEach(report -> LOG.warn("Journal: {}", report));
        var vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(2)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        closers.push(() -> vertx.exceptionHandler(error -> LOG.debug("A handler failed during shutdown.", error))
                .close()
                .toCompletionStage()
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS));
        var identity = settings.identity().isEmpty()
                ? Optional.<AgentIdentity>empty()
                : Optional.of(new AgentIdentity(vertx, settings.identity().get(), InstantSource.system()));
        var transfers = new MasterHttp(this::connectedMaster, identity);
        inputs = new InputRequests(requests, transfers, settings.workDirectory());
        bundles = new BundleRequests(requests, transfers);
        storeCopy = new StoreCopyOrders(settings, transfers);
        closers.push(storeCopy);
        var masters = new KnownMasters(settings.masters(), settings.lookup(), settings.dataDirectory());
        var place = settings.httpPlace(identity);
        http = AgentHttp.listen(vertx, place);
        var info = info(settings, http.port(), host.runtimes());
        peers = new WitnessSocket(vertx, masters, info.ip(), info.port(), host.meshed());
        var engine = new AgentEngine(config(settings, info), journal.recovery().image(), RecordCodec::cborSize);
        this.runtimes = runtimes;
        mainSignals = new MainSignals(runtimes);
        closers.push(runtimes);
        closers.push(mainSignals);
        closers.push(health);
        var repository = new SnapshotRepository(new RepositoryRequests(requests, transfers));
        namedVolumes = new HostedVolumes(
                settings.workDirectory(),
                new VolumeTaskControl(this::image, this::offer, runtimes, health),
                new HostedVolumes.Remote(
                        repository::backup,
                        repository::restore,
                        new RelayConnector(vertx, this::connectedMaster, identity)));
        closers.push(namedVolumes);
        host.volumes().accept(namedVolumes);
        volumes = new VolumeFolders(
                work -> Thread.ofVirtual().name("wipe-volumes").start(work),
                namedVolumes::isAdopting,
                namedVolumes::retain);
        loop = new AgentLoop(engine, journal, this::perform, InstantSource.system(), random::nextLong);
        closers.push(loop);
        reclaim = new ReclaimLoop(host.reclaim(), loop::image, this::offer, settings.dataDirectory());
        closers.push(reclaim);
        old = new OldSandboxes(settings.workDirectory(), settings.retention(), loop::image, InstantSource.system());
        closers.push(old);
        host.disk().keepImagesOf(() -> loop.image().liveContainers());
        accounting = new DiskAccounting(settings, old, host.disk(), loop::image, namedVolumes::bytesByKind);
        disk = new DiskWatch(
                settings.workDirectory(),
                settings.retention().limits(),
                new DiskRelief(
                        settings.workDirectory(),
                        old,
                        host.disk(),
                        settings.retention().limits().manageDisk()),
                loop::image,
                this::offer,
                diskWarning);
        closers.push(disk);
        executors = new ExecutorApi(
                vertx,
                new ExecutorApi.Config(info, settings.dataDirectory().resolve("executor.key"), settings.authenticate()),
                loop::image,
                loop::offer);
        sessions = new Sessions(runtimes::exec, id -> loop.image().runs(id));
        closers.push(sessions);
        var askedMasters = new AskedMasters(vertx, masters, identity);
        var containerCalls = new ContainerCalls(loop::image, sessions, askedMasters::authorize);
        UnaryOperator<Router> forExecutors =
                router -> containerCalls.mountForExecutors(vertx, executors.mount(router), executors::caller);
        executorEndpoint = place.keys().isPresent()
                ? ExecutorEndpoint.separate(
                        vertx,
                        forExecutors.apply(Router.router(vertx)),
                        settings.dataDirectory().resolve("executor.port"))
                : ExecutorEndpoint.shared(settings, http.port());
        var described = described(settings, info, host);
        metrics = new AgentMetrics(described, host, new DiskMetrics(accounting::account, accounting::bytesByContainer));
        http.tell(forExecutors.apply(
                metrics.mount(AgentRoutes.router(vertx, described, host, gate(askedMasters), containerCalls))));
        var desk = new SandboxDesk(
                settings.workDirectory(),
                () -> loop.image().agentId(),
                task -> history.sandbox(loop.image(), task),
                disk.logTimes()::update,
                transfers);
        link = new MasterLink(
                vertx, masters, settings.masterSilence(), new Random(random.nextLong()), identity, new Ears(desk));
        closers.push(link);
        usage = new UsageReporter(loop::image, host.usage(), link::sendIfConnected);
        closers.push(usage);
        mailboxes = new MailboxFiles(settings.workDirectory().resolve("inboxes"), link::send);
        closers.push(mailboxes);
        this.closers = closers;
    }

    /** The node's scheme is ignored: an agent with a certificate accepts only masters of its cluster, over TLS. */
    private LeaderDetector followLeader(AgentSettings.Lookup lookup) {
        return new LeaderDetector(
                        lookup.address(),
                        lookup.sessionTimeout(),
                        leader -> link.published(AgentSettings.Address.parse(leader.authority())),
                        problem -> LOG.warn("{}", problem))
                .start();
    }

    private Optional<AgentSettings.Address> connectedMaster() {
        return link.master();
    }

    private CallerGate gate(AskedMasters masters) {
        return new CallerGate(masters, settings.authenticate(), new SteadyClock(InstantSource.system()));
    }

    /** As Mesos' operators know an agent. */
    private ThisAgent described(AgentSettings settings, AgentInfo info, HostView host) {
        var flags = settings.mesosFlags(info.port());
        host.log()
                .file()
                .ifPresent(file -> flags.put("log_dir", file.resolveSibling("").toString()));
        return new ThisAgent(
                info,
                loop::image,
                history,
                Instant.now(),
                loop::drainStarted,
                settings.workDirectory(),
                settings.dataDirectory(),
                settings.masters().isEmpty()
                        ? ""
                        : settings.masters().getFirst().host(),
                () -> counted(host),
                reclaim::reclaimed,
                flags,
                framework -> true);
    }

    private SortedMap<String, Double> counted(HostView host) {
        var metrics = old.metrics();
        metrics.putAll(host.counted().get());
        metrics.put("slave/container_launch_errors", launchErrors.doubleValue());
        metrics.put("slave/executors_preempted", (double) loop.evictions());
        metrics.put("slave/recovery_time_secs", recovery.toMillis() / 1000.0);
        return metrics;
    }

    private void begin(String bootId, RuntimeReports runtimes, Optional<AgentPlugins> plugins) throws IOException {
        health.begin(new HealthWatch.Listener() {
            @Override
            public void on(ContainerId id, boolean healthy, boolean kill, String message, List<HealthResult> results) {
                offer(new AgentInput.HealthChanged(id, healthy, kill, message, results));
            }

            @Override
            public void found(ContainerId id, CheckStatus status) {
                offer(new AgentInput.Checked(id, status));
            }
        });
        loop.start(new AgentInput.Started(bootId, stoppedContainers));
        runtimes.subscribe(diskWarning::runtimesChanged);
        runtimes.subscribeUnits(units -> offer(new AgentInput.UnitsChanged(units)));
        runtimes.subscribeResources(settings.resources(), total -> offer(new AgentInput.ResourcesChanged(total)));
        plugins.ifPresent(loaded -> loaded.start(states -> offer(new AgentInput.PluginsChanged(states))));
        reclaim.start();
        peers.start(loop::offer);
        link.start();
        settings.lookup().map(this::followLeader).ifPresent(closers::push);
        old.start();
        disk.start(rotation, settings.dataDirectory());
        usage.start();
        disk.startAccount(accounting);
        // A link that answers pings for a loop that is dead would keep the master from acting.
        var unused = loop.ended().thenAccept(sentence -> {
            LOG.warn("The agent in '{}' stopped: {}", settings.dataDirectory(), sentence);
            link.close();
        });
        LOG.info(
                "Agent '{}' started on {}:{} with resources {}.",
                loop.image().agentId().map(id -> id.value()).orElse("(new)"),
                settings.http().host(),
                http.port(),
                settings.resources());
    }

    /** Completes when the agent cannot go on, with the sentence that says why; then close it and end. */
    public CompletableFuture<String> ended() {
        return loop.ended()
                .thenApply(
                        cause -> cause.contains("empty data directory") ? cause + namedVolumes.rejoinAdvice() : cause);
    }

    /** Sets the consumer of the services' first complete list and of later changes. It must not block. */
    public void sendAddressesTo(AddressReceiver.Listener listener) {
        synchronized (addresses) {
            addresses.connect(listener);
        }
    }

    /** Sets the services of which this agent needs all addresses. */
    public void needAddressesOf(Set<String> services) {
        synchronized (addresses) {
            addresses.need(services);
        }
    }

    /** Sets the consumer of the protection of services, which may be known already. It must not block. */
    public void sendProtectionTo(Consumer<ToAgent.Protection> consumer) {
        synchronized (addresses) {
            onProtection = consumer;
            protection.ifPresent(consumer);
        }
    }

    /** Sets the source of the test whether withdrawn addresses are still in use on this host. It may block. */
    public void findAddressUseWith(Supplier<Predicate<Withdrawal>> source) {
        addressUse = source;
    }

    /** Sets the consumer of the mesh's members, and what reports this agent after each registration. They must not block. */
    public void followMesh(Consumer<ToAgent.MeshPeers> consumer, Runnable report) {
        onMeshPeers = consumer;
        onRegistered = report;
    }

    /** Runs an action once a master has accepted this agent. It must not block. */
    public void afterRegistration(Runnable action) {
        var unused = firstRegistration.thenRun(action);
    }

    /** Sends the report to the leader, if one is connected. */
    public void reportMesh(ToMaster.MeshReport report) {
        link.sendIfConnected(report);
    }

    /** Sends counts of connections to the leader, if one is connected. */
    public void reportConnections(List<ServiceConnections> services) {
        link.sendIfConnected(new ToMaster.ConnectionReport(services));
    }

    /** Returns the values of a container's secrets, or throws with the reason to wait. Blocks. */
    public List<Blob> resolveSecrets(ContainerConfig container, List<SecretReference> references)
            throws IOException, InterruptedException {
        return new SecretRequests(requests).resolve(container, references);
    }

    /** Returns the versions of the secrets that tasks follow, or nothing without a master. Blocks. */
    public Map<TaskKey, List<Instant>> secretVersions() throws InterruptedException {
        return new SecretRequests(requests).versions();
    }

    /** Reports that files of a running container were rewritten. Returns false if the event queue is full. */
    public boolean filesChanged(ContainerId container, List<String> paths) {
        return loop.offer(new AgentInput.FilesChanged(container, paths));
    }

    /** Returns an input of a starting container. This method or a read throws a {@code NoSuchFileException} if it is lost. Blocks. */
    public InputStream openInput(ContainerConfig container, int input) throws IOException {
        return inputs.open(container, input);
    }

    public BundleRequests bundles() {
        return bundles;
    }

    public void forwardPortsWith(Sessions.PortConnector connector) {
        sessions.connectPortsWith(connector);
    }

    /** Asks the master to remove this agent, which then kills its tasks and ends. */
    public void unregister() {
        offer(new AgentInput.Unregister());
    }

    /** Where the agent's own endpoints listen. */
    public int httpPort() {
        return http.port();
    }

    /** What the agent knows, as of its last turn. */
    public AgentImage image() {
        return loop.image();
    }

    @Override
    public void close() {
        closeAll(closers);
    }

    private void heard(ContainerEvent event) {
        disk.afterLaunch(event.containerId());
        namedVolumes.on(event);
        if (event instanceof ContainerEvent.Failed) {
            launchErrors.incrementAndGet();
        } else if (event instanceof ContainerEvent.Exited exited) {
            sessions.containerExited(exited.containerId(), exited.exit());
            if (exited.reason().equals(Optional.of(StatusReason.CONTAINER_PREEMPTED))) {
                reclaim.evictedByKernel();
            }
        }
        offer(new AgentInput.Container(event));
    }

    private void offer(AgentInput input) {
        if (!loop.offer(input)) {
            LOG.warn(
                    "The agent event queue is full; dropping {}.",
                    input.getClass().getSimpleName());
        }
    }

    private void perform(AgentOutput output) {
        switch (output) {
            case AgentOutput.Journal journal ->
                throw new IllegalStateException(
                        "Journal output must be handled by the agent loop, but %s was forwarded.".formatted(journal));
            case AgentOutput.Send send -> {
                history.told(loop.image(), send.message());
                link.send(send.linkId(), send.message());
            }
            case AgentOutput.SendToPeer send -> peers.send(send);
            case AgentOutput.Abandoned abandoned -> history.abandoned(abandoned.task());
            case AgentOutput.CloseLink close -> link.close(close.linkId(), close.sentence());
            case AgentOutput.KeepVolumes order -> volumes.keep(order);
            case AgentOutput.Launch launch -> {
                disk.beforeLaunch(launch.config());
                GroupSandbox.prepare(launch.config());
                runtimes.launch(forRuntime(launch.config()));
                reclaim.launching();
            }
            case AgentOutput.Signal signal -> {
                namedVolumes.signalled(signal.containerId(), signal.signal());
                runtimes.signal(signal.containerId(), signal.signal());
            }
            case AgentOutput.SignalMain signal -> mainSignals.send(signal);
            case AgentOutput.Remove remove -> {
                executors.remove(remove.containerId());
                sessions.containerExited(remove.containerId(), new ExitStatus.Unknown());
                runtimes.remove(remove.containerId());
            }
            case AgentOutput.ToExecutor to -> executors.send(to.containerId(), to.event());

            case AgentOutput.ServeMailbox order -> mailboxes.serve(order);
            case AgentOutput.Resize resize ->
                runtimes.grow(resize.config(), executors.pause(resize.config().containerId()));
            case AgentOutput.Recover recover -> {
                runtimes.recover(recover.known().stream().map(this::forRuntime).toList(), this::heard);
                namedVolumes.start(loop.image().bootId().orElseThrow());
            }
            case AgentOutput.WatchHealth watch -> watch(watch);
            case AgentOutput.UnwatchHealth unwatch -> health.unwatch(unwatch.containerId());
            case AgentOutput.Stop stop -> LOG.error("{}", stop.sentence());
            case AgentOutput.Note note -> LOG.info("{}", note.sentence());
        }
    }

    /** Adds what the journal does not store. */
    private ContainerConfig forRuntime(ContainerConfig journalled) {
        return executors.withAccess(TaskTerminal.wrap(journalled), executorEndpoint);
    }

    private void watch(AgentOutput.WatchHealth watch) {
        var held = loop.image().containers().get(watch.config().containerId());
        if (held != null) {
            health.watch(
                    namedVolumes.mounted(watch.config()),
                    held.ip(),
                    held.pid().orElse(0L),
                    held.healthy().orElse(false),
                    held.check());
        }
    }

    private static AgentInfo info(AgentSettings settings, int port, RuntimeReports runtimes) {
        var capabilities = new TreeSet<>(Capabilities.AGENT);
        if (!runtimes.installsPython()) {
            capabilities.remove(PythonEnvironment.CAPABILITY);
        }
        if (!runtimes.runsBuildah()) {
            capabilities.remove(RuntimeStatus.BUILDAH);
        }
        return new AgentInfo(
                settings.hostname(),
                settings.ip(),
                port,
                settings.resources(),
                settings.attributes(),
                settings.version(),
                settings.domain(),
                PreviousRelease.advertisedByAgent(capabilities));
    }

    private static AgentConfig config(AgentSettings settings, AgentInfo info) {
        return new AgentConfig(
                info,
                settings.workDirectory().toString(),
                settings.environment(),
                AgentConfig.KILL_GRACE_PERIOD_DEFAULT,
                AgentConfig.TASKS_MAX_DEFAULT,
                settings.executors());
    }

    private static void closeAll(Deque<AutoCloseable> closers) {
        while (!closers.isEmpty()) {
            try {
                closers.pop().close();
            } catch (Exception e) {
                LOG.warn("Failed to close an agent component.", e);
            }
        }
    }

    /** What the link tells goes to the loop, except questions about files. */
    private final class Ears implements MasterLink.Listener {
        private final SandboxDesk desk;

        Ears(SandboxDesk desk) {
            this.desk = desk;
        }

        @Override
        public void opened(long linkId) {
            offer(new AgentInput.LinkOpened(linkId));
        }

        @Override
        public void closed(long linkId) {
            requests.disconnected();
            namedVolumes.disconnected();
            offer(new AgentInput.LinkClosed(linkId));
        }

        @Override
        public void refused(String sentence) {
            loop.end(sentence);
        }

        @Override
        public boolean said(long linkId, Epoch epoch, ToAgent message) {
            if (message instanceof ToAgent.SecretValues values) {
                requests.received(values.requestId(), values);
                return true;
            }
            if (message instanceof ToAgent.SecretVersions versions) {
                requests.received(versions.requestId(), versions);
                return true;
            }
            if (message instanceof ToAgent.Addresses changes) {
                synchronized (addresses) {
                    addresses.receive(changes, request -> link.send(linkId, request));
                }
                return true;
            }
            if (message instanceof ToAgent.Protection next) {
                synchronized (addresses) {
                    protection = Optional.of(next.after(protection));
                    protection.ifPresent(onProtection);
                }
                return true;
            }
            if (message instanceof ToAgent.MeshPeers peers) {
                onMeshPeers.accept(peers);
                return true;
            }
            if (message instanceof ToAgent.InputData data) {
                requests.received(data.requestId(), data);
                return true;
            }
            if (message instanceof ToAgent.MissingParts parts) {
                requests.received(parts.requestId(), parts);
                return true;
            }
            if (message instanceof ToAgent.RepositoryAccess access) {
                requests.received(access.requestId(), access);
                return true;
            }
            if (message instanceof ToAgent.CopyStore order) {
                storeCopy.received(order);
                return true;
            }
            if (message instanceof ToAgent.LogArchived archived) {
                requests.received(archived.requestId(), archived);
                return true;
            }
            if (message instanceof ToAgent.Leading leading) {
                rotation.leading(leading.archives());
            }
            if (message instanceof ToAgent.DeleteVolumeCopy order) {
                namedVolumes.delete(order);
                return true;
            }
            if (message instanceof ToAgent.VolumeOrders orders) {
                namedVolumes.ordered(orders);
                return true;
            }
            if (message instanceof ToAgent.Registered registered) {
                namedVolumes.registered(registered.agentId(), report -> link.send(linkId, report));
                requests.registered(request -> link.send(linkId, request));
                accounting.registered(link::sendIfConnected);
                onRegistered.run();
                firstRegistration.complete(true);
            }
            return loop.offer(new AgentInput.FromMaster(linkId, epoch, message));
        }

        @Override
        public void asked(ToAgent message, Consumer<ToMaster> answer) {
            if (message instanceof ToAgent.ReadMetrics read) {
                metrics.respond(read, answer);
            } else if (message instanceof ToAgent.CheckWithdrawals check) {
                Thread.startVirtualThread(() -> answer.accept(check.response(addressUse.get())));
            } else {
                desk.asked(message, answer);
            }
        }

        @Override
        public void exec(WebSocketBase socket, ToAgent.OpenExec exec) {
            ExecConnection.serve(socket, exec, loop.image(), sessions);
        }

        @Override
        public void forward(WebSocketBase socket, ToAgent.OpenPort port) {
            ExecConnection.serve(socket, port, loop.image(), sessions);
        }
    }
}
