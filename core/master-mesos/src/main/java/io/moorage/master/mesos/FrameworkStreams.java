package io.moorage.master.mesos;

import io.moorage.api.AgentId;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.loop.MasterLoop;
import io.moorage.wire.Encoding;
import io.moorage.wire.KnownAgent;
import io.moorage.wire.scheduler.MasterFacts;
import io.moorage.wire.scheduler.Subscriptions;
import io.moorage.wire.scheduler.Subscriptions.Said;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** The open streams of frameworks that no plugin has, by incarnation. */
public final class FrameworkStreams {
    /** The bound is as many as may wait for a plugin: the answer to a reconciliation is one for each task. */
    private static final RecordStream.Reader READER =
            new RecordStream.Reader("A framework", 250_000, Subscriptions.heartbeat());

    private final MasterLoop loop;
    private final Map<Incarnation, RecordStream> streams = new ConcurrentHashMap<>();
    private final Subscriptions subscriptions = new Subscriptions();
    private final AtomicLong numbers = new AtomicLong();
    private volatile Function<Epoch, MasterFacts> facts =
            epoch -> new MasterFacts(epoch.clusterId().value(), "localhost", InetAddress.getLoopbackAddress(), 0);

    public FrameworkStreams(MasterLoop loop) {
        this.loop = loop;
    }

    /** Where this master is reached, before the first framework comes. */
    public void listening(String hostname, InetAddress address, int port) {
        facts = epoch -> new MasterFacts(epoch.clusterId().value(), hostname, address, port);
    }

    Subscriptions subscriptions() {
        return subscriptions;
    }

    Incarnation next(Epoch epoch) {
        return new Incarnation(epoch, numbers.incrementAndGet());
    }

    /** On the event loop of the request. */
    RecordStream open(Vertx vertx, HttpServerRequest request, Incarnation incarnation, Encoding encoding) {
        return RecordStream.open(vertx, request, encoding, READER, () -> ended(incarnation));
    }

    static void say(RecordStream stream, Supplier<Said> said) {
        stream.say(encoding -> {
            var now = said.get();
            var records = now.messages().stream()
                    .map(message -> RecordStream.frame(encoding, message))
                    .toList();
            return new RecordStream.Spoken(records, now.last());
        });
    }

    void opened(Incarnation incarnation, RecordStream stream) {
        streams.put(incarnation, stream);
    }

    /** The stream is closed, by either side. */
    void ended(Incarnation incarnation) {
        if (streams.remove(incarnation) != null) {
            subscriptions.ended(incarnation);
            loop.insist(incarnation.epoch(), new Command.FrameworkStopped(incarnation));
        }
    }

    Optional<RecordStream> stream(Incarnation incarnation) {
        return Optional.ofNullable(streams.get(incarnation));
    }

    /** On the loop. Of a framework that a plugin has nothing is heard here. */
    public void tell(FrameworkId frameworkId, Incarnation incarnation, Supplier<? extends SchedulerEvent> event) {
        var state = loop.published().state();
        if (ofPlugin(state, frameworkId)) {
            return;
        }
        var stream = streams.get(incarnation);
        if (stream != null) {
            var master = facts.apply(incarnation.epoch());
            say(
                    stream,
                    () -> subscriptions.tell(frameworkId, incarnation, event.get(), master, id -> known(state, id)));
        }
    }

    private static boolean ofPlugin(ClusterState state, FrameworkId id) {
        return state.decided()
                .framework(id)
                .filter(framework -> framework.plugin().isPresent())
                .isPresent();
    }

    /** What a status or an offer says of its agent. */
    public static KnownAgent known(ClusterState state, AgentId id) {
        return new KnownAgent(
                state.agent(id).map(agent -> agent.info().port()).orElse(0),
                state.decided()
                        .agent(id)
                        .filter(agent -> agent.standing() == AdmittedAgent.Standing.UNREACHABLE)
                        .map(AdmittedAgent::since),
                state.agent(id).map(agent -> agent.info()));
    }

    /** On the loop: this master does not lead any more. */
    public void ended() {
        streams.values().forEach(RecordStream::close);
    }
}
