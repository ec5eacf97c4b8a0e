package io.moorage.testkit.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Blob;
import io.moorage.api.ExitStatus;
import io.moorage.api.Experimental;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.Value;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.link.Capabilities;
import io.moorage.simulation.SimCluster;
import io.moorage.simulation.SimHost;
import io.moorage.simulation.SimNamedVolumes;
import io.moorage.simulation.SimNetwork;
import io.moorage.simulation.Weather;
import io.moorage.testkit.io.FakeIo;
import io.moorage.testkit.io.TestRequests;
import io.moorage.workload.TurnScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A deterministic cluster that hosts a scheduler in simulated time. It runs the production master and agent engines
 * with a simulated clock, network, disks and tasks, whose health checks pass. The same seed always produces the same run.
 *
 * <p>Nothing happens until the test advances time. Cluster invariants and the rules that every scheduler must follow
 * ({@link SchedulerWatch}) are checked on each event. Not thread-safe.
 */
@Stable
public final class SimulatedCluster {
    private static final PluginId PLUGIN = new PluginId("plugin");
    private static final Duration STEP = Duration.ofSeconds(1);
    /** Nothing has changed for that long: then nothing more is likely to. */
    private static final Duration QUIET = Duration.ofSeconds(15);

    private static final Duration SETTLE_MAX = Duration.ofMinutes(10);
    private static final Duration AGENT_KNOWN_MAX = Duration.ofMinutes(10);
    /** After bad weather: for agents that were given up, and for pauses that a scheduler makes after failures. */
    private static final Duration AFTERMATH = Duration.ofMinutes(10);

    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    private static final Duration BETWEEN_FAULTS_MIN = Duration.ofMillis(100);
    private static final Duration BETWEEN_FAULTS_MAX = Duration.ofSeconds(40);
    private static final int STORY_LINES = 60;

    private final SimCluster cluster;
    private final TestRequests requests;
    private final WatchedFactory scheduler;
    private final Map<PluginId, WatchedFactory> plugins = new LinkedHashMap<>();
    private final ChildRouter router;
    private final Set<String> sentMoves = new HashSet<>();
    private final List<SimulatedAgent> agents = new ArrayList<>();
    private Optional<SimHost.Ending> ending = Optional.empty();

    private SimulatedCluster(SchedulerFactory factory, List<SchedulerFactory> others, long seed) {
        requests = new TestRequests(factory);
        cluster = new SimCluster(seed, 0);
        router = new ChildRouter(cluster, plugins, this::tasks);
        scheduler = host(PLUGIN, factory, "");
        for (var other : others) {
            var name = other.describe().framework().name();
            host(new PluginId(name), other, name + " ");
        }
        cluster.boot();
    }

    private WatchedFactory host(PluginId id, SchedulerFactory factory, String prefix) {
        var trace = new WatchedFactory.Broken() {
            @Override
            public void tell(String line) {
                cluster.world().trace("%s%s", prefix, line);
            }

            @Override
            public AssertionError rule(String sentence) {
                return broken(sentence);
            }
        };
        var watched = new WatchedFactory(factory, trace, router::perform);
        plugins.put(id, watched);
        cluster.host(id, watched);
        return watched;
    }

    /** Creates a cluster with no agents and a master that hosts the given scheduler. */
    public static SimulatedCluster hosting(SchedulerFactory factory, long seed) {
        return hosting(factory, List.of(), seed);
    }

    /**
     * Creates a cluster whose master also hosts the plugins that run an operator's children. Requests reach their kinds too.
     *
     * @since 0.6
     */
    public static SimulatedCluster hosting(SchedulerFactory factory, List<SchedulerFactory> others, long seed) {
        return new SimulatedCluster(factory, others, seed);
    }

    public long seed() {
        return cluster.world().seed();
    }

    // ---- agents and tasks ------------------------------------------------------------------------------------------

    /** Adds a host with 4 CPUs and 4 GiB of memory. Its agent registers within a few simulated seconds. */
    public SimulatedAgent addAgent(String name) {
        return addAgent(name, 4, 4096);
    }

    public SimulatedAgent addAgent(String name, double cpus, double memMib) {
        var resources = Resources.of(cpus, memMib, 10_240).with(Resources.PORTS, Value.Ranges.of(31_000, 31_999));
        return addAgent(name, resources, Map.of());
    }

    public SimulatedAgent addAgent(String name, Resources resources, Map<String, String> attributes) {
        if (agents.stream().anyMatch(agent -> agent.name().equals(name))) {
            throw new IllegalArgumentException("Agent '%s' already exists.".formatted(name));
        }
        var texts = new TreeMap<String, Value>();
        attributes.forEach((key, value) -> texts.put(key, new Value.Text(value)));
        var ip = "10.0.0." + (agents.size() + 1);
        var info = new AgentInfo(name, ip, 5051, resources, texts, "simulated", Optional.empty(), Capabilities.AGENT);
        var agent = new SimulatedAgent(this, cluster.addAgent(info, task -> ending));
        agent.agent().passHealthChecks();
        SimNamedVolumes.attach(cluster.world(), agent.agent(), sentMoves);
        agents.add(agent);
        agent.start();
        return agent;
    }

    /** Returns all agents in the order in which they were added, including those that are down. */
    public List<SimulatedAgent> agents() {
        return List.copyOf(agents);
    }

    /** Returns the tasks running on all hosts. */
    public List<RunningTask> tasks() {
        return agents.stream().flatMap(agent -> agent.tasks().stream()).toList();
    }

    /** Makes every task started from now on exit with the given code after running for the given time. */
    public void tasksExitWith(int code, Duration after) {
        ending = Optional.of(new SimHost.Ending(new ExitStatus.Exited(code), after));
    }

    /** Restores the default, in which newly started tasks run until they are killed. */
    public void tasksRunForEver() {
        ending = Optional.empty();
    }

    /**
     * Plays the commands that an operator runs in tasks from now on. By default, each succeeds without output.
     *
     * @since 0.6
     */
    public void onCommand(BiFunction<RunningTask, List<String>, CommandResult> function) {
        router.runCommandsWith(function);
    }

    /**
     * Plays the native API for {@link io.moorage.api.scheduler.IoCall.CallApi} from now on, except the paths of hosted kinds. Without a
     * response, the status is 404.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public void onApiCall(Function<Request, Optional<Response>> function) {
        router.serveApiWith(function);
    }

    /** Lets operators take over workloads from now on, as {@code --trust} does. */
    @Experimental(since = "0.6")
    public void trustOperators() {
        router.trust();
    }

    /**
     * Starts to drain an agent, as {@code moor drain} does. Tasks that are still there at the deadline are killed.
     *
     * @since 0.6
     */
    public void drain(SimulatedAgent agent, Duration deadline) {
        cluster.drain(agent.id(), deadline);
    }

    /**
     * Sets a secret, as {@code moor secret set} does. The simulation generates none.
     *
     * @since 0.6
     */
    public void setSecret(Role role, String name, String value) {
        cluster.setSecret(role, name, value);
    }

    /**
     * Declares a resource that belongs to no agent, as {@code moor resource set} does. The simulation fails if the tasks
     * on all hosts ever hold more than its highest total.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public void setClusterResource(String name, double total) {
        cluster.setClusterResource(name, total);
    }

    /** Makes the task exit now with the given code. */
    public void exit(RunningTask task, int code) {
        end(task, new ExitStatus.Exited(code));
    }

    /** Terminates the task now with the given signal, such as 9 for SIGKILL. */
    public void kill(RunningTask task, int signal) {
        end(task, new ExitStatus.Signalled(signal));
    }

    private static void end(RunningTask task, ExitStatus exit) {
        task.agent().agent().host().end(task.container(), exit);
    }

    // ---- time ------------------------------------------------------------------------------------------------------

    public Instant now() {
        return cluster.world().now();
    }

    public void advance(Duration duration) {
        cluster.run(duration);
        checkOwed();
    }

    /**
     * Advances time until all reachable agents are connected and, for 15 s, no task has started or terminated and the
     * stored state has not changed. Use {@link #advance} for longer waits, such as a long backoff.
     */
    public void settle() {
        var end = now().plus(SETTLE_MAX);
        var since = now();
        for (var before = picture(); !ready() || since.plus(QUIET).isAfter(now()); ) {
            if (now().isAfter(end)) {
                throw broken(
                        "The cluster did not settle within %s: tasks or the scheduler's stored state keep changing."
                                .formatted(SETTLE_MAX));
            }
            advance(STEP);
            var after = picture();
            if (!after.equals(before)) {
                since = now();
                before = after;
            }
        }
    }

    private record Picture(List<String> tasks, List<SortedMap<String, Blob>> states) {}

    private Picture picture() {
        return new Picture(
                tasks().stream().map(RunningTask::id).toList(),
                plugins.keySet().stream().map(this::state).toList());
    }

    /** Somebody leads if the master is up, and every agent that is up and reached is connected. */
    private boolean ready() {
        return !cluster.master().up()
                || (cluster.master().released().isPresent()
                        && agents.stream()
                                .filter(agent -> agent.up() && network().isReachable(agent.name()))
                                .allMatch(this::isConnected));
    }

    void advanceUntil(String what, BooleanSupplier condition) {
        cluster.runUntil(what, AGENT_KNOWN_MAX, condition);
        checkOwed();
    }

    private void checkOwed() {
        scheduler.current().ifPresent(watch -> watch.owed(now()));
    }

    // ---- faults ----------------------------------------------------------------------------------------------------

    /** Kills the master process as {@code kill -9} would. */
    public void killMaster() {
        cluster.master().kill();
    }

    /** Starts the master, which recovers from its registry and becomes leader. */
    public void startMaster() {
        cluster.master().boot();
    }

    /** Kills the master and immediately starts a new one on the same registry. */
    public void restartMaster() {
        killMaster();
        startMaster();
    }

    /** Powers off the master's host, losing unsynced writes, and restarts it immediately. */
    public void powerCycleMaster() {
        cluster.master().losePower();
        startMaster();
    }

    /** Makes the master lose leadership and win the next election. */
    public void changeLeader() {
        cluster.master().depose();
    }

    /** Stops the scheduler as if it had hung, and recreates it from committed state. */
    public void restartScheduler() {
        cluster.master().restartPlugin(PLUGIN, STEP);
    }

    /**
     * Injects a random fault every few seconds for the given duration. Faults include those available as individual
     * methods, duplicated and lost frames, stalled disks and framework teardowns.
     *
     * <p>Afterwards, clears all faults, starts every stopped process (including those that the test stopped), lets the
     * cluster settle and verifies that no task is orphaned.
     */
    public void weather(Duration duration) {
        var weather = new Weather(cluster);
        weather.blow(BETWEEN_FAULTS_MIN, BETWEEN_FAULTS_MAX);
        advance(duration);
        weather.calm();
        advance(AFTERMATH);
        settle();
        ClusterAssert.assertThat(this).hasNoOrphans();
    }

    SimNetwork network() {
        return cluster.network();
    }

    // ---- what clients see ------------------------------------------------------------------------------------------

    /** Sends later requests as this caller, such as {@code Requester.of(roles, LaunchPolicy.NONE)}. */
    public void actAs(Requester caller) {
        requests.actAs(caller);
    }

    public SimulatedResponse get(String pathAndQuery) {
        return request("GET", pathAndQuery, "");
    }

    public SimulatedResponse delete(String pathAndQuery) {
        return request("DELETE", pathAndQuery, "");
    }

    public SimulatedResponse post(String pathAndQuery, String body) {
        return request("POST", pathAndQuery, body);
    }

    public SimulatedResponse put(String pathAndQuery, String body) {
        return request("PUT", pathAndQuery, body);
    }

    /**
     * Sends an HTTP request to the scheduler and advances time until the response is sent. As in production, the master
     * itself responds with 404 for an unclaimed path, 503 if the scheduler is not running and 504 on a timeout.
     */
    public SimulatedResponse request(String method, String pathAndQuery, String body) {
        var request = requests.build(method, pathAndQuery, Map.of("content-type", "application/json"), body);
        var server = request.path().startsWith(TurnScheduler.VOLUMES_PATH)
                ? Optional.of(PLUGIN)
                : router.server(request.path());
        if (server.isEmpty()) {
            return new SimulatedResponse(404, "No plugin serves '%s'.".formatted(request.path()));
        }
        var answer = new AtomicReference<SimulatedResponse>();
        if (!cluster.request(server.get(), request, response -> answer.set(SimulatedResponse.of(response)))) {
            return new SimulatedResponse(503, "The scheduler is not running.");
        }
        for (var end = now().plus(ANSWER_MAX); answer.get() == null && now().isBefore(end); ) {
            advance(Duration.ofMillis(10));
        }
        return Optional.ofNullable(answer.get())
                .orElse(new SimulatedResponse(504, "No response within %s.".formatted(ANSWER_MAX)));
    }

    /** Returns the scheduler's streams, outbound requests and metrics. Results arrive when time advances. */
    @Experimental
    public FakeIo io() {
        return scheduler.io();
    }

    /** Returns the scheduler's committed key-value state. */
    public SortedMap<String, Blob> state() {
        return state(PLUGIN);
    }

    private SortedMap<String, Blob> state(PluginId id) {
        return new TreeMap<>(cluster.master().image().decided().plugin(id).entries());
    }

    boolean isNamed(String taskId) {
        return plugins.keySet().stream().anyMatch(id -> SchedulerWatch.names(state(id), taskId));
    }

    /** Returns the number of tasks with the given name that the scheduler has launched so far. */
    public long launched(String name) {
        return scheduler.launched().values().stream().filter(name::equals).count();
    }

    /** Of all tasks that were launched, those that no host runs. */
    List<String> endedTasks() {
        var running = tasks().stream().map(RunningTask::id).toList();
        return scheduler.launched().keySet().stream()
                .filter(id -> !running.contains(id))
                .toList();
    }

    boolean isConnected(SimulatedAgent agent) {
        return cluster.master().released().stream()
                .flatMap(state -> state.agents().stream())
                .anyMatch(live -> live.info().hostname().equals(agent.name()) && live.connected());
    }

    AgentId idOf(SimulatedAgent agent) {
        return cluster.master().image().decided().agents().values().stream()
                .filter(admitted -> admitted.hostname().equals(agent.name()))
                .findFirst()
                .orElseThrow(() -> broken(
                        "Agent '%s' has not registered yet. Call advance() or settle() first.".formatted(agent.name())))
                .id();
    }

    Resources reservedOn(AgentId id) {
        return cluster.master().image().decided().agent(id).orElseThrow().converted();
    }

    boolean isUnreachable(SimulatedAgent agent) {
        return cluster.master().released().stream()
                .flatMap(state -> state.decided().agents().values().stream())
                .anyMatch(admitted ->
                        admitted.hostname().equals(agent.name()) && admitted.standing() == Standing.UNREACHABLE);
    }

    // ---- failures --------------------------------------------------------------------------------------------------

    AssertionError broken(String sentence) {
        return cluster.world().broken(sentence);
    }

    /** What a failed test says: what is wrong, how to see it again, and what happened last. */
    String story(Throwable thrown, String again) {
        var lines = cluster.world().traceLines();
        var last = lines.subList(Math.max(0, lines.size() - STORY_LINES), lines.size());
        var what = String.valueOf(thrown.getMessage()).split("\nSeed ", 2)[0].strip();
        return "%s%nSeed %d at %s. To reproduce: %s%nThe last events (times in seconds):%n%s"
                .formatted(what, seed(), now(), again, String.join(System.lineSeparator(), last));
    }
}
