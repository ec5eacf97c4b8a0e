package io.moorage.cli.workload.kind;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.explain.causes.Causes;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Follows a workload, also through a failover, until it is done or has made no progress for too long.
 *
 * @param <T> the workload's state, as its kind reports it
 */
public abstract class Follower<T> {
    /** What one state means for the wait. */
    protected enum Step {
        DONE,
        PROGRESS,
        IDLE
    }

    private static final Duration EXPLAIN_INTERVAL = Duration.ofSeconds(1);

    protected final String id;
    protected final Duration timeout;

    private final MasterClient master;
    private final String kind;
    private final Consumer<String> output;
    private long explainedAt = System.nanoTime();
    private long progressAt;
    private String printedProgress = "";
    private String printedCauses = "";

    /** Creates a follower. {@code timeout} is the longest wait without progress. */
    protected Follower(MasterClient master, String kind, String id, Duration timeout, Consumer<String> output) {
        this.master = master;
        this.kind = kind;
        this.id = id;
        this.timeout = timeout;
        this.output = output;
    }

    protected abstract T read();

    /** Prints what is new in a state. {@code idle} is the time since the last progress. */
    protected abstract Step update(T state, Duration idle);

    protected abstract FailedException timedOut(T state);

    /** Waits before the next read. */
    protected abstract void pause() throws InterruptedException;

    /** Returns the last state. */
    public final T await() throws InterruptedException {
        progressAt = System.nanoTime();
        // Time without a master is not the workload's lack of progress.
        var outage = new Outage(master, timeout, line -> {
            progressAt = System.nanoTime();
            output.accept(line);
        });
        while (true) {
            T state = outage.bridge(this::read);
            var idle = Duration.ofNanos(System.nanoTime() - progressAt);
            var step = update(state, idle);
            if (step == Step.DONE) {
                return state;
            } else if (step == Step.PROGRESS) {
                progressAt = System.nanoTime();
            } else if (idle.compareTo(timeout) > 0) {
                throw timedOut(state);
            }
            pause();
        }
    }

    protected final void print(String line) {
        output.accept("  " + line);
    }

    /** Prints a line and returns true, unless it repeats the previous one. */
    protected final boolean printProgress(String line) {
        if (line.equals(printedProgress)) {
            return false;
        }
        printedProgress = line;
        print(line);
        return true;
    }

    /** Prints why the workload waits if its tasks are blocked, or if {@code anyCause} is set. */
    protected final void printCauses(boolean anyCause) {
        if (causesDue()) {
            var causes = causes();
            var text = anyCause || causes.blocked() ? String.join("\n  ", causes.lines()) : "";
            if (!text.isEmpty() && !text.equals(printedCauses)) {
                printedCauses = text;
                print("waiting: " + text);
            }
        }
    }

    protected final boolean causesDue() {
        return System.nanoTime() - explainedAt > EXPLAIN_INTERVAL.toNanos();
    }

    protected final Causes causes() {
        explainedAt = System.nanoTime();
        return explain();
    }

    protected Causes explain() {
        return Causes.of(master, kind, id);
    }
}
