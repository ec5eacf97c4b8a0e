package io.moorage.engine.scene;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.Allocator;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.allocation.Snapshot;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.AllocatorReasons;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.explain.Question;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.offer.Allocators.Outside;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Released;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * A master that leads, on a clock of its own. What is submitted is committed at once, unless {@link #holdCommits} was called,
 * and offers are made after it; what is released reaches the fakes.
 */
public final class Scene {
    public static final ClusterId CLUSTER = new ClusterId("c");
    public static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final Allocators allocators;
    private EngineConfig config;
    private final FakeRegistry registry = new FakeRegistry();
    private final Map<Long, FakeAgent> links = new HashMap<>();
    private final Map<String, FakeFramework> frameworks = new LinkedHashMap<>();
    private final List<Turn> turns = new ArrayList<>();
    private final List<Effect> answers = new ArrayList<>();
    private final List<Effect.OperationJudged> judgedOperations = new ArrayList<>();
    private final Optional<SnapshotAllocator> elsewhere;
    private final Queue<Snapshot> asked;
    private Consumer<Released> observer = released -> {};
    private Leadership leadership;
    private CapabilityGate capabilities = CapabilityGate.SAME_VERSION;
    private static final int CYCLES_MAX = 10;

    private Runnable beforeCycle = () -> {};
    private Instant now = BEGIN;
    private ClusterId cluster = CLUSTER;
    private boolean lease = true;
    private boolean commits = true;
    private long sessions;
    private long incarnations;

    public Scene() {
        this(new DrfAllocator());
    }

    public Scene(Allocator allocator) {
        this(allocator, AllocationConfig.DEFAULT);
    }

    public Scene(Allocator allocator, AllocationConfig allocation) {
        this(allocator, EngineConfig.DEFAULT.with(allocation));
    }

    public Scene(Allocators allocators, AllocationConfig allocation) {
        this(allocators, EngineConfig.DEFAULT.with(allocation));
    }

    /** That one decides away from the loop, and answers at once. */
    public Scene(SnapshotAllocator elsewhere, AllocationConfig allocation) {
        this(elsewhere, new ArrayDeque<>(), EngineConfig.DEFAULT.with(allocation));
    }

    private Scene(SnapshotAllocator elsewhere, Queue<Snapshot> asked, EngineConfig config) {
        this(
                new Allocators(
                        new DrfAllocator(), Optional.of(new Outside("elsewhere", asked::add, Duration.ofSeconds(1)))),
                config,
                Optional.of(elsewhere),
                asked);
    }

    public Scene(Allocator allocator, EngineConfig config) {
        this(Allocators.bundled(allocator), config);
    }

    private Scene(Allocators allocators, EngineConfig config) {
        this(allocators, config, Optional.empty(), new ArrayDeque<>());
    }

    private Scene(
            Allocators allocators, EngineConfig config, Optional<SnapshotAllocator> elsewhere, Queue<Snapshot> asked) {
        this.allocators = allocators;
        this.config = config;
        this.elsewhere = elsewhere;
        this.asked = asked;
        leadership = lead(1);
        leadership.begin(now);
        settle();
    }

    private Leadership lead(long term) {
        return new Leadership(
                new Epoch(cluster, term),
                registry.image().decided(),
                config,
                allocators,
                new CborChanges(),
                registry,
                () -> lease,
                this::release,
                capabilities);
    }

    /** Fails over to a leader of another cluster, whose registry holds only these commands. */
    public Scene replaceRegistry(ClusterId id, List<byte[]> commands) {
        cluster = id;
        registry.image().clear();
        commands.forEach(command -> registry.image().apply(1, new Epoch(id, 1), command));
        return takeOver();
    }

    /** Fails over to a leader that enforces this policy. */
    public Scene enforcing(LaunchPolicy policy) {
        config = config.enforcing(policy);
        return takeOver();
    }

    /** Fails over to a leader that uses this gate. */
    public Scene gatedBy(CapabilityGate gate) {
        capabilities = gate;
        return takeOver();
    }

    /** This leader is gone with what was parked; another leads from the committed image. Links and schedulers are gone. */
    public Scene takeOver() {
        long term = leadership.epoch().term() + 1;
        leadership.end("another leads");
        registry.forgetInFlight();
        links.clear();
        asked.clear();
        frameworks.values().forEach(FakeFramework::die);
        leadership = lead(term);
        leadership.begin(now);
        settle();
        return this;
    }

    /** An agent of 4 cpus, 1024 MiB and 100 ports that has registered. */
    public FakeAgent agent(String hostname) {
        return new FakeAgent(this, hostname).register();
    }

    /** A partition-aware framework in the default role that has subscribed. */
    public FakeFramework framework(String plugin) {
        return new FakeFramework(this, plugin).subscribe();
    }

    void speaksFor(FakeFramework framework) {
        frameworks.put(framework.pluginId().value(), framework);
    }

    long link(FakeAgent agent) {
        links.put(++sessions, agent);
        return sessions;
    }

    void unlink(long session) {
        links.remove(session);
    }

    long nextIncarnation() {
        return ++incarnations;
    }

    public Scene submit(Command command) {
        leadership.submit(command, now);
        settle();
        return this;
    }

    /** Time passes, deadline by deadline. */
    public Scene advance(Duration duration) {
        var until = now.plus(duration);
        var next = leadership.nextDeadline(now);
        while (next.isPresent() && !next.get().isAfter(until)) {
            now = next.get().isAfter(now) ? next.get() : now;
            leadership.passTime(now);
            settle();
            next = leadership.nextDeadline(now);
        }
        now = until;
        leadership.passTime(now);
        settle();
        return this;
    }

    /** Nobody does what is due until the next {@link #takeOver}. */
    public Scene passWithoutALeader(Duration duration) {
        leadership.end("its process is gone");
        now = now.plus(duration);
        return this;
    }

    private void settle() {
        commitIfWanted();
        checkAllocation();
        // One cycle may be due to another, as when it leaves something to who is asked last.
        for (int cycle = 0; cycle == 0 || (cycle < CYCLES_MAX && leadership.offersDue(now)); cycle++) {
            beforeCycle.run();
            leadership.makeOffers(now);
            elsewhere.ifPresent(this::plan);
        }
        commitIfWanted();
        checkAllocation();
    }

    private void plan(SnapshotAllocator allocator) {
        for (var snapshot = asked.poll(); snapshot != null; snapshot = asked.poll()) {
            var plan = allocator.plan(snapshot.values());
            leadership.submit(new Command.PlanMade(snapshot.number(), new Command.PlanAnswer.Planned(plan)), now);
        }
    }

    private void checkAllocation() {
        var problems = leadership.allocationProblems();
        if (!problems.isEmpty()) {
            throw new AssertionError(String.join(" ", problems));
        }
    }

    private void commitIfWanted() {
        while (commits && registry.busy()) {
            commit();
        }
    }

    public void commit() {
        leadership.appended(new AppendResult.Committed(registry.commit(leadership.epoch())));
    }

    /** From now on a command stays in flight until {@link #commit}. */
    public Scene holdCommits() {
        commits = false;
        return this;
    }

    public void lease(boolean held) {
        lease = held;
    }

    /** Called with each turn at its release. */
    public void observe(Consumer<Released> observer) {
        this.observer = observer;
    }

    /** Called whenever something happened, before the offers that come of it. */
    public void beforeCycle(Runnable action) {
        beforeCycle = action;
    }

    /** The answer as the newest state stands, without a cycle before it; absent if it names what is not there. */
    public Optional<Explanation> explain(Question question) {
        return ask(question)
                .map(answer -> elsewhere.isPresent() && answer.left().isPresent()
                        ? AllocatorReasons.add(
                                answer.explanation(), answer.left().get(), elsewhere.get())
                        : answer.explanation());
    }

    /** The same before an allocator elsewhere has given its reasons. */
    public Optional<Effect.Explain> ask(Question question) {
        leadership.submit(new Command.Explain(new Ticket(0), question), now);
        return answers.removeLast() instanceof Effect.Explain answer ? Optional.of(answer) : Optional.empty();
    }

    private void release(Released released) {
        turns.add(released.turn());
        released.turn().effects().forEach(this::perform);
        observer.accept(released);
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.SendToAgent send -> {
                var agent = links.get(send.session());
                if (agent != null) {
                    agent.hear(send.message());
                }
            }
            case Effect.CloseAgentLink close -> links.remove(close.session());
            case Effect.SendToFramework send ->
                frameworks.values().stream()
                        .filter(framework -> framework.speaksAs(send.incarnation()))
                        .forEach(framework -> framework.hear(send.event()));
            case Effect.SendOffers send ->
                frameworks.values().stream()
                        .filter(framework -> framework.speaksAs(send.incarnation()))
                        .forEach(framework -> framework.hear(send.offers().render()));
            case Effect.BindAgentLink bind -> answers.add(bind);
            case Effect.SetTimer timer -> answers.add(timer);
            case Effect.CancelTimer timer -> answers.add(timer);
            case Effect.PluginIo io -> answers.add(io);
            case Effect.SendResponse response -> answers.add(response);
            case Effect.Confirm confirm -> answers.add(confirm);
            case Effect.Refuse refuse -> answers.add(refuse);
            case Effect.Explain explain -> answers.add(explain);
            case Effect.Note note -> answers.add(note);
            case Effect.PlanJudged judged -> answers.add(judged);
            case Effect.OperationJudged judged -> judgedOperations.add(judged);
        }
    }

    public Leadership leadership() {
        return leadership;
    }

    public AllocationConfig allocation() {
        return config.allocation();
    }

    public FakeRegistry registry() {
        return registry;
    }

    public Epoch epoch() {
        return leadership.epoch();
    }

    public Instant now() {
        return now;
    }

    /** What readers see. */
    public ClusterState state() {
        return leadership.released();
    }

    /** Every turn that was released, of every leadership. */
    public List<Turn> turns() {
        return turns;
    }

    /** Effects that are for neither an agent nor a scheduler. */
    public List<Effect> answers() {
        return answers;
    }

    /** What became of operations, for who counts them. */
    public List<Effect.OperationJudged> judgedOperations() {
        return judgedOperations;
    }

    /** The agent as the released state has it; to be there. */
    public LiveAgent live(AgentId id) {
        return state().agent(id).orElseThrow();
    }

    public boolean linked(long session) {
        return links.containsKey(session);
    }
}
