package io.moorage.master.plugins;

import io.moorage.api.Epoch;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.endpoints.SteadyClock;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.UnrenderedOffers;
import io.moorage.engine.state.Decided;
import io.moorage.hosting.ExtensionZips;
import io.moorage.hosting.SettingChanges;
import io.moorage.link.previous.PreviousDefaults;
import io.moorage.link.previous.PreviousMasters;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.outbound.OutboundHttp;
import io.moorage.master.plugins.allocator.AllocatorHost;
import io.moorage.master.plugins.allocator.AllocatorStatus;
import io.moorage.master.plugins.replication.PluginReplication;
import io.moorage.master.plugins.runtime.PluginHostConfig;
import io.moorage.master.plugins.runtime.RequestWatcher;
import io.moorage.master.plugins.runtime.StateLimit;
import io.moorage.master.plugins.runtime.StateReserve;
import io.moorage.master.plugins.status.PluginActionException;
import io.moorage.master.plugins.status.PluginListing;
import io.moorage.master.plugins.status.PluginSource;
import io.moorage.master.plugins.status.PluginState;
import io.moorage.master.plugins.status.PluginStatus;
import io.moorage.master.providers.NodeProviders;
import io.moorage.master.providers.ProviderZips;
import io.moorage.workload.TurnScheduler;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All plugins of this master. Loading runs in their own threads; a plugin that breaks is listed with the reason. */
public final class PluginHost implements AutoCloseable {
    static final long WATCH_MILLIS = 200;

    /** How long a new leader expects plugins in operators' processes to reconnect. */
    private static final Duration RECONNECT_WINDOW = Duration.ofSeconds(30);

    private final PluginHostConfig config;
    private final MasterLoop loop;
    private final SteadyClock clock;
    private final RequestWatcher watcher;
    private final Runnable onChange;
    private final SecureRandom random = new SecureRandom();
    private final ScheduledThreadPoolExecutor timers;
    private final Map<String, HostedPlugin> byId = new ConcurrentSkipListMap<>();
    private final WantedPlugins wanted;
    private final PluginActions actions;
    private volatile String previousDefaults = PreviousDefaults.CURRENT;
    private volatile Optional<PluginReplication> replication = Optional.empty();
    private final PluginPaths paths = new PluginPaths();
    private final LedPlugins led;
    private final OutboundHttp outbound;
    private final StateLimit stateLimit = StateLimit.ofThisProcess();
    private final StateReserve stateReserve = new StateReserve(stateLimit);
    private final Set<PluginId> expected = ConcurrentHashMap.newKeySet();
    private volatile Instant electedAt = Instant.EPOCH;
    private volatile boolean closed;
    private volatile UsageTable usage = new UsageTable(InstantSource.system());
    private volatile Optional<BiConsumer<IoCall.AwaitWithdrawal, Consumer<IoEvent>>> withdrawals = Optional.empty();
    private volatile Optional<ChildAccess> childAccess = Optional.empty();
    private volatile Function<Request, CompletableFuture<Response>> kinds =
            request -> CompletableFuture.failedFuture(new IllegalStateException("No kinds are served."));
    private volatile Function<Request, CompletableFuture<Response>> api =
            request -> CompletableFuture.failedFuture(new IllegalStateException("The API is not served."));
    private volatile @Nullable HostLinks hosts;
    private volatile @Nullable NodeProviders providers;
    private volatile Supplier<List<ExtensionZips.Loaded>> loadedProviders = List::of;
    private volatile Optional<AllocatorHost> allocator = Optional.empty();
    private volatile Supplier<List<Set<String>>> otherMasters = List::of;
    private volatile Optional<FrameworkInfo> enginesAtElection = Optional.empty();
    private volatile Supplier<Map<String, String>> address = Map::of;

    /** @param onChange called from any thread when a plugin's state changed */
    public PluginHost(
            PluginHostConfig config, MasterLoop loop, Clock clock, RequestWatcher watcher, Runnable onChange) {
        this.config = config;
        this.loop = loop;
        this.clock = new SteadyClock(clock);
        this.watcher = watcher;
        this.onChange = onChange;
        outbound = new OutboundHttp(config.destinations());
        led = new LedPlugins(loop, config.settings());
        var zips = new PluginZips(this, config);
        wanted = new WantedPlugins(this, zips);
        actions = new PluginActions(this, zips, wanted);
        timers = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("plugin-timers").factory());
        timers.setRemoveOnCancelPolicy(true);
        timers.scheduleWithFixedDelay(
                () -> byId.values().forEach(HostedPlugin::watch), WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
        timers.scheduleWithFixedDelay(this::trimHistories, 1, 1, TimeUnit.SECONDS);
    }

    private void trimHistories() {
        stateReserve.observe(stateBytes());
        if (stateLimit.underPressure(stateBytes())) {
            byId.values().forEach(HostedPlugin::trimHistory);
        }
    }

    /** Hosts a factory of this very process. */
    public void register(PluginId id, SchedulerFactory factory) {
        add(new PluginSource.InProcess(id, factory));
    }

    /** Hosts every zip of the configured folders. Returns before they are loaded. */
    public void load() {
        wanted.load();
    }

    // ---- for the folders

    /** A process that somebody started hosts this plugin from here on. */
    void hostedByHand(HostPlace place, Runnable onClose) {
        var known = add(new RemoteSource(place, clock, onClose));
        known.ifPresent(HostedPlugin::tryAgain); // a new one is trying already
    }

    /** Hosts a source, unless there is one of its id, which it then returns. */
    Optional<HostedPlugin> add(PluginSource source) {
        var plugin = new HostedPlugin(source, this);
        var known = byId.putIfAbsent(source.id().value(), plugin);
        if (known == null) {
            plugin.start();
        }
        return Optional.ofNullable(known);
    }

    /** As {@link #add}; done when its scheduler is made. */
    CompletableFuture<Void> install(PluginSource source, Optional<Command> pin) {
        var plugin = new HostedPlugin(source, this);
        byId.put(source.id().value(), plugin);
        return plugin.install(pin);
    }

    /** Hosts it no more. */
    void drop(PluginId id) {
        expected.remove(id);
        var plugin = byId.remove(id.value());
        if (plugin != null) {
            plugin.close();
        }
    }

    Optional<HostedPlugin> plugin(PluginId id) {
        return Optional.ofNullable(byId.get(id.value()));
    }

    /** What is decided of plugins. */
    LedPlugins led() {
        return led;
    }

    /** The processes of plugins come over these; said before {@link #load}. */
    public void reachedBy(HostLinks links) {
        hosts = links;
    }

    /** The allocator that was chosen is listed with the others; said before {@link #load}. */
    public void allocates(AllocatorHost chosen) {
        allocator = Optional.of(chosen);
    }

    /** The allocator that decides in place of the bundled one, if any does. */
    public Optional<AllocatorStatus> allocator() {
        return allocator.map(AllocatorHost::status);
    }

    HostLinks hosts() {
        return java.util.Objects.requireNonNull(hosts, "must be set before load");
    }

    List<HostedPlugin> hosted() {
        return List.copyOf(byId.values());
    }

    /** False if there is no room for the command now, or nobody leads. */
    boolean offer(Command command) {
        return led.leads() && loop.offer(led.epoch(), command);
    }

    // ---- from the loop

    /** A leadership began, with this decided. */
    public void began(Epoch begun, Decided decided, String recordedDefaults) {
        previousDefaults = recordedDefaults;
        enginesAtElection = enginesIn(decided);
        electedAt = clock.instant();
        led.began(begun, decided);
        expected.clear();
        expected.addAll(led.subscribedWithoutZip());
        byId.values().forEach(HostedPlugin::beginIfIdle);
        wanted.began();
    }

    public void ended() {
        led.ended();
        byId.values().forEach(HostedPlugin::end);
        wanted.settleSoon();
    }

    /** Lets the loaded plugins warm up in the background. */
    public void warmUp() {
        byId.values().forEach(plugin -> plugin.runner().warmUp());
    }

    public void tell(FrameworkId frameworkId, Incarnation incarnation, SchedulerEvent event) {
        pluginOf(frameworkId).ifPresent(plugin -> plugin.tell(frameworkId, incarnation, event));
    }

    public void tell(FrameworkId frameworkId, Incarnation incarnation, UnrenderedOffers offers) {
        pluginOf(frameworkId).ifPresent(plugin -> plugin.tell(incarnation, offers));
    }

    private Optional<HostedPlugin> pluginOf(FrameworkId frameworkId) {
        return loop.published()
                .state()
                .decided()
                .framework(frameworkId)
                .flatMap(framework -> framework.plugin())
                .flatMap(this::plugin);
    }

    public void setTimer(PluginId id, Incarnation incarnation, String name, Instant at) {
        plugin(id).ifPresent(plugin -> plugin.conversation().setTimer(incarnation, name, at));
    }

    public void cancelTimer(PluginId id, Incarnation incarnation, String name) {
        plugin(id).ifPresent(plugin -> plugin.conversation().cancelTimer(incarnation, name));
    }

    public void perform(PluginId id, Incarnation incarnation, IoCall call) {
        plugin(id).ifPresent(plugin -> plugin.conversation().io().perform(incarnation, call));
    }

    /** A turn was released. */
    public void released(Published published) {
        byId.values().forEach(plugin -> plugin.released(published));
        if (led.changed(published)) {
            wanted.settleSoon();
        }
    }

    // ---- from HTTP

    /** Who answers a path. */
    public interface Answerer {
        String name();

        /** False if it cannot take the request now. */
        boolean request(RequestId id, Request request);

        /** Nobody waits for the answer any more. */
        void forget(RequestId id);
    }

    /** The plugin whose prefix matches, the longest first; one that is named there, if its work is to be explained. */
    public Optional<Answerer> answerer(String path) {
        return explaining(path).or(() -> paths.plugin(path)).map(PluginAnswers::new);
    }

    /** Returns the plugin with this ID, for a request of the master's own. */
    public Optional<Answerer> answerer(PluginId id) {
        return Optional.ofNullable(byId.get(id.value())).map(PluginAnswers::new);
    }

    /** Whether it is certain that no plugin serves the path. False while plugins are loading or shutting down. */
    public boolean isUnclaimed(String path) {
        boolean loaded = led.leads()
                && wanted.settled()
                && byId.values().stream().noneMatch(HostedPlugin::pathsPending)
                && (clock.instant().isAfter(electedAt.plus(RECONNECT_WINDOW))
                        || expected.stream().allMatch(this::has));
        // In this order: paths are claimed before loading ends, and released after closing begins.
        return loaded && answerer(path).isEmpty() && !closed;
    }

    /** The approximate size of the stored state of all plugins; 0 on a standby. */
    public long stateBytes() {
        return led.stateBytes();
    }

    /** The state size at which requests that may add to it are rejected. */
    public long stateBytesMax() {
        return stateLimit.maxBytes();
    }

    private Optional<HostedPlugin> explaining(String path) {
        if (!path.startsWith(TurnScheduler.EXPLAIN_PATH)) {
            return Optional.empty();
        }
        var rest = path.substring(TurnScheduler.EXPLAIN_PATH.length());
        int end = rest.indexOf('/');
        return end < 0 ? Optional.empty() : Optional.ofNullable(byId.get(rest.substring(0, end)));
    }

    private record PluginAnswers(HostedPlugin plugin) implements Answerer {
        @Override
        public String name() {
            return plugin.id().value();
        }

        @Override
        public boolean request(RequestId id, Request request) {
            return plugin.request(id, request);
        }

        @Override
        public void forget(RequestId id) {
            plugin.conversation().forget(id);
        }
    }

    public List<PluginListing> listings() {
        return byId.values().stream()
                .flatMap(plugin -> plugin.listing().stream())
                .toList();
    }

    public List<PluginStatus> list() {
        var list =
                new ArrayList<>(byId.values().stream().map(HostedPlugin::status).toList());
        list.addAll(wanted.notHosted());
        allocator.ifPresent(chosen -> list.add(chosen.pluginStatus()));
        loadedProviders.get().forEach(provider -> list.add(PluginStatus.provider(provider.zip(), provider.bundled())));
        return list;
    }

    /** What keeps a leader from being ready: plugins of which it is not known yet whether they run, and bundled ones that do not. */
    public List<String> missing() {
        var missing = new ArrayList<String>();
        if (led.leads() && !wanted.settled()) {
            missing.add("plugins in '%s' are still loading".formatted(config.pluginsDir()));
        }
        for (var plugin : byId.values()) {
            var status = plugin.status();
            boolean onItsWay = status.state() == PluginState.LOADING || status.state() == PluginState.STANDBY;
            if (plugin.connected() || !(status.bundled() || onItsWay)) {
                continue;
            }
            missing.add("plugin '%s' is %s%s"
                    .formatted(status.id(), status.state(), status.reason().isEmpty() ? "" : ": " + status.reason()));
        }
        return missing;
    }

    /**
     * Lets a zip run that lies in the operator's folder, in place of what runs under its id.
     *
     * @return fails with a {@link PluginActionException}
     */
    public CompletableFuture<PluginStatus> install(String file, String sha256, SettingChanges changes) {
        return replication
                .map(copies -> copies.install(file, sha256, name -> actions.install(name, sha256, changes)))
                .orElseGet(() -> actions.install(file, sha256, changes));
    }

    /** Makes installations fetch zips from other masters, and wait for their copies. */
    public void replicatedBy(PluginReplication copies) {
        replication = Optional.of(copies);
    }

    /** Ends an operator's plugin and its framework; a bundled one of its id goes on instead, with the framework. */
    public CompletableFuture<PluginStatus> remove(PluginId id) {
        return actions.remove(id);
    }

    /**
     * Opens a plugin's code anew; its tasks go on.
     *
     * @param outOfProcess where it runs from then on; empty for where it runs now
     */
    public CompletableFuture<PluginStatus> restart(
            PluginId id, Optional<Boolean> outOfProcess, SettingChanges changes) {
        return actions.restart(id, outOfProcess, changes);
    }

    // ---- for the plugins

    boolean has(PluginId id) {
        return byId.containsKey(id.value());
    }

    /** Why it cannot run; empty if it may. */
    Optional<String> failure(PluginId id) {
        return plugin(id).flatMap(HostedPlugin::failure);
    }

    StateReserve stateReserve() {
        return stateReserve;
    }

    StateLimit stateLimit() {
        return stateLimit;
    }

    /** Sets the source of task usage, before {@link #load}. */
    public void readUsageFrom(UsageTable table) {
        usage = table;
    }

    UsageTable usage() {
        return usage;
    }

    /** Lets plugins wait for the agents to withdraw addresses. Call it before {@link #load}. */
    public void awaitWithdrawalsWith(BiConsumer<IoCall.AwaitWithdrawal, Consumer<IoEvent>> agents) {
        withdrawals = Optional.of(agents);
    }

    void awaitWithdrawal(IoCall.AwaitWithdrawal call, Consumer<IoEvent> result) {
        withdrawals.ifPresentOrElse(
                agents -> agents.accept(call, result), () -> result.accept(new IoEvent.Withdrawn(call.id(), true)));
    }

    /** Sets the node providers, before {@link #load}. */
    public void callProviders(NodeProviders calls, ProviderZips zips) {
        providers = calls;
        loadedProviders = zips::loaded;
    }

    NodeProviders providers() {
        return java.util.Objects.requireNonNull(providers, "must be set before load");
    }

    /** Lets plugins send requests to workload kinds. Call it before {@link #load}. */
    public void callKindsWith(Function<Request, CompletableFuture<Response>> requests) {
        kinds = requests;
    }

    /** Lets plugins send requests to the native API. Call it before this master leads. */
    public void callApiWith(Function<Request, CompletableFuture<Response>> requests) {
        api = requests;
    }

    /** Performs operators' calls about their children. */
    public interface ChildAccess {
        CompletableFuture<Response> call(PluginId sender, boolean trusted, IoCall.CallChild call);

        CompletableFuture<Response> run(PluginId sender, boolean trusted, IoCall.RunInChild call);
    }

    /** Lets operators reach their children. Call it before {@link #load}. */
    public void reachChildrenWith(ChildAccess access) {
        childAccess = Optional.of(access);
    }

    ChildAccess childAccess() {
        return childAccess.orElseThrow();
    }

    CompletableFuture<IoEvent> callKind(IoCall.CallKind call) {
        return callPlugin(call.id(), () -> kinds.apply(call.request()));
    }

    CompletableFuture<IoEvent> callApi(IoCall.CallApi call) {
        var request = call.request();
        boolean ofKind = request.path().startsWith(SchedulerDescription.WORKLOADS_PATH + "/")
                && answerer(request.path()).isPresent();
        return callPlugin(call.id(), () -> (ofKind ? kinds : api).apply(request));
    }

    /** Uses another thread both ways, so that no thread holds the monitors of two plugins. */
    CompletableFuture<IoEvent> callPlugin(String id, Supplier<CompletableFuture<Response>> request) {
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(Supplier::get, timers)
                .handleAsync(
                        (response, error) -> error == null
                                ? new IoEvent.HttpResponded(id, response)
                                : new IoEvent.HttpFailed(
                                        id,
                                        IoEvent.FailureCause.CONNECTION,
                                        "Its plugin is not running, or did not respond."),
                        timers);
    }

    /** Calling a provider, which can start programs and read any role's secrets, or acting for a user needs the same trust as starting a process. */
    boolean isTrusted(PluginSource source) {
        // A process that was started by hand chooses its own ID, and runs code that was never installed.
        return !(source instanceof RemoteSource)
                && (source.bundled() || config.trusted().get().contains(source.id()));
    }

    public OutboundHttp outbound() {
        return outbound;
    }

    PluginPaths paths() {
        return paths;
    }

    /** Waits for room; on a plugin's thread. */
    void submit(Epoch epoch, Command command) {
        submit(epoch, command, () -> {});
    }

    /** The same; {@code handled} is called when the loop has dealt with it. */
    void submit(Epoch epoch, Command command, Runnable handled) {
        try {
            loop.put(epoch, command, handled);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void changed() {
        onChange.run();
    }

    /** Before {@link #load}. */
    public void reachedAt(String hostname, IntSupplier port) {
        address = () -> Map.of("hostname", hostname, "leader", "%s:%d".formatted(hostname, port.getAsInt()));
    }

    /** Adds the master's URL, region and archive to the configuration of plugins. Call it between {@link #reachedAt} and {@link #load}. */
    public void describeMaster(String scheme, Optional<FaultDomain> domain, BooleanSupplier archive) {
        var reached = address;
        address = () -> {
            var config = new HashMap<>(reached.get());
            config.put("leader_url", scheme + "://" + config.get("leader"));
            config.put("master_tasks_max", Integer.toString(stateLimit().tasksMax()));
            domain.ifPresent(own -> config.put("master_region", own.region()));
            if (archive.getAsBoolean()) {
                config.put("master_archives", "true");
            }
            return config;
        };
    }

    /** Gives a plugin's framework this master's address, from which Mesos-DNS derives its record. */
    FrameworkInfo subscription(PluginId id, FrameworkInfo framework) {
        var own = address.get();
        return PreviousDefaults.label(id, framework, previousDefaults)
                .withDefaultAddress(own.getOrDefault("hostname", ""), own.getOrDefault("leader_url", ""));
    }

    /** What its operator set, and besides what Marathon and Chronos call the leader and its host. */
    Map<String, String> settings(PluginSource source) {
        var own = new HashMap<>(address.get());
        withdrawals.ifPresent(any -> own.put(IoCall.AwaitWithdrawal.CONFIG_KEY, "true"));
        own.put(IoCall.SendHttp.ALLOWED_CONFIG_KEY, outbound.allowedFor(source.id()));
        own.putAll(PreviousDefaults.pluginSettings(previousDefaults));
        if (reportsPreviousMasters(source.id())) {
            own.put(PreviousMasters.SETTING, "true");
        }
        return SettingChanges.overlay(own, source.settings());
    }

    /** Sets the source of each other master's capabilities. Call it before {@link #load}. */
    public void readOtherMastersFrom(Supplier<List<Set<String>>> capabilities) {
        otherMasters = capabilities;
    }

    /** Returns the framework that records whether {@link PreviousMasters} can lead. */
    private static Optional<FrameworkInfo> enginesIn(Decided decided) {
        return decided.plugin(PreviousMasters.PLUGIN)
                .frameworkId()
                .flatMap(decided::framework)
                .map(framework -> framework.info());
    }

    boolean reportsPreviousMasters(PluginId id) {
        return id.equals(PreviousMasters.PLUGIN) && PreviousMasters.canLead(otherMasters.get(), enginesAtElection);
    }

    Duration callbackTimeout() {
        return config.callbackTimeout();
    }

    ScheduledExecutorService timers() {
        return timers;
    }

    MasterLoop loop() {
        return loop;
    }

    /** Returns the clock for delays. Its readings have the system time. */
    SteadyClock clock() {
        return clock;
    }

    RequestWatcher watcher() {
        return watcher;
    }

    long entropy() {
        return random.nextLong();
    }

    @Override
    public void close() {
        closed = true;
        wanted.close();
        timers.shutdownNow();
        byId.values().forEach(HostedPlugin::close);
        outbound.close();
    }
}
