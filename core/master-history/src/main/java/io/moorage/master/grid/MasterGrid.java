package io.moorage.master.grid;

import io.moorage.api.retry.BackoffPolicy;
import io.moorage.codec.CodecException;
import io.moorage.engine.turn.Released;
import io.moorage.grid.Attachment;
import io.moorage.grid.Copy;
import io.moorage.grid.FollowerCopy;
import io.moorage.grid.GridMember;
import io.moorage.grid.GridPort.Read;
import io.moorage.grid.RingBounds;
import io.moorage.grid.RingEntry;
import io.moorage.grid.TermWriter;
import io.moorage.grid.WriterStatus;
import io.moorage.master.grid.GridStatus.Phase;
import io.moorage.master.grid.Handover.Handed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A master's grid: takes released turns from the loop, which only hands them over, and writes them on a thread of its own.
 * On a standby, the same thread follows the leader's ring.
 * Starts when it is told to; what fails is said and tried again, and the master goes on without.
 */
public final class MasterGrid implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MasterGrid.class);
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(60));
    private static final long CLOSE_SECONDS = 5;
    private static final long STATUS_SECONDS = 10;

    /** A busy leader batches turns for this long. Many small entries would wrap the ring, and force pages, too often. */
    private static final Duration WRITES_APART = Duration.ofMillis(10);

    /** No standby waits for a grid that nobody can join, so its writes gather, and do not compete with a launch. */
    private static final Duration DELAY_ALONE = Duration.ofMillis(100);

    /**
     * Two reports during one read make a follower load the pages again. Reports queue up while it loads, so without this
     * distance each long load would cause the next.
     */
    static final Duration BEHIND_APART = Duration.ofSeconds(1);

    /** More changes than this in one write are a burst. */
    private static final int UNREAD_WEIGHT_MAX = 250;

    private final Optional<GridStarter> starter;
    private final RingBounds bounds;
    private final Attachment.Source attachments;
    private final LongSupplier nanoTime;
    private final Handover handover = new Handover();
    private final ScheduledThreadPoolExecutor thread;
    private volatile Phase phase;
    private volatile boolean alone;
    private volatile BooleanSupplier streamsOpen = () -> true;
    private volatile String reason = "";
    private volatile long writtenNanos = System.nanoTime();

    // The thread's own from here on.
    private @Nullable GridMember member;
    private @Nullable TermWriter writer;
    private @Nullable Handed newest;
    private @Nullable FollowerCopy follower;
    private boolean skipped;
    private long followedTerm;
    private long behindNanos;
    private final StallDetector stalls = new StallDetector();
    private Duration retry = RETRY.first();
    private final AtomicLong failures = new AtomicLong();
    /** Who waits for entries; a member that ends answers no more. */
    private final Set<Consumer<List<RingEntry>>> reading = new HashSet<>();

    private boolean closed;

    /** A grid, or none if there is no starter. */
    public MasterGrid(Optional<GridStarter> starter, RingBounds bounds, Attachment.Source attachments) {
        this(starter, bounds, attachments, System::nanoTime);
    }

    /** The clock only spaces the reports to a follower that is behind. */
    MasterGrid(Optional<GridStarter> starter, RingBounds bounds, Attachment.Source attachments, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        behindNanos = nanoTime.getAsLong();
        this.attachments = attachments;
        this.starter = starter;
        this.bounds = bounds;
        phase = starter.isPresent() ? Phase.WAITING : Phase.OFF;
        thread = new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "master-grid"));
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Lets a single master leave bursts out of its ring while no event stream is open. A stream that resumes then gets a new snapshot. */
    public void skipBurstsUnless(BooleanSupplier anyStreamOpen) {
        streamsOpen = anyStreamOpen;
    }

    /** On the loop: a turn is released. */
    public void released(long term, long commandBefore, Released released) {
        if (phase == Phase.OFF) {
            return;
        }
        boolean first = handover.add(new Handed(term, commandBefore, released, System.nanoTime()));
        if (first && phase == Phase.RUNNING) {
            execute(
                    this::write,
                    alone ? DELAY_ALONE.toNanos() : writtenNanos + WRITES_APART.toNanos() - System.nanoTime());
        }
    }

    /**
     * Follows another master's term. Called repeatedly with the same listener; does nothing while no member runs.
     *
     * @param behind whether the copy failed to catch up since the previous call
     */
    public void follow(long term, boolean behind, FollowerCopy.Listener listener) {
        if (phase == Phase.RUNNING) {
            execute(() -> followOnThread(term, behind, listener));
        }
    }

    private void followOnThread(long term, boolean behind, FollowerCopy.Listener listener) {
        if (member == null || (newest != null && newest.term() >= term)) {
            return;
        }
        var copy = follower == null ? new FollowerCopy(member, listener) : follower;
        follower = copy;
        if (term > followedTerm) {
            closeWriter();
            newest = null;
            followedTerm = term;
            copy.follow(term);
        } else if (stalls.stalled(behind, copy.copy().map(Copy::sequence).orElse(0L))) {
            // A packet that is lost with its tunnel locks a migrating partition for minutes, unless a member leaves.
            LOG.warn("The copy of the leader's state is not advancing; rejoining the grid.");
            restart();
        } else if (behind && nanoTime.getAsLong() - behindNanos >= BEHIND_APART.toNanos()) {
            behindNanos = nanoTime.getAsLong();
            copy.behind();
        }
    }

    /** Replaces the running member with a new one. */
    public void restart() {
        starter.ifPresent(known -> execute(() -> {
            if (member != null) {
                endMember();
                tryStart(known);
            }
        }));
    }

    /** Starts the member; comes back at once. */
    public void start() {
        starter.ifPresent(known -> execute(() -> tryStart(known)));
    }

    private void tryStart(GridStarter known) {
        if (closed || member != null) {
            return;
        }
        phase = Phase.STARTING;
        try {
            var started = known.start(thread, why -> failed(known, why));
            member = started;
            alone = !started.joinable();
            retry = RETRY.first();
            phase = Phase.RUNNING;
            reason = "";
            if (started.joinable()) {
                LOG.info("The grid is listening on port {}.", started.listensOn());
            }
            write();
        } catch (IOException e) {
            failed(known, String.valueOf(e.getMessage()));
        } catch (RuntimeException | LinkageError e) {
            LOG.error("Hazelcast failed to start; this is a bug.", e);
            failed(known, "Hazelcast failed to start: %s.".formatted(e));
        }
    }

    private void failed(GridStarter known, String why) {
        endMember();
        failures.incrementAndGet();
        phase = Phase.FAILED;
        reason = why;
        LOG.warn("{} Continuing without the grid; retrying in {} s.", why, retry.toSeconds());
        if (!closed) {
            var unused = thread.schedule(() -> tryStart(known), retry.toMillis(), TimeUnit.MILLISECONDS);
            retry = RETRY.after(retry);
        }
    }

    private void closeWriter() {
        if (writer != null) {
            writer.close();
        }
        writer = null;
    }

    private void endMember() {
        var ending = member;
        closeWriter();
        follower = null;
        followedTerm = 0;
        member = null;
        if (ending != null) {
            ending.close();
        }
        var waiting = List.copyOf(reading);
        reading.clear();
        waiting.forEach(done -> done.accept(List.of()));
    }

    /** Everything that waits, a term at a time. */
    private void write() {
        var running = member;
        if (running == null) {
            return;
        }
        writtenNanos = System.nanoTime();
        var taken = handover.take();
        if (alone
                && !streamsOpen.getAsBoolean()
                && taken.turns().stream().mapToInt(Handed::weight).sum() > UNREAD_WEIGHT_MAX) {
            newest = taken.turns().getLast();
            skipped = true;
            return;
        }
        boolean lost = taken.lost() || skipped;
        skipped &= taken.turns().isEmpty();
        var same = new ArrayList<Handed>();
        for (var handed : taken.turns()) {
            if (handed.term() < followedTerm) {
                continue;
            }
            if (!same.isEmpty() && same.get(0).term() != handed.term()) {
                write(running, same, lost);
                lost = false;
                same.clear();
            }
            same.add(handed);
        }
        write(running, same, lost);
    }

    private void write(GridMember running, List<Handed> turns, boolean lost) {
        var first = turns.isEmpty() ? Optional.ofNullable(newest) : Optional.of(turns.get(0));
        first.ifPresent(one -> writer(running, one)
                .released(
                        turns.stream().map(Handed::released).toList(),
                        lost,
                        turns.stream().map(Handed::nanos).toList()));
        if (!turns.isEmpty()) {
            newest = turns.get(turns.size() - 1);
        }
    }

    private TermWriter writer(GridMember running, Handed first) {
        var current = writer;
        if (current != null && current.term() == first.term()) {
            return current;
        }
        closeWriter();
        if (follower != null) {
            follower.discard();
        }
        // A member that starts again within a term begins with pages of what was written before it.
        var before = Optional.ofNullable(newest)
                .filter(known -> known.term() == first.term())
                .map(Handed::released);
        var fresh = new TermWriter(running, first.term(), bounds, first.commandBefore(), before, attachments);
        writer = fresh;
        return fresh;
    }

    /**
     * Reads from the ring what follows a turn of a term: some entries without a hole, or none if the ring does not hold them.
     * Answered on a thread of this grid's.
     */
    public void entriesAfter(long term, long turn, Consumer<List<RingEntry>> done) {
        if (phase != Phase.RUNNING || !execute(() -> read(term, turn, done))) {
            done.accept(List.of());
        }
    }

    private void read(long term, long turn, Consumer<List<RingEntry>> done) {
        var running = member;
        var position = writer == null || writer.term() != term ? OptionalLong.empty() : writer.positionAfter(turn);
        if (running == null || position.isEmpty()) {
            done.accept(List.of());
            return;
        }
        reading.add(done);
        running.read(term, position.getAsLong(), result -> {
            if (reading.remove(done)) {
                done.accept(following(result, term, turn));
            }
        });
    }

    private static List<RingEntry> following(Read result, long term, long turn) {
        var following = new ArrayList<RingEntry>();
        if (result instanceof Read.Entries read) {
            long through = turn;
            try {
                for (var bytes : read.entries()) {
                    var entry = RingEntry.decode(bytes);
                    if (entry.term() != term || entry.after() > through) {
                        return following;
                    }
                    if (entry.through() > through) {
                        following.add(entry);
                        through = entry.through();
                    }
                }
            } catch (CodecException e) {
                LOG.error("The ring buffer for term {} contains entries that this master did not write.", term, e);
            }
        }
        return following;
    }

    /** What an operator sees; may wait while a member starts. */
    public CompletableFuture<GridStatus> status() {
        if (phase != Phase.RUNNING) {
            return CompletableFuture.completedFuture(new GridStatus(
                    phase,
                    reason,
                    0,
                    0,
                    Optional.empty(),
                    handover.size(),
                    lagMillis(Optional.empty()),
                    failures.get()));
        }
        var status = new CompletableFuture<GridStatus>();
        if (!execute(() -> status.complete(running()))) {
            status.cancel(false);
        }
        return status.orTimeout(STATUS_SECONDS, TimeUnit.SECONDS);
    }

    private GridStatus running() {
        var written = Optional.ofNullable(writer).map(TermWriter::status);
        return new GridStatus(
                phase,
                reason,
                member == null ? 0 : member.listensOn(),
                member == null ? 0 : member.members(),
                written,
                handover.size() + written.map(WriterStatus::lagTurns).orElse(0),
                lagMillis(written),
                failures.get());
    }

    private long lagMillis(Optional<WriterStatus> written) {
        long now = System.nanoTime();
        return Stream.of(
                        handover.oldestNanos(),
                        written.map(WriterStatus::waitingSince).orElse(OptionalLong.empty()))
                .filter(OptionalLong::isPresent)
                .mapToLong(since -> (now - since.getAsLong()) / 1_000_000)
                .max()
                .orElse(0);
    }

    private boolean execute(Runnable action) {
        return execute(action, 0);
    }

    private boolean execute(Runnable action, long delayNanos) {
        try {
            var unused = thread.schedule(action, delayNanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (RejectedExecutionException e) {
            return false; // closed
        }
    }

    /** Leaves the grid; waits for a start that is under way. */
    @Override
    public void close() {
        execute(() -> {
            closed = true;
            endMember();
        });
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("The grid did not shut down; its threads will stop when the process exits.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
