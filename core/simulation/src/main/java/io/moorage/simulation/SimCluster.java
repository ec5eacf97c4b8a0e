package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.DrainConfig;
import io.moorage.api.Epoch;
import io.moorage.api.FaultDomain;
import io.moorage.api.PluginId;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.turn.Turn;
import io.moorage.grid.Copy;
import io.moorage.link.Capabilities;
import io.moorage.wire.Encoding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Masters and agents in one seeded world. Time is advanced by {@link #run} and {@link #runUntil}; after each step the
 * invariants are checked.
 *
 * <pre>
 *   SimWorld (clock, chance, events)
 *     SimMaster (Leadership, SimRegistry) -- SimLink -- SimAgent (AgentEngine, journal) -- SimHost (containers)
 *       SimPlugin (a Scheduler behind bytes)
 * </pre>
 */
public final class SimCluster {
    /** To whom the third agent reserves 1 cpu and 128 MiB. */
    public static final Role OWNER = new Role("web");

    /** Agents that say nothing of where they are count as near. */
    static final AllocationConfig ALLOCATION = new AllocationConfig(true, Optional.of(new FaultDomain("eu", "a")));

    /** For a role that is guaranteed something and lacks it; nothing is preempted unless priorities are set. */
    private static final Duration AGREED_FOR = Duration.ofSeconds(5);

    static final Duration PREEMPT_AFTER = Duration.ofSeconds(20);
    private static final Duration FAIR_SHARE_AFTER = Duration.ofSeconds(30);
    private static final EngineConfig CONFIG =
            EngineConfig.DEFAULT.with(ALLOCATION).preemptingAfter(PREEMPT_AFTER);

    private final SimWorld world;
    private final SimNetwork network;
    private final SimMasters masters;
    private final List<SimAgent> agents = new ArrayList<>();
    private final Map<PluginId, SchedulerFactory> factories = new LinkedHashMap<>();
    private final Map<PluginId, Integer> confirmed = new HashMap<>();
    private final Invariants invariants;
    private Optional<SimGrid> grid = Optional.empty();
    private Optional<SimFollower> follower = Optional.empty();
    private Optional<SimOperator> operator = Optional.empty();
    private Optional<SimHttpScheduler> http = Optional.empty();
    private Optional<AgentOperator> agentOperator = Optional.empty();

    public SimCluster(long seed, int agentCount) {
        this(seed, agentCount, 1);
    }

    /** A cluster of that many masters; they share a grid after {@link #withFollower}. */
    public SimCluster(long seed, int agentCount, int masterCount) {
        this(seed, agentCount, masterCount, new ClusterId("sim"));
    }

    SimCluster(long seed, int agentCount, int masterCount, ClusterId id) {
        this(seed, agentCount, masterCount, id, CONFIG);
    }

    /** Returns a cluster that also preempts for fair shares, and whose holds are checked. */
    static SimCluster sharingFairly(long seed, int agentCount, int masterCount) {
        var cluster = new SimCluster(
                seed, agentCount, masterCount, new ClusterId("sim"), CONFIG.sharingFairlyAfter(FAIR_SHARE_AFTER));
        cluster.watchHolds();
        return cluster;
    }

    private void watchHolds() {
        master().lookAtSharing();
        world.after(Duration.ofMillis(700), this::watchHolds);
    }

    SimCluster(long seed, int agentCount, int masterCount, ClusterId id, EngineConfig config) {
        world = new SimWorld(seed);
        network = new SimNetwork(world);
        masters = new SimMasters(world, config, masterCount, agents, id);
        for (int i = 0; i < agentCount; i++) {
            addAgent(
                    new AgentInfo(
                            "host" + i,
                            "10.0.0." + i,
                            5051,
                            resources(i),
                            new TreeMap<>(),
                            "sim",
                            Optional.empty(),
                            Capabilities.AGENT),
                    SimHost::asCommandSays);
        }
        invariants = new Invariants(world, masters, agents);
        observe((epoch, turn) -> {
            invariants.released(turn);
            agentOperator.ifPresent(one -> one.released(turn));
        });
    }

    /** The third agent has something of its own for {@link #OWNER}, beside what all have. */
    private static Resources resources(int agent) {
        var everybodys = Resources.of(4, 1024, 1024).with(Resources.PORTS, Value.Ranges.of(31000, 31099));
        return agent == 2 ? everybodys.plus(Resources.of(1, 128, 0).reserve(Reservation.fixed(OWNER))) : everybodys;
    }

    public SimWorld world() {
        return world;
    }

    public SimNetwork network() {
        return network;
    }

    /** Returns the master that was elected last. */
    public SimMaster master() {
        return masters.current();
    }

    SimMasters masters() {
        return masters;
    }

    /** Calls the observer with each turn that any master releases. */
    void observe(BiConsumer<Epoch, Turn> observer) {
        masters.all().forEach(one -> one.observe(observer));
    }

    /** Runs the check after each step in which a container started or ended. */
    void checkTasks(Runnable check) {
        invariants.add(check);
    }

    public List<SimAgent> agents() {
        return agents;
    }

    /** This one decides who is offered what, away from the loop; before {@link #boot}. */
    public SimCluster allocatedBy(SnapshotAllocator allocator) {
        masters.all().forEach(one -> one.allocatedBy(allocator));
        return this;
    }

    /** One more, not started yet; its host's name is its own among the agents. */
    public SimAgent addAgent(AgentInfo info, Function<TaskInfo, Optional<SimHost.Ending>> behaviour) {
        var agent = new SimAgent(world, network, masters, info, behaviour);
        agents.add(agent);
        network.attach(agent);
        return agent;
    }

    /** A framework that keeps tasks running; {@link #want} says how many. */
    public SimCluster keepRunning(String name, String command) {
        return keepRunning(name, command, Duration.ofDays(7));
    }

    public SimCluster keepRunning(String name, String command, Duration failoverTimeout) {
        return keepRunning(name, Role.DEFAULT, command, failoverTimeout);
    }

    public SimCluster keepRunning(String name, Role role, String command, Duration failoverTimeout) {
        return keepRunning(new KeepRunning(name, role, command, Resources.of(0.5, 64, 0), failoverTimeout));
    }

    public SimCluster keepRunning(KeepRunning factory) {
        factories.put(new PluginId(factory.name()), factory);
        host(new PluginId(factory.name()), factory);
        return this;
    }

    /**
     * One more agent, far away and with GPUs; a framework {@code far} that wants only such ones, and one, {@code picky}, that says anew
     * all the time which hosts it wants.
     */
    public SimCluster withChoosy() {
        var resources = resources(agents.size()).with(Resources.GPUS, Value.Scalar.of(2));
        var rack = new TreeMap<String, Value>(Map.of("rack", new Value.Text("r9")));
        var domain = Optional.of(new FaultDomain("us", "a"));
        addAgent(
                new AgentInfo(
                        "host" + agents.size(), "10.0.0.9", 5051, resources, rack, "sim", domain, Capabilities.AGENT),
                SimHost::asCommandSays);
        keepRunning(Choosy.far("far"));
        return keepRunning(Choosy.picky("picky"));
    }

    /** Three frameworks, {@code eager}, {@code keen} and, of another role, {@code rash}, that share what they are offered. */
    public SimCluster withOptimists() {
        keepRunning(Choosy.optimist("eager", Role.DEFAULT));
        keepRunning(Choosy.optimist("keen", Role.DEFAULT));
        return keepRunning(Choosy.optimist("rash", new Role("race")));
    }

    /** Two frameworks that want all offers and use none: {@code mute} never answers, {@code never} declines at once. */
    public SimCluster withIdlers() {
        host(new PluginId("mute"), new Idler("mute", false));
        return host(new PluginId("never"), new Idler("never", true));
    }

    SimCluster keepRunning(DemandScheduler scheduler) {
        var id = new PluginId(scheduler.keeper().name());
        factories.put(id, scheduler);
        return host(id, scheduler);
    }

    private SimCluster keepRunning(Choosy choosy) {
        var id = new PluginId(choosy.keeper().name());
        factories.put(id, choosy);
        host(id, choosy);
        return this;
    }

    /** A scheduler that makes and gives up volumes for so long. */
    public SimCluster keepVolumes(Duration duration) {
        return host(Invariants.VOLUMES, new VolumeKeeper("volumes", world.now().plus(duration), false));
    }

    /** Likewise, of volumes that several tasks use at once. */
    public SimCluster shareVolumes(Duration duration) {
        return host(
                new PluginId("shared"), new VolumeKeeper("shared", world.now().plus(duration), true));
    }

    /** Hosts any scheduler, such as one of those that are shipped. */
    public SimCluster host(PluginId id, SchedulerFactory factory) {
        masters.all().forEach(one -> one.plugin(id, factory));
        return this;
    }

    /** A plugin that keeps tasks running while its operator wants it, which at first is not so. */
    public SimCluster withOperator(String name) {
        var id = new PluginId(name);
        host(id, new KeepRunning(name, Role.DEFAULT, "run", Resources.of(0.5, 64, 0), Duration.ofDays(7)));
        operator = Optional.of(new SimOperator(world, masters, id));
        masters.all().forEach(one -> one.operatedBy(operator.get()));
        return this;
    }

    /** A framework that knows nothing of Moorage, over Mesos' scheduler API. */
    public SimCluster withHttpScheduler(Encoding encoding) {
        http = Optional.of(new SimHttpScheduler(world, masters, "http", encoding));
        return this;
    }

    Optional<SimHttpScheduler> http() {
        return http;
    }

    /** Somebody who drains, deactivates and gives up agents. */
    public SimCluster withAgentOperator() {
        agentOperator = Optional.of(new AgentOperator(world, masters, agents));
        return this;
    }

    public Optional<AgentOperator> agentOperator() {
        return agentOperator;
    }

    public Optional<SimOperator> operator() {
        return operator;
    }

    /**
     * Asks a hosted scheduler over HTTP; the answer comes at most once, and never if its master dies first. False if it does not
     * run.
     */
    public boolean request(PluginId id, Request request, Consumer<Response> onResponse) {
        master().plugin(id).ifPresent(plugin -> plugin.request(request, onResponse));
        return master().plugin(id).isPresent();
    }

    /** Starts a drain, in which plugins have this much time to move their tasks. */
    public void drain(AgentId agent, Duration timeToMove) {
        var config = new DrainConfig(Optional.empty(), false);
        master().operate(ticket -> new Command.DrainAgent(ticket, agent, config, timeToMove), () -> {});
    }

    /** A grid beside the master, and a second master that follows it from the start. */
    public SimCluster withFollower() {
        grid = Optional.of(new SimGrid(world, SimMaster.RING.entriesMax()));
        follower = Optional.of(new SimFollower(world, grid.get(), masters.invariant()));
        masters.share(grid.get());
        return this;
    }

    public Optional<SimGrid> grid() {
        return grid;
    }

    public Optional<SimFollower> follower() {
        return follower;
    }

    /** Whether the follower and the standbys, if any, have the leader's state. */
    public boolean followed() {
        return follower.isEmpty()
                || (masters.inSync() && follower.get().copy().map(Copy::state).equals(master().published()));
    }

    List<PluginId> plugins() {
        return List.copyOf(master().pluginIds());
    }

    /** Makes an edge wrong in one way. */
    public SimCluster seed(Bug bug) {
        world.trace("-- seeded bug %s", bug);
        masters.all().forEach(one -> one.seed(bug));
        masters.invariant().seed(bug);
        agents.forEach(agent -> agent.seed(bug));
        grid.ifPresent(shared -> shared.seed(bug));
        operator.ifPresent(one -> one.seed(bug));
        return this;
    }

    public SimCluster boot() {
        masters.all().forEach(SimMaster::boot);
        agents.forEach(SimAgent::boot);
        follower.ifPresent(SimFollower::boot);
        operator.ifPresent(SimOperator::begin);
        http.ifPresent(SimHttpScheduler::subscribe);
        return this;
    }

    /** Asks a framework for so many tasks; what was answered is never to be forgotten (I3). */
    public void want(String name, int count) {
        var id = new PluginId(name);
        master().plugin(id).ifPresent(plugin -> {
            world.trace("client: wants %d of %s", count, name);
            plugin.request(
                    new Request("POST", "/" + name, Map.of(), Map.of(), Blob.utf8(Integer.toString(count))),
                    response -> {
                        world.trace("client: receives confirmation for %d of %s", count, name);
                        confirmed.put(id, count);
                        invariants.confirmed(id, count);
                    });
        });
    }

    /** What the client was last told; 0 before the first answer. */
    public int confirmed(String name) {
        return confirmed.getOrDefault(new PluginId(name), 0);
    }

    public void run(Duration duration) {
        var until = world.now().plus(duration);
        while (world.step(until)) {
            invariants.check();
        }
    }

    /** Runs until it holds; says what did not come true in that time. */
    public void runUntil(String what, Duration within, BooleanSupplier condition) {
        var until = world.now().plus(within);
        while (!condition.getAsBoolean()) {
            if (!world.step(until)) {
                throw world.broken("Timed out after %s waiting for this condition: %s.".formatted(within, what));
            }
            invariants.check();
        }
    }

    /** How many of a framework's tasks the kernels run. */
    public long running(String name) {
        return agents.stream()
                .flatMap(agent -> agent.runningTasks().stream())
                .filter(config -> config.task().name().equals(name))
                .count();
    }

    /** Steps the clocks of all hosts; back if negative. Processes that are down find the new time when they start. */
    public void stepClock(Duration step) {
        world.trace("-- the clocks are stepped by %s", step);
        world.reach("fault clock stepped");
        world.stepClock(step);
        masters.all().forEach(one -> one.clockStepped(step));
        agents.forEach(agent -> agent.clockStepped(step));
    }

    /** Ends all faults and starts what is down. */
    public void heal() {
        world.trace("-- healing");
        network.heal();
        masters.all().forEach(SimMaster::boot);
        agents.forEach(SimAgent::boot);
        grid.ifPresent(shared -> shared.losesAnswers(0));
        follower.ifPresent(SimFollower::boot);
    }

    /**
     * I9: all views agree, every framework has what it was promised, and it stays so; I2 is looked at a last time. What began before may still
     * part them: a link that broke unseen, a drain after which an agent is gone.
     */
    public void converge(Duration within) {
        var until = world.now().plus(within);
        do {
            awaitAgreement(until, within);
            run(AGREED_FOR);
        } while (disagreement().isPresent());
        master().lookAtAllocation();
    }

    private void awaitAgreement(Instant until, Duration within) {
        for (var apart = disagreement(); apart.isPresent(); apart = disagreement()) {
            if (!world.step(until)) {
                throw world.broken("I9: the cluster did not converge within %s: %s.".formatted(within, apart.get()));
            }
            invariants.check();
        }
    }

    public Optional<String> disagreement() {
        return invariants.disagreement(factories.keySet()).or(() -> http.flatMap(this::disagreement));
    }

    private Optional<String> disagreement(SimHttpScheduler scheduler) {
        long running = running(scheduler.name());
        boolean same = scheduler.tasks().size() == scheduler.wanted() && running == scheduler.wanted();
        return same && scheduler.subscribed()
                ? Optional.empty()
                : Optional.of("%s wants %d tasks and tracks %s, but %d are running"
                        .formatted(scheduler.name(), scheduler.wanted(), scheduler.tasks(), running));
    }

    /** Submits a secret's value, which the simulation does not encrypt. */
    public void setSecret(Role role, String name, String value) {
        var secret = new StoredSecret(new SecretId(role, name), "key", Blob.utf8(value), world().now());
        master().operate(ticket -> new Command.SetSecret(ticket, secret, Optional.empty()), () -> {});
    }

    /** Declares a cluster resource, or changes its total. */
    public void setClusterResource(String name, double total) {
        master().operate(
                        ticket -> new Command.SetClusterResource(ticket, name, Optional.of(Scalar.of(total))),
                        () -> {});
    }
}
