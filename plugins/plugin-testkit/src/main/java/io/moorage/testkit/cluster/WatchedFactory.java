package io.moorage.testkit.cluster;

import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.simulation.SimIo;
import io.moorage.testkit.io.FakeIo;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** The scheduler under test, with its start through its bytes and a watch over each of its incarnations. */
final class WatchedFactory implements SchedulerFactory, SimIo {
    private static final RecordCodec<Start> STARTS = RecordCodec.cbor(Start.class);

    private final SchedulerFactory factory;
    private final Broken broken;
    private final BiPredicate<IoCall, Consumer<IoEvent>> childCalls;
    private final FakeIo io = new FakeIo();
    private final SortedMap<String, String> launched = new TreeMap<>();
    private Optional<SchedulerWatch> current = Optional.empty();

    /** Where what happens is told, and what becomes of a rule that is broken. */
    interface Broken {
        void tell(String line);

        AssertionError rule(String sentence);
    }

    WatchedFactory(SchedulerFactory factory, Broken broken, BiPredicate<IoCall, Consumer<IoEvent>> childCalls) {
        this.childCalls = childCalls;
        this.factory = factory;
        this.broken = broken;
    }

    @Override
    public SchedulerDescription describe() {
        return factory.describe();
    }

    @Override
    public Scheduler create(Start start) {
        io.reset();
        broken.tell(
                "scheduler created (stored entries: %d)".formatted(start.state().size()));
        try {
            var watch =
                    new SchedulerWatch(factory.create(STARTS.decode(STARTS.encode(start))), start, broken, launched);
            current = Optional.of(watch);
            return watch;
        } catch (CodecException e) {
            throw broken.rule("Cannot serialize and deserialize Start: " + e.getMessage());
        }
    }

    /** The newest incarnation. */
    Optional<SchedulerWatch> current() {
        return current;
    }

    /** The names of all tasks that any incarnation launched, by id. */
    SortedMap<String, String> launched() {
        return launched;
    }

    FakeIo io() {
        return io;
    }

    @Override
    public void perform(IoCall call, Instant now, Consumer<IoEvent> results) {
        if (!childCalls.test(call, results)) {
            io.perform(call, now, results);
        }
    }

    @Override
    public void reset() {
        io.reset();
    }

    @Override
    public void expire(Instant now) {
        io.expire(now);
    }
}
