package io.moorage.master.usage.history;

import io.moorage.api.AgentId;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.Turn;
import io.moorage.link.ToMaster;
import io.moorage.master.usage.UsageLedger;
import io.moorage.master.usage.UsageSums;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the leader's ledger into blocks of the finest resolution. Thread-safe; does no I/O.
 *
 * <p>A crash loses at most the last 10 seconds, and a power failure of all masters the last minute or two. No instant
 * counts twice after a failover, provided that the masters' clocks agree.
 */
public final class UsageRecorder {
    /** A leader that was silent for longer was suspended, and another master may have led meanwhile. */
    static final long SILENCE_MILLIS_MAX = 60_000;
    /** The blocks that wait for a slow disk. Older ones become unrecorded time. */
    static final int PENDING_MAX = 12;

    private static final Resolution STEP = Resolution.TEN_SECONDS;

    private final InstantSource clock;
    private final Deque<Recorded> pending = new ArrayDeque<>();
    private final Deque<Runnable> postponed = new ArrayDeque<>();
    private BooleanSupplier postpone = () -> false;
    private @Nullable UsageLedger ledger;
    private @Nullable ClusterState state;
    private long openedAt;
    private long now;

    record Recorded(Block block, UsageSums sums) {}

    UsageRecorder(InstantSource clock) {
        this.clock = clock;
    }

    /** While the condition holds, which must be for seconds only, turns and reports are queued with their times. */
    synchronized void postponeWhile(BooleanSupplier condition) {
        postpone = condition;
    }

    /** Applies a released turn. The first one of a leadership starts the recording. */
    public synchronized void released(Turn turn) {
        record(() -> follow(turn));
    }

    private void follow(Turn turn) {
        state = turn.after();
        if (ledger == null) {
            ledger = new UsageLedger(turn.after(), now);
            openedAt = now;
        } else {
            ledger.follow(turn, now);
        }
    }

    public synchronized void reported(AgentId agentId, ToMaster.UsageReport report) {
        record(() -> {
            if (ledger != null) {
                ledger.measure(agentId, report, now);
            }
        });
    }

    private void record(Runnable step) {
        long wall = clock.millis();
        postponed.add(() -> {
            advance(wall);
            step.run();
        });
        if (!postpone.getAsBoolean()) {
            catchUp();
        }
    }

    private void catchUp() {
        while (!postponed.isEmpty()) {
            postponed.remove().run();
        }
    }

    /** Stops the recording at the end of a leadership. */
    public synchronized void ended() {
        advance();
        cut(now);
        ledger = null;
        state = null;
    }

    /** Removes and returns the finished blocks. */
    synchronized List<Recorded> drain() {
        advance();
        var finished = List.copyOf(pending);
        pending.clear();
        return finished;
    }

    private void advance() {
        catchUp();
        advance(clock.millis());
    }

    private void advance(long wall) {
        long before = now;
        if (before - wall > SILENCE_MILLIS_MAX) {
            // The clock was set back. Waiting for it to catch up would record nothing meanwhile.
            cut(before);
            ledger = state == null ? null : new UsageLedger(state, wall);
            now = wall;
            openedAt = wall;
            return;
        }
        now = Math.max(before, wall);
        var current = ledger;
        if (current == null) {
            return;
        }
        if (now - before > SILENCE_MILLIS_MAX) {
            cut(before);
            current.take(now);
            openedAt = now;
        }
        while (STEP.end(openedAt) <= now) {
            cut(STEP.end(openedAt));
        }
    }

    private void cut(long at) {
        if (ledger != null && at > openedAt) {
            pending.add(new Recorded(new Block(STEP, openedAt, at, at - openedAt), ledger.take(at)));
            openedAt = at;
            if (pending.size() > PENDING_MAX) {
                pending.remove();
            }
        }
    }
}
