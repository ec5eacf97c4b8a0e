package io.moorage.replay.cluster;

import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The production master engine, connected to real schedulers and simulated agents. Commits are
 * instant and no message is lost. Unlike the fault simulation, it has no pings, encoding or invariant checks.
 */
public final class ReplayCluster {
    private static final Epoch EPOCH = new Epoch(new ClusterId("00000000-1111-2222-3333-444444444444"), 1);

    private final ReplayClock clock = new ReplayClock();
    private final Leadership leadership;
    private final SpareAgents spare;
    private final Duration sampleInterval;
    private final Map<Incarnation, ReplayScheduler> schedulers = new HashMap<>();
    private final Map<RequestId, Consumer<Response>> requests = new HashMap<>();
    private final List<ReplayAgent> agents = new ArrayList<>();
    private Duration passTime = Duration.ZERO;
    private long nextRequest;
    private long commits;
    private long wakeMillis;
    private boolean appending;

    /** @param allocator replaces the default allocator, as {@code --allocator} does */
    public ReplayCluster(Optional<SnapshotAllocator> allocator) {
        this(allocator, ReplayAgent.SAMPLE_INTERVAL);
    }

    /** @param sampleInterval how often agents read the CPU use of their tasks */
    public ReplayCluster(Optional<SnapshotAllocator> allocator, Duration sampleInterval) {
        this(allocator, sampleInterval, EngineConfig.DEFAULT);
    }

    public ReplayCluster(Optional<SnapshotAllocator> allocator, Duration sampleInterval, EngineConfig config) {
        this.sampleInterval = sampleInterval;
        spare = new SpareAgents();
        var outside = allocator.map(plugin -> new Allocators.Outside(
                "replay",
                snapshot -> {
                    var values = snapshot.values();
                    send(new Command.PlanMade(values.number(), new Command.PlanAnswer.Planned(plugin.plan(values))));
                },
                Duration.ofSeconds(1)));
        leadership = new Leadership(
                EPOCH,
                Decided.EMPTY,
                config,
                new Allocators(spare, outside),
                new DiscardingCodec(),
                command -> appending = true,
                () -> true,
                released -> released.turn().effects().forEach(this::perform));
        leadership.begin(clock.now());
        commit();
    }

    public ReplayClock clock() {
        return clock;
    }

    Duration sampleInterval() {
        return sampleInterval;
    }

    /** Lets each pass of the planner count as this long. The master then rests for up to 2 s, as a busy one does, and filters last longer. */
    public void slowPlanning(Duration eachPass) {
        passTime = eachPass;
    }

    Duration passTime() {
        return passTime;
    }

    SpareAgents spare() {
        return spare;
    }

    /** Sends an operator's command. If the master rejects it, the replay fails. */
    public void operate(Function<Ticket, Command> command) {
        send(command.apply(new Ticket(++nextRequest)));
    }

    /** Starts a scheduler with an empty state. */
    public ReplayScheduler install(SchedulerFactory factory) {
        var incarnation = new Incarnation(EPOCH, schedulers.size() + 1);
        var scheduler = new ReplayScheduler(this, factory, incarnation);
        schedulers.put(incarnation, scheduler);
        return scheduler;
    }

    /** Registers an agent, which looks up what each launched task does in {@code programs}. */
    public ReplayAgent addAgent(Resources resources, Function<TaskInfo, TaskProgram> programs) {
        return addAgent(resources, Map.of(), programs);
    }

    /** The attribute {@code hostname} names the host. */
    public ReplayAgent addAgent(
            Resources resources, Map<String, String> attributes, Function<TaskInfo, TaskProgram> programs) {
        var agent = new ReplayAgent(this, agents.size(), resources, attributes, programs);
        agents.add(agent);
        return agent;
    }

    /**
     * Passes time until the condition holds. Except for the planner's, the master's deadlines wait for the next event, at most one
     * sample interval. Otherwise most of a replay would repeat unchanged offers each time a filter expires.
     */
    public void runUntil(BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            clock.advance();
            leadership.passTime(clock.now());
            commit();
            if (leadership.makeOffers(clock.now())) {
                commit();
                // A cycle that only rescinds or filters can make another one due.
                clock.send(() -> {});
            }
            if (!passTime.isZero()) {
                leadership.took(clock.now(), passTime);
            }
            leadership.nextSharing().map(ReplayClock::millisOf).ifPresent(this::wakeAt);
        }
    }

    private void wakeAt(long millis) {
        long at = Math.max(millis, clock.millis() + 1);
        if (at < wakeMillis || wakeMillis <= clock.millis()) {
            wakeMillis = at;
            clock.at(at, () -> {});
        }
    }

    void send(Command command) {
        clock.send(() -> {
            leadership.submit(command, clock.now());
            commit();
        });
    }

    RequestId awaitResponse(Consumer<Response> onResponse) {
        var id = new RequestId(++nextRequest);
        requests.put(id, onResponse);
        return id;
    }

    private void commit() {
        while (appending) {
            appending = false;
            leadership.appended(new AppendResult.Committed(++commits));
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.SendToAgent send ->
                clock.send(() -> agents.get((int) send.session() - 1).receive(send.message()));
            case Effect.SendToFramework send -> scheduler(send.incarnation()).deliver(send.event());
            case Effect.SendOffers send ->
                scheduler(send.incarnation()).deliver(send.offers().render());
            case Effect.SetTimer timer -> scheduler(timer.incarnation()).setTimer(timer.name(), timer.at());
            case Effect.CancelTimer timer -> scheduler(timer.incarnation()).cancelTimer(timer.name());
            case Effect.PluginIo io -> scheduler(io.incarnation()).perform(io.call());
            case Effect.SendResponse send -> {
                var waiting = Objects.requireNonNull(requests.remove(send.requestId()));
                clock.send(() -> waiting.accept(send.response()));
            }
            case Effect.Refuse refusal -> throw new ReplayException(refusal.sentence());
            default -> {}
        }
    }

    private ReplayScheduler scheduler(Incarnation incarnation) {
        return Objects.requireNonNull(schedulers.get(incarnation));
    }
}
