package io.moorage.master.loop;

import io.moorage.api.Epoch;
import io.moorage.endpoints.SteadyClock;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Command;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.registry.Registry;
import io.moorage.engine.registry.RegistryListener;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.ChangeCodec;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.engine.turn.InheritedState;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Released;
import io.moorage.grid.Copy;
import io.moorage.grid.LeaderPosition;
import io.moorage.link.RegistryPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread that decides: takes messages in the order of their lanes, runs them through the {@link Leadership}, and hands
 * what is released to its {@link LoopOutlet}. Everything that is not marked otherwise may be called from any thread.
 */
public final class MasterLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MasterLoop.class);

    /** Without a deadline it looks up this often all the same. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    /** A lost append ends the leadership; unless the registry leads anew within this, the process ends. */
    private static final Duration NEW_TERM_TIMEOUT = Duration.ofSeconds(20);

    /** What is to be offered waits until nothing else does, so that one cycle serves many turns, but no longer than this. */
    private static final Duration OFFERS_EVERY_MAX = Duration.ofMillis(20);

    /**
     * After offers were made, what becomes free waits for so long, so that many tasks that end leave one offer and not many small ones. What comes
     * alone does not wait, nor does who wants more than before.
     */
    private static final Duration OFFERS_APART = Duration.ofMillis(5);

    private final Registry registry;
    private final DecidedImage image;
    private final ChangeCodec codec;
    private final Supplier<EngineConfig> configs;
    private final CapabilityGate capabilities;
    private final Function<Epoch, Allocators> allocators;
    private final SteadyClock clock;
    private final LoopOutlet outlet;
    private final Mailbox mailbox = new Mailbox();
    private final LoopStatistics statistics = new LoopStatistics();
    private final Thread thread;
    private final StandbyState standby = new StandbyState();
    private final FirstReads firstReads = new FirstReads(System::nanoTime);
    private volatile EngineConfig config;
    private volatile Published published = Published.NOTHING;
    private volatile LeaderPosition position = LeaderPosition.NONE;
    private volatile RegistryPosition start = new RegistryPosition(Instant.EPOCH, 0);
    private volatile RegistryPosition committed = start;
    private volatile SharingStatus sharing = SharingStatus.EMPTY;

    // The loop's own from here on.
    private @Nullable Leadership leadership;
    private long leaderships;
    private long appendedAt;
    private long passedNanos = System.nanoTime();
    /** By a clock that is never set. */
    private long offersMadeNanos = System.nanoTime() - OFFERS_EVERY_MAX.toNanos();

    private Optional<Instant> newTermDeadline = Optional.empty();
    private Duration clockSteps = Duration.ZERO;
    private boolean closing;

    /** Reads {@code configs} now, and at the beginning of each leadership. */
    public MasterLoop(
            Registry registry,
            DecidedImage image,
            ChangeCodec codec,
            Supplier<EngineConfig> configs,
            CapabilityGate capabilities,
            Function<Epoch, Allocators> allocators,
            SteadyClock clock,
            LoopOutlet outlet) {
        this.registry = registry;
        this.image = image;
        this.codec = codec;
        this.configs = configs;
        config = configs.get();
        this.capabilities = capabilities;
        this.allocators = allocators;
        this.clock = clock;
        this.outlet = outlet;
        this.thread = new Thread(this::run, "master-loop");
    }

    public void start() {
        thread.start();
    }

    /** What the registry is to be started with. */
    public RegistryListener registryListener() {
        return new RegistryListener() {
            @Override
            public void leading(Epoch epoch) {
                mailbox.insist(Lane.LIVENESS, new LoopMessage.Leading(epoch));
            }

            @Override
            public void notLeading(Epoch epoch) {
                mailbox.insist(Lane.LIVENESS, new LoopMessage.NotLeading(epoch));
            }

            @Override
            public void failed(String sentence, Throwable cause) {
                mailbox.insist(Lane.LIVENESS, new LoopMessage.RegistryFailed(sentence, cause));
            }
        };
    }

    /** What readers see now. */
    public Published published() {
        return published;
    }

    /** Returns the leader's demand and remedies. They may be a turn ahead of {@link #published}, and are empty on a standby. */
    public SharingStatus sharing() {
        return sharing;
    }

    public EngineConfig config() {
        return config;
    }

    /** Returns the leader's state, or else a standby's current copy. */
    public Published readable() {
        var own = published;
        return own.leads() ? own : standby.current();
    }

    /** The registry's committed state, which on a standby may lag; empty until the registry has caught up once. */
    public Optional<Decided> committed() {
        return registry.caughtUp() ? Optional.of(image.decided()) : Optional.empty();
    }

    public FirstReads firstReads() {
        return firstReads;
    }

    public StandbyState standby() {
        return standby;
    }

    /** Returns how far this master has published in its last term as leader. */
    public LeaderPosition position() {
        return position;
    }

    /** Returns the registry's position at the beginning of this master's last term as leader. */
    public RegistryPosition startPosition() {
        return start;
    }

    /** Returns a position of that term that includes everything that it has released. */
    public RegistryPosition committedPosition() {
        return committed;
    }

    /** Whether a majority confirmed this master as leader so recently that no other can have been elected. */
    public boolean holdsLease() {
        return registry.holdsLease();
    }

    /** Hands over a standby's next copy. {@code accepted} runs on the loop, unless this master has led since that term. */
    public void followed(Copy copy, Runnable accepted) {
        mailbox.insist(Lane.LIVENESS, new LoopMessage.Followed(copy, accepted));
    }

    public LoopStatistics statistics() {
        return statistics;
    }

    public int depth(Lane lane) {
        return mailbox.depth(lane);
    }

    /** Hands over a command that was meant for that epoch. False if its lane is full. */
    public boolean offer(Epoch epoch, Command command) {
        return mailbox.offer(Lane.of(command), new LoopMessage.Submit(epoch, command));
    }

    /** As {@link #offer}, never refused: for commands whose number is bounded by open links or loaded plugins. */
    public void insist(Epoch epoch, Command command) {
        mailbox.insist(Lane.of(command), new LoopMessage.Submit(epoch, command));
    }

    /** As {@link #offer}, but waits for room. {@code handled} is called on the loop's thread once the command is decided, or was void, and must not block. */
    public void put(Epoch epoch, Command command, Runnable handled) throws InterruptedException {
        mailbox.put(Lane.of(command), new LoopMessage.Submit(epoch, command, handled));
    }

    /** Calls once, from any thread, when calls find room again; at once if they do now. */
    public void whenRoom(Runnable caller) {
        mailbox.whenRoom(caller);
    }

    private void run() {
        try {
            while (!closing) {
                var full = leadership != null && leadership.full();
                var letter = mailbox.take(Duration.ZERO, full);
                if (letter.isEmpty()) {
                    letter = mailbox.take(waitFrom(now()), full);
                }
                if (letter.isPresent()) {
                    statistics.lag().record(System.nanoTime() - letter.get().nanoTime());
                    handle(letter.get().message());
                }
                passTime();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) {
            fail("Fatal error in the master's main loop: " + e, e);
        } finally {
            end("The master was shut down.");
            mailbox.close();
        }
    }

    /** Returns the system time, after moving the engine's deadlines if the clock was stepped. */
    private Instant now() {
        var reading = clock.read();
        var step = reading.steps().minus(clockSteps);
        if (!step.isZero()) {
            clockSteps = reading.steps();
            LOG.warn("{} Pending delays keep their remaining time.", SteadyClock.describe(step));
            if (leadership != null) {
                leadership.clockStepped(step, reading.wall());
            }
        }
        return reading.wall();
    }

    private Duration waitFrom(Instant now) {
        var leading = leadership;
        if (leading == null) {
            return WAIT_MAX;
        }
        long nanos = WAIT_MAX.toNanos();
        if (leading.offersDue(now)) {
            nanos = OFFERS_APART.minus(sinceOffers()).toNanos();
        }
        var deadline = leading.nextDeadline(now);
        if (deadline.isPresent() && deadline.get().isBefore(now.plusNanos(nanos))) {
            nanos = deadline.get().isAfter(now)
                    ? Duration.between(now, deadline.get()).toNanos()
                    : 0;
        }
        return Duration.ofNanos(Math.max(0, nanos));
    }

    private Duration sinceOffers() {
        return Duration.ofNanos(System.nanoTime() - offersMadeNanos);
    }

    private void handle(LoopMessage message) {
        switch (message) {
            case LoopMessage.Submit submit -> {
                submit(submit);
                submit.handled().run();
            }
            case LoopMessage.Appended appended -> appended(appended);
            case LoopMessage.Followed followed -> follow(followed);
            case LoopMessage.Leading leading -> begin(leading.epoch());
            case LoopMessage.NotLeading notLeading -> {
                if (leads(notLeading.epoch())) {
                    end("This master is no longer the leader.");
                }
            }
            case LoopMessage.RegistryFailed failed -> fail(failed.sentence(), failed.cause());
            case LoopMessage.Close close -> closing = true;
        }
    }

    private void submit(LoopMessage.Submit submit) {
        var leading = leadership;
        if (leading == null || !leading.epoch().equals(submit.epoch())) {
            return;
        }
        try {
            leading.submit(submit.command(), now());
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "The engine failed while handling %s."
                            .formatted(submit.command().getClass().getSimpleName()),
                    e);
        }
        checkEnded(leading);
    }

    private void follow(LoopMessage.Followed followed) {
        if (followed.copy().term() > position.term()) {
            end("A newer term has started.");
            followed.accepted().run();
            standby.update(followed.copy());
        }
    }

    private boolean leads(Epoch epoch) {
        return leadership != null && leadership.epoch().equals(epoch);
    }

    private void begin(Epoch epoch) {
        if (leads(epoch)) {
            return;
        }
        end("A newer term has started.");
        config = configs.get();
        long number = ++leaderships;
        newTermDeadline = Optional.empty();
        LOG.info(
                "This master is now the leader of cluster '{}' in term {}.",
                epoch.clusterId().value(),
                epoch.term());
        var previous = standby.promote(image.appliedTerm());
        previous.ifPresent(state -> LOG.info(
                "Serving the last known state of {} agents until they re-register.",
                state.agents().size()));
        firstReads.begin(
                previous.map(InheritedState::headStart).orElse(Duration.ZERO), config.agentReregisterTimeout());
        var now = now();
        var inherited = new InheritedState(previous, now);
        position = LeaderPosition.start(epoch.term());
        start = new RegistryPosition(now, registry.status().appliedIndex());
        committed = start;
        var beginning = new Leadership(
                epoch,
                image.decided(),
                config,
                allocators.apply(epoch),
                codec,
                command -> append(number, epoch, command),
                registry::holdsLease,
                released -> released(epoch, inherited.addTo(released)),
                capabilities);
        leadership = beginning;
        outlet.began(epoch);
        beginning.begin(now);
    }

    private void append(long number, Epoch epoch, byte[] command) {
        appendedAt = System.nanoTime();
        registry.append(
                epoch, command, result -> mailbox.insist(Lane.LIVENESS, new LoopMessage.Appended(number, result)));
    }

    private void appended(LoopMessage.Appended appended) {
        var leading = leadership;
        if (leading == null || appended.leadership() != leaderships) {
            return;
        }
        if (appended.result() instanceof AppendResult.Committed) {
            statistics.commits().record(System.nanoTime() - appendedAt);
        }
        leading.appended(appended.result());
        checkEnded(leading);
    }

    private void checkEnded(Leadership leading) {
        leading.ended().ifPresent(reason -> {
            newTermDeadline = Optional.of(clock.instant().plus(NEW_TERM_TIMEOUT));
            end(reason);
        });
    }

    private void passTime() {
        var now = now();
        var leading = leadership;
        var pause = Duration.ofNanos(System.nanoTime() - passedNanos).minus(WAIT_MAX);
        passedNanos = System.nanoTime();
        if (leading != null) {
            if (pause.compareTo(WAIT_MAX) > 0) {
                leading.paused(pause);
            }
            leading.passTime(now);
            leading.took(now, Duration.ofNanos(System.nanoTime() - passedNanos));
            var since = sinceOffers();
            boolean convenient = mailbox.isIdle() && (leading.offersWanted() || since.compareTo(OFFERS_APART) >= 0);
            long begun = System.nanoTime();
            if ((convenient || since.compareTo(OFFERS_EVERY_MAX) >= 0) && leading.makeOffers(now)) {
                offersMadeNanos = System.nanoTime();
                statistics.offerCycles().record(offersMadeNanos - begun);
            }
            sharing = leading.sharing();
            checkEnded(leading);
        } else if (newTermDeadline.filter(clock.instant()::isAfter).isPresent() && stillLeadsInEndedTerm()) {
            newTermDeadline = Optional.empty();
            fail(
                    "The registry lost a command without a change of term. Restart the master.",
                    new IllegalStateException("No new term after a lost append."));
        }
        statistics.parked(leadership == null ? 0 : leadership.parkedTurns());
    }

    /** The registry leads in a later term before it announces that term. */
    private boolean stillLeadsInEndedTerm() {
        var status = registry.status();
        return status.leads() && status.term() == position.term();
    }

    private void released(Epoch epoch, Released released) {
        var turn = released.turn();
        statistics.turns().incrementAndGet();
        for (var change : released.turn().changes()) {
            if (change instanceof DurableChange.KillIntended kill
                    && kill.preemption().isPresent()) {
                statistics.preempted().incrementAndGet();
            }
        }
        position = position.after(turn);
        committed = committed.advancedTo(released.command());
        published = new Published(Optional.of(epoch), turn.number(), turn.after());
        turn.effects().forEach(outlet::perform);
        outlet.released(epoch, released);
    }

    private void end(String reason) {
        var ending = leadership;
        if (ending == null) {
            return;
        }
        if (published.leads()) {
            // This master may win the next election, too.
            standby.update(new Copy(position.term(), published.sequence(), image.appliedIndex(), published.state()));
            standby.confirm(position, System.nanoTime());
        }
        leadership = null;
        published = Published.NOTHING;
        sharing = SharingStatus.EMPTY;
        ending.end(reason);
        LOG.info("Leadership ended for term {}: {}", ending.epoch().term(), reason);
        outlet.ended(ending.epoch(), reason);
    }

    private void fail(String sentence, Throwable cause) {
        LOG.error("{}", sentence, cause);
        end(sentence);
        closing = true;
        outlet.failed(sentence, cause);
    }

    /** Whether this master's registry has caught up with a leader. May be called from any thread. */
    public boolean registryCaughtUp() {
        return registry.caughtUp();
    }

    public boolean registryRejoining() {
        return registry.rejoining();
    }

    /** Ends the leadership and the thread; waits for it unless it is the caller. */
    @Override
    public void close() {
        mailbox.insist(Lane.LIVENESS, new LoopMessage.Close());
        if (Thread.currentThread() != thread && thread.isAlive()) {
            try {
                thread.join(Duration.ofSeconds(10));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
