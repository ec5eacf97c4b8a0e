package io.moorage.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * Time, chance and order of one simulated world. Everything that happens is an event of one queue; two worlds of one seed are
 * the same to the last event. Keeps the newest lines of its trace for the failure text.
 */
public final class SimWorld {
    private static final int TRACE_LINES = Integer.getInteger("moorage.simulation.trace", 400);
    private static final long SAMPLE = 50;
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final long seed;
    private final SplittableRandom random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final ArrayDeque<Line> trace = new ArrayDeque<>();
    private final Map<String, Long> reached = new HashMap<>();
    private Instant now = BEGIN;
    private Duration clockSteps = Duration.ZERO;
    private long order;
    private long rare = 10;
    private boolean checked = true;

    private record Event(Instant at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = at.compareTo(other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    /** Made a text only when somebody reads it: most lines are never seen. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Line(Instant at, String format, Object[] arguments) {
        @Override
        @SuppressWarnings("AnnotateFormatMethod") // the annotation is a library of its own
        public String toString() {
            var seconds = Duration.between(BEGIN, at).toMillis() / 1000.0;
            return "%10.3f  %s".formatted(seconds, format.formatted(arguments));
        }
    }

    public SimWorld(long seed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
    }

    public Instant now() {
        return now;
    }

    /** Returns what the hosts' clocks show. It differs from {@link #now}, the elapsed time, once they have been stepped. */
    public Instant wallClock() {
        return now.plus(clockSteps);
    }

    void stepClock(Duration step) {
        clockSteps = clockSteps.plus(step);
    }

    /** Runs an action after the time that remains until the hosts' clocks show {@code at}. */
    void atWallClock(Instant at, Runnable action) {
        at(at.equals(Instant.MAX) || at.equals(Instant.MIN) ? at : at.minus(clockSteps), action);
    }

    /** Since it began. */
    public Duration lived() {
        return Duration.between(BEGIN, now);
    }

    public long seed() {
        return seed;
    }

    /** 64 random bits. */
    public long bits() {
        return random.nextLong();
    }

    /** A whole number from 0 up to, not including, the bound. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    public Duration between(Duration least, Duration most) {
        return least.plusNanos(random.nextLong(most.minus(least).toNanos() + 1));
    }

    /** Between those, mostly near the least: a tenth of the draws reach beyond a tenth of the span. */
    public Duration skewed(Duration least, Duration most) {
        var span = most.minus(least);
        return chance(0.9) ? between(least, least.plus(span.dividedBy(10))) : between(least, most);
    }

    public void after(Duration delay, Runnable action) {
        at(now.plus(delay), action);
    }

    public void at(Instant at, Runnable action) {
        events.add(new Event(at.isBefore(now) ? now : at, order++, action));
    }

    /** Runs the next event; false if there is none before that time. */
    boolean step(Instant until) {
        var next = events.peek();
        if (next == null || next.at().isAfter(until)) {
            now = until.isAfter(now) ? until : now;
            return false;
        }
        events.remove();
        now = next.at();
        next.action().run();
        return true;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is a library of its own
    public void trace(String format, Object... arguments) {
        if (trace.size() == TRACE_LINES) {
            trace.removeFirst();
        }
        trace.add(new Line(now, format, arguments));
    }

    /** Counts that this handler, refusal or fault was reached. */
    public void reach(String what) {
        reached.merge(what, 1L, Long::sum);
    }

    /**
     * The same, and whether to look closely: what is checked at some cost is checked the first times that it comes, and then at some of the
     * many more.
     */
    boolean reachClosely(String what) {
        if (!checked) {
            return false;
        }
        long times = reached.merge(what, 1L, Long::sum);
        return times <= rare || times % SAMPLE == 0;
    }

    /** Sets how many first occurrences {@link #reachClosely} selects. In a short world, the default selects most of them. */
    void checkCloselyAtFirst(int times) {
        rare = times;
    }

    /** Turns off the checks of the master's decisions, encoding round trips and allocator faults, which take most of a run's time. */
    void skipChecks() {
        checked = false;
    }

    boolean checked() {
        return checked;
    }

    public Map<String, Long> reached() {
        return reached;
    }

    public List<String> traceLines() {
        return trace.stream().map(Line::toString).toList();
    }

    /** An invariant does not hold: the text names the seed, the time and what led there. */
    public AssertionError broken(String what) {
        return new AssertionError("%s\nSeed %d at %s. Most recent trace lines:\n%s"
                .formatted(what, seed, now, String.join("\n", traceLines())));
    }
}
