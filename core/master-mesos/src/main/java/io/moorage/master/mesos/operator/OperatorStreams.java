package io.moorage.master.mesos.operator;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.engine.state.Sight;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.OperatorEvent;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.mesos.RecordStream;
import io.moorage.master.mesos.RecordStream.Spoken;
import io.moorage.master.server.SharedRendering;
import io.moorage.master.server.SharedSlots;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open event streams of operators. Each begins with the whole state and goes on with what has happened since, without a gap. States and
 * events are made readable once, for all who hear them.
 */
public final class OperatorStreams {
    /** As many as Mesos' {@code --max_operator_event_stream_subscribers}. */
    public static final int STREAMS_MAX = 1_000;

    static final double HEARTBEAT_SECONDS = 15;
    private static final Message HEARTBEAT =
            newMessage("master.Event").set("type", "HEARTBEAT").build();

    private static final RecordStream.Reader READER = new RecordStream.Reader("An operator", 100_000, HEARTBEAT);

    private static final Logger LOG = LoggerFactory.getLogger(OperatorStreams.class);

    private final MasterLoop loop;
    private final UnreadStates<Subscriber> unread = new UnreadStates<>(
            Long.getLong("moorage.streams.unreadMaxBytes", Runtime.getRuntime().maxMemory() / 8),
            Subscriber::disconnect);
    private final SharedSlots slots = new SharedSlots(new SharedLimit(STREAMS_MAX, "operator streams"));
    private final Set<Subscriber> subscribers = new HashSet<>();

    /** One stream; what it says comes in order, so the turn that its state shows is known before the first event is made. */
    private final class Subscriber {
        private final RecordStream stream;
        private final Sight sight;
        private final Runnable release;
        private volatile long shown;

        private Subscriber(Vertx vertx, HttpServerRequest request, Encoding encoding, Sight sight, Runnable release) {
            this.sight = sight;
            this.release = release;
            stream = RecordStream.open(vertx, request, encoding, READER, () -> ended(this));
        }

        private Spoken state(SharedRendering rendering) {
            var now = loop.published();
            if (!now.leads()) {
                stream.close();
                return Spoken.NOTHING;
            }
            if (!makeRoom()) {
                return Spoken.NOT_READY;
            }
            var state = rendering.of(now, sight);
            shown = state.published().sequence();
            return reserve(this, state.body().length()) ? Spoken.of(state.body()) : Spoken.NOT_READY;
        }

        /** The stream asks for this only when the connection has taken a large state. */
        private Spoken afterState(Encoding encoding) {
            stateRead(this);
            return Spoken.of(RecordStream.frame(encoding, HEARTBEAT));
        }

        private void disconnect() {
            LOG.info(
                    "Disconnecting an operator stream that has not read its first event, to make room for a new stream.");
            stream.abort();
        }

        private void tell(long turn, SharedEvent event) {
            stream.say(encoding -> turn > shown ? event.in(encoding, sight) : Spoken.NOTHING);
        }
    }

    public OperatorStreams(MasterLoop loop) {
        this.loop = loop;
    }

    /**
     * On the event loop of the request.
     *
     * @param sight what of it all its reader may see
     * @param state makes the first event, with the whole state
     * @return whether there was room for it
     */
    synchronized boolean open(
            Vertx vertx,
            HttpServerRequest request,
            Encoding encoding,
            Caller caller,
            Sight sight,
            SharedRendering state) {
        var release = slots.acquire(caller);
        if (release.isEmpty()) {
            return false;
        }
        var subscriber = new Subscriber(vertx, request, encoding, sight, release.get());
        // A turn that is told before this is done is part of the state that is made after it began.
        subscriber.stream.say(any -> subscriber.state(state));
        subscriber.stream.say(subscriber::afterState);
        subscribers.add(subscriber);
        return true;
    }

    private synchronized boolean makeRoom() {
        return unread.makeRoom(System.nanoTime());
    }

    private synchronized boolean reserve(Subscriber subscriber, long bytes) {
        return subscribers.contains(subscriber) && unread.add(subscriber, bytes, System.nanoTime());
    }

    private synchronized void stateRead(Subscriber subscriber) {
        unread.remove(subscriber);
    }

    private synchronized void ended(Subscriber subscriber) {
        if (subscribers.remove(subscriber)) {
            subscriber.release.run();
        }
        unread.remove(subscriber);
    }

    /** On the loop, once the turn is published. */
    public synchronized void tell(ClusterHistory clusterHistory, OperatorEvent operatorEvent) {
        if (!subscribers.isEmpty()) {
            var now = loop.published();
            var event = new SharedEvent(operatorEvent, now.state(), clusterHistory);
            subscribers.forEach(subscriber -> subscriber.tell(now.sequence(), event));
        }
    }

    /** On the loop: this master does not lead any more. */
    public synchronized void ended() {
        List.copyOf(subscribers).forEach(subscriber -> subscriber.stream.close());
    }

    /** How many are open. */
    public synchronized int size() {
        return subscribers.size();
    }
}
