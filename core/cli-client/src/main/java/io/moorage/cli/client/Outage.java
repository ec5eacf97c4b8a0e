package io.moorage.cli.client;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Keeps whoever follows something through the death of a master and the start of the next. Not thread-safe. */
public final class Outage {
    /** How long a command that follows work waits for a master, unless it has a timeout of its own. */
    public static final Duration FOLLOW_MAX = Duration.ofMinutes(5);

    /** How long a submission is repeated. */
    public static final Duration SUBMIT_MAX = Duration.ofMinutes(1);

    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    private final MasterClient master;
    private final Duration patience;
    private final Consumer<String> say;

    /**
     * @param patience how long no master may answer
     * @param say is told when one is away and when it is back
     */
    public Outage(MasterClient master, Duration patience, Consumer<String> say) {
        this.master = master;
        this.patience = patience;
        this.say = say;
    }

    /**
     * The answer, as soon as there is one.
     *
     * @throws FailedException what the question throws, if that is no outage or lasts too long
     */
    public <T> T bridge(Supplier<T> question) {
        long end = System.nanoTime() + patience.toNanos();
        boolean told = false;
        while (true) {
            try {
                var answer = question.get();
                if (told) {
                    say.accept("  Reconnected to the master.");
                }
                return answer;
            } catch (FailedException failed) {
                if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted() || !isOutage(failed)) {
                    throw failed;
                }
                if (!told) {
                    say.accept("  The master is unavailable: " + failed.why());
                    told = true;
                }
                LockSupport.parkNanos(LOOK_EVERY.toNanos());
            }
        }
    }

    /** Until its plugins run, a master that begins does not know their paths. */
    private boolean isOutage(FailedException failed) {
        if (failed.exitCode() == ExitCode.UNREACHABLE) {
            return true;
        }
        try {
            return !master.get("/moorage/v1/ready").ok();
        } catch (FailedException gone) {
            return true;
        }
    }
}
