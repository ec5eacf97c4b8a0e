package io.moorage.simulation;

import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Command;
import io.moorage.wire.KnownAgent;
import io.moorage.wire.Message;
import io.moorage.wire.scheduler.CallRules;
import io.moorage.wire.scheduler.MasterFacts;
import io.moorage.wire.scheduler.Subscriptions;
import io.moorage.wire.scheduler.Verdict;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One leader's streams of frameworks: the production rules of who is heard, between simulated connections. */
final class SimStreams {
    private static final MasterFacts FACTS = new MasterFacts("sim", "master", InetAddress.getLoopbackAddress(), 5050);

    private static final KnownAgent AGENT = new KnownAgent(5051, Optional.empty());

    private final SimWorld world;
    private final Epoch epoch;
    private final Predicate<FrameworkId> alive;
    private final Consumer<Command> submit;
    private final Set<Bug> bugs;
    private final Subscriptions subscriptions = new Subscriptions();
    private final Map<Incarnation, SimHttpScheduler> streams = new LinkedHashMap<>();
    private final Map<Incarnation, Instant> arrivals = new LinkedHashMap<>();
    /** Beside those of plugins, which count from 1. */
    private long numbers = 1L << 40;

    SimStreams(SimWorld world, Epoch epoch, Predicate<FrameworkId> alive, Consumer<Command> submit, Set<Bug> bugs) {
        this.world = world;
        this.epoch = epoch;
        this.alive = alive;
        this.submit = submit;
        this.bugs = bugs;
    }

    /** The stream of a subscription that was not refused. */
    Optional<Incarnation> subscribe(SimHttpScheduler scheduler, Message call, String streamId) {
        requireLegal(call);
        var incarnation = new Incarnation(epoch, ++numbers);
        var verdict = subscriptions.subscribe(call, Optional.empty(), incarnation, streamId);
        if (!(verdict instanceof Verdict.Subscribe subscribe)) {
            throw world.broken("A subscription received the unexpected response %s.".formatted(verdict));
        }
        streams.put(incarnation, scheduler);
        submit.accept(new Command.SubscribeFramework(
                incarnation, subscribe.frameworkId(), subscribe.info(), subscribe.suppressed()));
        return Optional.of(incarnation);
    }

    void call(Message call, String streamId) {
        requireLegal(call);
        switch (subscriptions.judge(call, Optional.of(heardAs(streamId)), alive, world.now())) {
            case Verdict.Submit ask ->
                submit.accept(new Command.FrameworkBatch(
                        ask.frameworkId(), ask.incarnation(), ask.batch(), ask.faults(), Optional.empty()));
            case Verdict.Refused refused -> world.reach("wire refusal " + refused.status());
            case Verdict.End end -> throw world.broken("Unexpected teardown from the simulated scheduler.");
            case Verdict.Rejected rejected ->
                throw world.broken("A call other than SUBSCRIBE was rejected as a subscription.");
            case Verdict.Subscribe other -> throw world.broken("A call other than SUBSCRIBE opened a stream.");
        }
    }

    private String heardAs(String streamId) {
        return bugs.contains(Bug.HEARS_OLD_STREAMS)
                ? streams.values().stream()
                        .map(SimHttpScheduler::streamId)
                        .findFirst()
                        .orElse(streamId)
                : streamId;
    }

    private void requireLegal(Message call) {
        CallRules.problem(call).ifPresent(problem -> {
            throw world.broken(problem);
        });
    }

    void ended(Incarnation incarnation) {
        if (!bugs.contains(Bug.KEEPS_CLOSED_STREAMS) && streams.remove(incarnation) != null) {
            subscriptions.ended(incarnation);
            submit.accept(new Command.FrameworkStopped(incarnation));
        }
    }

    void tell(FrameworkId frameworkId, Incarnation incarnation, SchedulerEvent event) {
        var scheduler = streams.get(incarnation);
        if (scheduler == null) {
            return;
        }
        var said = subscriptions.tell(frameworkId, incarnation, event, FACTS, id -> AGENT);
        said.messages().forEach(message -> later(incarnation, () -> scheduler.hear(incarnation, message)));
        if (said.last()) {
            ended(incarnation);
            later(incarnation, () -> scheduler.closed(incarnation));
        }
    }

    /** What goes down one stream keeps its order. */
    private void later(Incarnation incarnation, Runnable arrival) {
        var at = world.now().plus(world.skewed(Duration.ofNanos(20_000), Duration.ofMillis(50)));
        var before = arrivals.getOrDefault(incarnation, Instant.MIN);
        var next = at.isBefore(before) ? before : at;
        arrivals.put(incarnation, next);
        world.at(next, arrival);
    }

    /** This master leads no more: every connection breaks. */
    void close() {
        var open = List.copyOf(streams.entrySet());
        streams.clear();
        open.forEach(stream -> later(stream.getKey(), () -> stream.getValue().closed(stream.getKey())));
    }
}
