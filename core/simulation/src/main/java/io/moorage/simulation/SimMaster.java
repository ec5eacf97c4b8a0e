package io.moorage.simulation;

import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.OperationState;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.StatusUuid;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.registry.RegistryListener;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.PluginState;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Released;
import io.moorage.engine.turn.Turn;
import io.moorage.grid.RingBounds;
import io.moorage.link.RegistryPosition;
import io.moorage.wire.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A master process: the production leadership, with a simulated registry, links and plugin hosts. */
public final class SimMaster {
    /** Small, so that followers fall off it. */
    static final RingBounds RING = new RingBounds(14, 2_000, 100_000);

    /** What a pass of the planner is said to take, so that it rests for longer than its shortest interval. */
    private static final Duration PASS_LENGTH = Duration.ofMillis(1);

    private final SimWorld world;
    private final EngineConfig config;
    private final SimRegistry.Disk disk;
    private final Map<PluginId, SchedulerFactory> factories = new LinkedHashMap<>();
    private final Map<PluginId, SimPlugin> plugins = new LinkedHashMap<>();
    private final Map<PluginId, SimOperator> operators = new LinkedHashMap<>();
    private final SimAgentLinks links;
    private Optional<SimRegistry> registry = Optional.empty();
    private Optional<Leadership> leadership = Optional.empty();
    private Optional<SimStreams> streams = Optional.empty();
    private BiConsumer<Epoch, Turn> observer = (epoch, turn) -> {};
    private final Map<Ticket, Runnable> confirmations = new HashMap<>();
    private final SimMasters masters;
    private Optional<SimReplication> replication = Optional.empty();
    private SimProcess process;
    private final AllocationCheck allocation;
    private final ExplanationCheck explanations;
    private final SharingCheck sharing;

    private final InverseOfferInvariant inverseOffers = new InverseOfferInvariant();
    private final Set<Bug> bugs = EnumSet.noneOf(Bug.class);
    private final Set<StatusUuid> toldOperations = new HashSet<>();
    private final SimAllocators allocators;
    private final Map<PluginId, Duration> clockSteps = new HashMap<>();
    private Optional<Instant> wakeAt = Optional.empty();
    private DecidedImage image;
    private CountingCodec codec;
    private long committedBefore;
    private long releasedDurable;
    private final ArrayDeque<byte[]> hurried = new ArrayDeque<>();

    private boolean offersAsked;
    private boolean askedToLeave;
    private int life;
    private long starts;

    SimMaster(SimWorld world, EngineConfig config, SimRegistry.Disk disk, SimMasters masters) {
        this.world = world;
        this.config = config;
        this.disk = disk;
        this.masters = masters;
        this.process = new SimProcess(world);
        this.codec = new CountingCodec(world, change -> false);
        this.image = new DecidedImage(codec);
        this.allocators = new SimAllocators(world);
        this.links = new SimAgentLinks(
                world,
                bugs,
                () -> leadership.filter(current -> process.running()).map(Leadership::epoch),
                this::released,
                command -> post(() -> submit(command)));
        this.allocation = new AllocationCheck(world);
        this.explanations = new ExplanationCheck(world);
        this.sharing = new SharingCheck(world);
    }

    /** Where agents are heard. */
    SimAgentLinks links() {
        return links;
    }

    /** What frameworks were told of the ends of their tasks, whoever led. */
    EndInvariant ends() {
        return masters.ends();
    }

    /** The plugin of this operator runs only while it is wanted. */
    void operatedBy(SimOperator operator) {
        operators.put(operator.id(), operator);
    }

    void plugin(PluginId id, SchedulerFactory factory) {
        factories.put(id, factory);
    }

    Set<PluginId> pluginIds() {
        return factories.keySet();
    }

    /** Called with each turn at its release. */
    void observe(BiConsumer<Epoch, Turn> observer) {
        this.observer = this.observer.andThen(observer);
    }

    Optional<SimReplication> replication() {
        return replication;
    }

    /** Returns {@link #released} with the tasks that were inherited from the previous leader. */
    Optional<ClusterState> published() {
        return replication.flatMap(SimReplication::published);
    }

    boolean holdsLease() {
        return registry.filter(SimRegistry::holdsLease).isPresent();
    }

    /** Pauses the leader, as SIGSTOP does. After it resumes, it takes a moment to learn that it was deposed. */
    void pause(Duration duration) {
        if (leadership.isEmpty() || !process.running()) {
            return;
        }
        world.trace("master: paused for %s", duration);
        world.reach("fault leader paused");
        process.pause();
        registry.orElseThrow().isolate(duration.plusMillis(200));
        world.after(duration, process::resume);
    }

    /** Starts the process, which leads once it has replayed the registry; nothing if it is up. */
    public void boot() {
        bootAfterReplayOf(Duration.ofMillis(20));
    }

    void bootAfterReplayOf(Duration replay) {
        if (registry.isPresent()) {
            return;
        }
        life++;
        process = new SimProcess(world);
        replication = Optional.of(new SimReplication(world, masters, process));
        codec = new CountingCodec(world, change -> forgotten(change));
        image = new DecidedImage(codec);
        var started = new SimRegistry(world, disk);
        registry = Optional.of(started);
        started.replayTakes(replay);
        misguide(started);
        world.trace("master: starts with %d commands", disk.entries());
        started.start(image, new RegistryListener() {
            @Override
            public void leading(Epoch epoch) {
                post(() -> lead(epoch));
            }

            @Override
            public void notLeading(Epoch epoch) {
                post(() -> leadership
                        .filter(current -> current.epoch().equals(epoch))
                        .ifPresent(current -> endLeadership("deposed")));
            }

            @Override
            public void failed(String sentence, Throwable cause) {
                throw world.broken("The simulated registry failed unexpectedly: " + sentence);
            }
        });
    }

    private boolean forgotten(DurableChange change) {
        return (change instanceof DurableChange.ResourcesConverted && bugs.contains(Bug.FORGETS_CONVERSIONS))
                || (change instanceof DurableChange.AgentDrainStarted && bugs.contains(Bug.FORGETS_DRAINS))
                || (change instanceof DurableChange.MachinesTakenDown && bugs.contains(Bug.FORGETS_DOWN_MACHINES))
                || (change instanceof DurableChange.AgentTakenDown && bugs.contains(Bug.FORGETS_AGENTS_TAKEN_DOWN));
    }

    public void kill() {
        if (registry.isEmpty()) {
            return;
        }
        world.trace("master: killed");
        world.reach("fault master killed");
        registry.get().kill();
        registry = Optional.empty();
        forgetLeadership();
        life++;
        process.kill();
        replication = Optional.empty();
    }

    /** The host goes down; what was not synced of the registry may be lost. */
    public void losePower() {
        kill();
        world.reach("fault master host lost power");
        disk.losePower(world);
    }

    /** Another term begins. */
    public void depose() {
        registry.ifPresent(running -> {
            world.reach("fault leader deposed");
            running.depose();
        });
    }

    Instant decidedAt(DurableChange.KillIntended kill) {
        return codec.decidedAt(kill);
    }

    /** Returns when this master decided the turn that it released last. */
    Instant lastTurnDecidedAt() {
        return sharing.decidedAt();
    }

    void stallSync(Duration stall) {
        world.trace("registry: the next sync stalls for %s", stall);
        world.reach("fault sync stalled");
        registry.ifPresent(running -> running.stallNextSync(stall));
    }

    void lapseLease(Duration duration) {
        world.reach("fault lease lapsed");
        registry.ifPresent(running -> running.lapseLease(duration));
    }

    public boolean up() {
        return registry.isPresent();
    }

    boolean listening() {
        return (leadership.isPresent() && process.running()) || (up() && bugs.contains(Bug.LISTENS_DURING_REPLAY));
    }

    /** What readers see now; empty without a leader. */
    public Optional<ClusterState> released() {
        return leadership.map(Leadership::released);
    }

    /** Returns the leader's current demand and holds. */
    SharingStatus sharing() {
        return leadership.map(Leadership::sharing).orElse(SharingStatus.EMPTY);
    }

    /** What is committed. */
    public DecidedImage image() {
        return image;
    }

    Optional<SimPlugin> plugin(PluginId id) {
        return Optional.ofNullable(plugins.get(id));
    }

    private void post(Runnable action) {
        process.post(action);
    }

    private void lead(Epoch epoch) {
        if (registry.filter(running -> running.status().leads()).isEmpty()) {
            return;
        }
        world.trace("master: leads in term %d", epoch.term());
        masters.elected(this);
        committedBefore = codec.decoded;
        releasedDurable = 0;
        var running = registry.get();
        links.began(new RegistryPosition(world.now(), running.status().appliedIndex()));
        int mine = life;
        var current = new Leadership(
                epoch,
                image.decided(),
                config,
                allocators.of(answer -> planMade(mine, epoch, answer)),
                codec,
                command -> append(running, epoch, command),
                () -> running.holdsLease() || bugs.contains(Bug.IGNORES_LEASE),
                released -> release(epoch, released));
        leadership = Optional.of(current);
        streams = Optional.of(
                new SimStreams(world, epoch, this::alive, command -> post(() -> submit(epoch, command)), bugs));
        replication.orElseThrow().began(epoch.term(), image);
        current.begin(world.wallClock());
        current.passTime(world.wallClock()); // as production does before any scheduler can have subscribed
        for (var id : factories.keySet()) {
            if (mayRun(id, image.decided())) {
                startPlugin(epoch, id, image.decided().plugin(id));
            }
        }
        after();
    }

    /** From the next leadership on this one decides who is offered what. */
    void allocatedBy(SnapshotAllocator other) {
        allocators.decidedBy(other);
    }

    private void planMade(int inLife, Epoch epoch, Command.PlanMade answer) {
        if (inLife == life
                && leadership.filter(now -> now.epoch().equals(epoch)).isPresent()) {
            post(() -> submit(answer));
        }
    }

    private void append(SimRegistry running, Epoch epoch, byte[] command) {
        if (bugs.contains(Bug.ANSWERS_BEFORE_COMMIT)) {
            hurried.add(command);
            handOverHurried(running, epoch);
            post(() -> appended(epoch, new AppendResult.Committed(0)));
        } else {
            running.append(epoch, command, result -> post(() -> appended(epoch, result)));
        }
    }

    private void handOverHurried(SimRegistry running, Epoch epoch) {
        if (hurried.size() == 1) {
            running.append(epoch, hurried.element(), result -> {
                hurried.poll();
                if (!hurried.isEmpty()) {
                    var next = hurried.remove();
                    hurried.clear();
                    hurried.add(next);
                    handOverHurried(running, epoch);
                }
            });
        }
    }

    private void appended(Epoch epoch, AppendResult result) {
        leadership.filter(leads -> leads.epoch().equals(epoch)).ifPresent(leads -> {
            leads.appended(result);
            leads.ended().ifPresent(this::endLeadership);
            after();
        });
    }

    /** Makes the edges of this master wrong in one way. */
    void seed(Bug bug) {
        bugs.add(bug);
        registry.ifPresent(this::misguide);
    }

    private void misguide(SimRegistry started) {
        if (bugs.contains(Bug.SKIPS_SYNC)) {
            started.skipSync();
        }
    }

    /** Strikes at that moment of the next append. */
    void at(SimRegistry.Moment moment, Runnable action) {
        registry.orElseThrow().at(moment, action);
    }

    private void endLeadership(String reason) {
        world.trace("master: loses leadership: %s", reason);
        leadership.ifPresent(current -> current.end(reason));
        forgetLeadership();
    }

    /** Whatever was not looked at after the newest turns is looked at now. */
    void lookAtAllocation() {
        leadership.ifPresent(allocation::lookAtLast);
    }

    /** Judges the current holds. */
    void lookAtSharing() {
        leadership.filter(current -> process.running()).ifPresent(sharing::look);
    }

    private void forgetLeadership() {
        sharing.leadershipEnded();
        lookAtAllocation();
        leadership = Optional.empty();
        streams.ifPresent(SimStreams::close);
        streams = Optional.empty();
        replication.ifPresent(SimReplication::ended);
        plugins.values().forEach(SimPlugin::stop);
        plugins.clear();
        clockSteps.clear();
        wakeAt = Optional.empty();
        offersAsked = false;
        confirmations.clear();
        hurried.clear();
        links.close();
    }

    /** A plugin's scheduler is stopped, as its host does when it hangs, and made anew from committed state after that time. */
    public void restartPlugin(PluginId id, Duration after) {
        var plugin = plugins.remove(id);
        if (plugin == null) {
            return;
        }
        world.trace("master: plugin %s is stopped", id.value());
        world.reach("fault plugin stopped");
        plugin.stop();
        stopped(id, plugin, after);
    }

    /** Handles a step of the clock as the master's loop and the plugin host do. */
    void clockStepped(Duration step) {
        wakeAt = Optional.empty();
        inverseOffers.clockStepped(step, world.wallClock());
        leadership.ifPresent(current -> current.clockStepped(step, world.wallClock()));
        for (var id : List.copyOf(plugins.keySet())) {
            clockSteps.merge(id, step, Duration::plus);
            restartPlugin(id, Duration.ofMillis(200));
        }
        after();
    }

    /** Returns the step that a plugin's next scheduler is told of. */
    Duration takeClockStep(PluginId id) {
        return Objects.requireNonNullElse(clockSteps.remove(id), Duration.ZERO);
    }

    /** The link of a scheduler's process is lost; the process returns after that time and begins from committed state. */
    void loseHost(PluginId id, Duration away) {
        var plugin = plugins.remove(id);
        if (plugin == null) {
            return;
        }
        world.trace("master: the host of plugin %s is lost", id.value());
        world.reach("fault host lost");
        plugin.loseLink(away.dividedBy(2));
        stopped(id, plugin, away);
    }

    private void stopped(PluginId id, SimPlugin plugin, Duration after) {
        submit(new Command.PluginStopped(id, plugin.incarnation()));
        startPluginAfter(id, after);
    }

    void startPluginAfter(PluginId id, Duration after) {
        var under = leadership.map(Leadership::epoch);
        world.after(after, () -> {
            if (plugins.containsKey(id)
                    || under.isEmpty()
                    || !leadership.map(Leadership::epoch).equals(under)) {
                return;
            }
            boolean parked = leadership.get().parkedTurns() > 0;
            if (parked) {
                startPluginAfter(id, Duration.ofMillis(10)); // its last batch is not released yet
                return;
            }
            var decided = leadership.get().released().decided();
            if (mayRun(id, decided)) {
                startPlugin(under.get(), id, decided.plugin(id));
            }
        });
    }

    private boolean mayRun(PluginId id, Decided decided) {
        return Optional.ofNullable(operators.get(id))
                .map(operator -> operator.mayRun(decided))
                .orElse(true);
    }

    /** Its code is let go; nothing is submitted for it. */
    void dropPlugin(PluginId id) {
        var plugin = plugins.remove(id);
        if (plugin != null) {
            plugin.stop();
        }
    }

    /** Whether it leads and no decision is on its way. */
    boolean idle() {
        return leadership.filter(current -> current.parkedTurns() == 0).isPresent();
    }

    private void startPlugin(Epoch epoch, PluginId id, PluginState state) {
        var incarnation = new Incarnation(epoch, ++starts);
        var plugin = new SimPlugin(world, this, id, java.util.Objects.requireNonNull(factories.get(id)), incarnation);
        plugins.put(id, plugin);
        plugin.start(state);
    }

    /** An operator ends a framework. Its plugin is told, and starts anew as a new framework. */
    void tearDown(PluginId id) {
        leadership
                .flatMap(current -> current.released().decided().plugin(id).frameworkId())
                .ifPresent(framework -> {
                    world.trace("operator: tears down %s", framework.value());
                    world.reach("fault framework torn down");
                    submit(new Command.TearDownFramework(new Ticket(++starts), framework));
                    restartPlugin(id, Duration.ofSeconds(2));
                });
    }

    /** An operator sets quotas of roles, whatever the cluster has. */
    void setQuotas(Map<Role, Quota> quotas) {
        world.trace("operator: sets quotas %s", quotas);
        submit(new Command.SetQuotas(new Ticket(++starts), quotas, true));
    }

    void setPriorities(Map<Role, Optional<RolePriority>> priorities) {
        world.trace("operator: sets priorities %s", priorities);
        submit(new Command.SetPriorities(new Ticket(++starts), priorities));
    }

    /** An operator lets somebody in for so long. */
    void issueToken(String id, Duration life) {
        world.trace("operator: issues token %s", id);
        var now = world.now();
        submit(new Command.IssueToken(
                new Ticket(++starts), new IssuedToken(id, "somebody", List.of(), false, now, now.plus(life))));
    }

    void signIn(String id, Duration life) {
        world.trace("user: signs in with token %s", id);
        var token = new IssuedToken(
                id, "sso:somebody", List.of(), false, world.now(), world.now().plus(life));
        submit(new Command.IssueToken(new Ticket(++starts), token, Optional.of(id)));
    }

    void revokeToken(String id) {
        world.trace("operator: revokes token %s", id);
        submit(new Command.RevokeToken(new Ticket(++starts), id));
        submit(new Command.RevokePrincipal(new Ticket(++starts), "somebody"));
    }

    void setWeights(Map<Role, Double> weights) {
        world.trace("operator: sets weights %s", weights);
        submit(new Command.SetWeights(new Ticket(++starts), weights));
    }

    /** An operator orders something, and may hear that it took effect; never if this master dies first. */
    void operate(Function<Ticket, Command> command, Runnable onConfirm) {
        var ticket = new Ticket(++starts);
        confirmations.put(ticket, onConfirm);
        submit(command.apply(ticket));
    }

    private void submit(Epoch meantFor, Command command) {
        if (leadership.filter(current -> current.epoch().equals(meantFor)).isPresent()) {
            submit(command);
        }
    }

    private boolean alive(FrameworkId id) {
        return released()
                .flatMap(state -> state.decided().framework(id))
                .filter(framework -> framework.tornDownAt().isEmpty())
                .isPresent();
    }

    /** A framework subscribes over a stream of its own; empty if nobody leads here. */
    Optional<Incarnation> subscribe(SimHttpScheduler scheduler, Message call, String streamId) {
        return streams.flatMap(open -> open.subscribe(scheduler, call, streamId));
    }

    /** A call of a framework over the wire, which takes its time. */
    void call(Message call, String streamId) {
        world.after(
                world.skewed(Duration.ofNanos(50_000), Duration.ofMillis(20)),
                () -> streams.ifPresent(open -> open.call(call, streamId)));
    }

    /** A connection that is broken is noticed. */
    void streamEnded(Incarnation incarnation) {
        streams.ifPresent(open -> open.ended(incarnation));
    }

    void submit(Command command) {
        process.run(() -> leadership.ifPresent(current -> {
            world.reach("command " + command.getClass().getSimpleName());
            current.submit(command, world.wallClock());
            after();
        }));
    }

    void batch(PluginId pluginId, Incarnation incarnation, Batch batch) {
        post(() -> {
            batch.calls().forEach(call -> world.reach("call " + call.getClass().getSimpleName()));
            var speaker = bugs.contains(Bug.TAKES_LATE_BATCH)
                    ? plugin(pluginId).map(SimPlugin::incarnation).orElse(incarnation)
                    : incarnation;
            var calls = batch.calls().stream()
                    .filter(call -> !(call instanceof SchedulerCall.ReportDemand && bugs.contains(Bug.DROPS_DEMAND)))
                    .toList();
            submit(new Command.PluginBatch(pluginId, speaker, new Batch(calls)));
        });
    }

    /** The mailbox is empty soon after each command: then one cycle serves all that came, and the clock is looked at. */
    private void after() {
        if (leadership.isPresent() && !offersAsked) {
            offersAsked = true;
            post(() -> {
                offersAsked = false;
                leadership.ifPresent(this::makeOffers);
                if (leadership
                        .filter(current -> current.offersDue(world.wallClock()))
                        .isPresent()) {
                    after(); // the cycle left something to who is asked last
                }
                wake();
            });
        }
        wake();
    }

    private void makeOffers(Leadership current) {
        if (!world.checked()) {
            current.makeOffers(world.wallClock());
            return;
        }
        allocation.look(current); // what the cycle itself changed is looked at before the next
        explanations.ask(current, world.wallClock());
        if (!current.makeOffers(world.wallClock())) {
            explanations.cycleWasEmpty();
        }
    }

    private void wake() {
        leadership.filter(current -> world.checked()).ifPresent(sharing::decided);
        var next = leadership
                .filter(current -> process.running())
                .flatMap(current -> current.nextDeadline(world.wallClock()));
        if (next.isEmpty() || wakeAt.filter(at -> !at.isAfter(next.get())).isPresent()) {
            return;
        }
        wakeAt = next;
        int mine = life;
        world.atWallClock(next.get(), () -> {
            if (mine == life && wakeAt.equals(next)) {
                wakeAt = Optional.empty();
                world.reach("master woke");
                process.run(() -> leadership.ifPresent(current -> {
                    current.passTime(world.wallClock());
                    current.took(world.wallClock(), PASS_LENGTH);
                }));
                after();
            }
        });
    }

    private void release(Epoch epoch, Released released) {
        links.committed(released.command());
        var turn = released.turn();
        if (!world.checked()) {
            turn.effects().forEach(effect -> perform(epoch, effect));
            return;
        }
        releasedDurable +=
                turn.changes().stream().filter(DurableChange.class::isInstance).count();
        if (releasedDurable > codec.decoded - committedBefore) {
            throw world.broken("I3: a turn was released before its commit (turn %d).".formatted(turn.number()));
        }
        allocation.released(turn);
        leadership.ifPresent(current -> sharing.released(current, turn));
        if (allocators.bundledAlone()) {
            explanations.released(turn); // of a plan that is made elsewhere nothing is foretold
        }
        observer.accept(epoch, turn);
        operators.values().forEach(operator -> operator.released(turn.after()));
        replication.ifPresent(own -> own.released(released));
        turn.effects().forEach(effect -> perform(epoch, effect));
        var running = plugins.values().stream().map(SimPlugin::incarnation).toList();
        inverseOffers.brokenBy(turn, running, world.wallClock()).ifPresent(this::breakWorld);
    }

    private void breakWorld(String sentence) {
        throw world.broken(sentence);
    }

    private void tell(Incarnation incarnation, SchedulerEvent event) {
        world.reach("event " + event.getClass().getSimpleName());
        int times = timesTold(event);
        plugins.values().stream()
                .filter(plugin -> plugin.incarnation().equals(incarnation))
                .forEach(plugin -> {
                    for (int time = 0; time < times; time++) {
                        if (world.checked()) {
                            inverseOffers.told(incarnation, event).ifPresent(this::breakWorld);
                        }
                        plugin.deliver(event);
                    }
                });
    }

    /** Once, unless a bug is seeded. */
    private int timesTold(SchedulerEvent event) {
        boolean kept = switch (event) {
            case SchedulerEvent.AgentRecovered fate -> bugs.contains(Bug.TELLS_NO_FATE);
            case SchedulerEvent.Recovered fate -> bugs.contains(Bug.TELLS_NO_FATE);
            case SchedulerEvent.RescindInverseOffer rescind -> bugs.contains(Bug.RESCINDS_NO_INVERSE_OFFER);
            case SchedulerEvent.UpdateOperationStatus update ->
                bugs.contains(Bug.TELLS_OPERATIONS_ONCE)
                        && !update.status().uuid().map(toldOperations::add).orElse(true);
            case SchedulerEvent.InverseOffers asked -> bugs.contains(Bug.ASKS_TO_LEAVE_ONCE) && askedToLeave;
            default -> false;
        };
        boolean asks = event instanceof SchedulerEvent.InverseOffers;
        askedToLeave |= asks;
        if (kept) {
            return 0;
        }
        return asks && bugs.contains(Bug.ASKS_TO_LEAVE_TWICE) ? 2 : 1;
    }

    /** Numbers of streams and of plugins' incarnations are not told apart, frameworks are. */
    private void tellStream(FrameworkId id, Incarnation incarnation, SchedulerEvent event) {
        boolean ofPlugin = released()
                .flatMap(state -> state.decided().framework(id))
                .filter(framework -> framework.plugin().isPresent())
                .isPresent();
        if (!ofPlugin) {
            streams.ifPresent(open -> open.tell(id, incarnation, event));
        }
    }

    private void perform(Epoch epoch, Effect effect) {
        world.reach("effect " + effect.getClass().getSimpleName());
        switch (effect) {
            case Effect.LimitWithdrawals limit -> links.limitWithdrawals(limit.service(), limit.users());
            case Effect.SendToAgent send -> links.send(epoch, send.session(), send.message());
            case Effect.BindAgentLink bind -> links.bind(bind.session(), bind.agentId());
            case Effect.CloseAgentLink close -> links.close(close.session());
            case Effect.SendToFramework send -> {
                tell(send.incarnation(), send.event());
                tellStream(send.frameworkId(), send.incarnation(), send.event());
            }
            case Effect.SendOffers send -> {
                tell(send.incarnation(), send.offers().render());
                tellStream(send.frameworkId(), send.incarnation(), send.offers().render());
            }
            case Effect.SetTimer timer ->
                plugin(timer.pluginId())
                        .filter(plugin -> plugin.incarnation().equals(timer.incarnation()))
                        .ifPresent(plugin -> plugin.setTimer(timer.name(), timer.at()));
            case Effect.CancelTimer timer ->
                plugin(timer.pluginId())
                        .filter(plugin -> plugin.incarnation().equals(timer.incarnation()))
                        .ifPresent(plugin -> plugin.cancelTimer(timer.name()));
            case Effect.PluginIo io ->
                plugin(io.pluginId())
                        .filter(plugin -> plugin.incarnation().equals(io.incarnation()))
                        .ifPresent(plugin -> plugin.perform(io.call(), links));
            case Effect.SendResponse response ->
                plugins.values().forEach(plugin -> plugin.answered(response.requestId(), response.response()));
            case Effect.Explain explain -> explanations.answered(allocators.reasoned(explain));
            case Effect.Confirm confirm -> {
                world.trace("master: confirms %s", confirm.ticket());
                Optional.ofNullable(confirmations.remove(confirm.ticket())).ifPresent(Runnable::run);
            }
            case Effect.Refuse refuse -> world.trace("master: rejects a call: %s", refuse.sentence());
            case Effect.Note note -> world.trace("master: %s", note.sentence());
            case Effect.PlanJudged plan -> allocators.judged(plan);
            case Effect.OperationJudged judged -> judged(judged);
        }
    }

    private void judged(Effect.OperationJudged judged) {
        boolean changed = judged.operation() instanceof ResourceOperation.Reserve reserve
                && reserve.source().isPresent()
                && judged.state() == OperationState.OPERATION_FINISHED;
        if (changed) {
            world.reach("reservation changed");
        }
    }
}
