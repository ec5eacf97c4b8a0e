package io.moorage.master.events;

import io.moorage.api.Epoch;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.turn.Turn;
import io.moorage.master.loop.Weight;
import io.moorage.master.server.Sequence;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The changes of the last released turns of this leadership, for streams to follow. The loop adds; streams read at their own
 * pace, and one that falls behind the ring is cut off. Bounded by turns and by changes.
 */
public final class EventRing {
    static final int TIMES_MAX = 20_000;

    private final int turnsMax;
    private final int changesMax;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private final List<Runnable> readers = new CopyOnWriteArrayList<>();

    /** The first turn of each second that had any. It outlasts the entries, because the grid's ring has no times. */
    private final TreeMap<Long, Instant> times = new TreeMap<>();

    private long term;
    private long newest;
    private long droppedThrough;
    private int changes;
    private long disconnects;

    /** When this master learned of a turn, to the second. It is estimated for turns before the earliest known time. */
    record Time(Instant at, boolean estimated) {}

    /** What one event of a stream holds. */
    record TurnEvent(long term, long sequence, List<Change> changes) {
        TurnEvent {
            // Estimates and disk accounts arrive all the time, and would push the other events out of the ring.
            changes = changes.stream()
                    .filter(change -> !(change instanceof LiveChange.ReclaimEstimated
                            || change instanceof LiveChange.VolumesReported
                            || change instanceof LiveChange.DiskMeasured))
                    .map(change -> change instanceof DurableChange.RulesChanged changed
                            ? new DurableChange.RulesChanged(changed.rules().versionOnly())
                            : change)
                    .toList();
        }
    }

    /** One turn; rendered when the first stream needs it. */
    static final class Entry {
        private static final RecordCodec<TurnEvent> CODEC = RecordCodec.json(TurnEvent.class);
        private final TurnEvent event;
        private volatile byte[] rendered = new byte[0];

        Entry(TurnEvent event) {
            this.event = event;
        }

        /** What of it somebody may see; itself if that is all. */
        Entry only(Predicate<Change> seen) {
            var changes = event.changes().stream().filter(seen).toList();
            return changes.size() == event.changes().size()
                    ? this
                    : new Entry(new TurnEvent(event.term(), event.sequence(), changes));
        }

        boolean isEmpty() {
            return event.changes().isEmpty();
        }

        Sequence sequence() {
            return new Sequence(event.term(), event.sequence());
        }

        List<Change> changes() {
            return event.changes();
        }

        Buffer buffer() {
            return buffer("");
        }

        /** Renders the event with further JSON fields, each of which begins with a comma. */
        Buffer buffer(String fields) {
            if (rendered.length == 0) {
                rendered = CODEC.encode(event);
            }
            return Buffer.buffer("id: " + sequence() + "\nevent: turn\ndata: ")
                    .appendBytes(rendered, 0, rendered.length - 1)
                    .appendString(fields + "}\n\n");
        }
    }

    /** What follows a position. */
    sealed interface Next {
        record Turn(Entry entry) implements Next {}

        /** Nothing yet. */
        record Nothing() implements Next {}

        /** The position cannot be followed any more; the newest one is this. */
        record Lost(Sequence newest) implements Next {}
    }

    public EventRing(int turnsMax, int changesMax) {
        this.turnsMax = turnsMax;
        this.changesMax = changesMax;
    }

    /** On the loop. */
    public void began(Epoch epoch) {
        restart(epoch.term(), 0);
    }

    /** On the loop: continues after that turn, without the events up to it. */
    public void restart(long newTerm, long turn) {
        synchronized (this) {
            term = newTerm;
            entries.clear();
            times.clear();
            newest = turn;
            droppedThrough = turn;
            changes = 0;
        }
        wake();
    }

    /** On the loop. */
    public void released(Turn turn, Instant now) {
        synchronized (this) {
            newest = turn.number();
            var event = new TurnEvent(term, turn.number(), turn.changes());
            if (event.changes().isEmpty()) {
                return;
            }
            entries.add(new Entry(event));
            recordTime(turn.number(), now.truncatedTo(ChronoUnit.SECONDS));
            changes += Weight.of(event.changes());
            while (entries.size() > turnsMax || (changes > changesMax && entries.size() > 1)) {
                var dropped = entries.remove();
                droppedThrough = dropped.event.sequence();
                changes -= Weight.of(dropped.event.changes());
            }
        }
        wake();
    }

    private void recordTime(long turn, Instant second) {
        if (times.isEmpty() || !times.lastEntry().getValue().equals(second)) {
            times.put(turn, second);
        }
        if (times.size() > TIMES_MAX) {
            times.pollFirstEntry();
        }
    }

    synchronized Time timeOf(long turn, Instant now) {
        var known = times.floorEntry(turn);
        return known != null
                ? new Time(known.getValue(), false)
                : new Time(times.isEmpty() ? now : times.firstEntry().getValue(), true);
    }

    /** Ends all open streams, because no further events will arrive here. On any thread. */
    public void disconnect() {
        synchronized (this) {
            disconnects++;
        }
        wake();
    }

    synchronized long disconnects() {
        return disconnects;
    }

    private void wake() {
        readers.forEach(Runnable::run);
    }

    /** Calls on the loop after each turn; must not block. */
    void follow(Runnable reader) {
        readers.add(reader);
    }

    void unfollow(Runnable reader) {
        readers.remove(reader);
    }

    public int followers() {
        return readers.size();
    }

    synchronized Sequence newest() {
        return new Sequence(term, newest);
    }

    synchronized Next after(Sequence position) {
        if (position.term() != term || position.turn() < droppedThrough || position.turn() > newest) {
            return new Next.Lost(new Sequence(term, newest));
        }
        Optional<Entry> next = Optional.empty();
        var backwards = entries.descendingIterator();
        while (backwards.hasNext()) {
            var entry = backwards.next();
            if (entry.event.sequence() <= position.turn()) {
                break;
            }
            next = Optional.of(entry);
        }
        return next.<Next>map(Next.Turn::new).orElseGet(Next.Nothing::new);
    }
}
