package io.moorage.agent.runtime.health;

import io.moorage.api.CheckInfo;
import io.moorage.api.HealthCheck;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * When a check probes, and which failures count. With a quick start, extra probes run until the first pass. They can only
 * make the check pass sooner: failures count no earlier and no more often than without them. Used by one thread at a time.
 */
final class ProbePace {
    /** The pause is this fraction of the time since the start, within the bounds below. */
    private static final int PAUSE_DIVISOR = 10;

    private static final Duration NETWORK_PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration NETWORK_PAUSE_MAX = Duration.ofSeconds(1);
    private static final Duration COMMAND_PAUSE_MIN = Duration.ofMillis(500);
    private static final Duration COMMAND_PAUSE_MAX = Duration.ofSeconds(2);

    /** A start interval grows to this fraction of the time since the start: 10 ms after 30 seconds. */
    private static final int START_INTERVAL_DIVISOR = 3000;

    /** Each check that uses a start interval adds this much to the shortest one, which limits an agent to 500 probes a second. */
    private static final Duration START_INTERVAL_SHARE = Duration.ofMillis(2);

    private static final Duration START_INTERVAL_MIN = Duration.ofMillis(5);

    private final CheckInfo check;
    private volatile boolean quick;
    private Duration nextCounted;

    /** @param passed whether the check passed before the agent restarted */
    ProbePace(CheckInfo check, boolean passed) {
        this.check = check;
        quick = check.quickStart() && !passed;
        nextCounted = check.delay();
    }

    Duration delay() {
        return quick ? Duration.ZERO : check.delay();
    }

    /** Returns whether the check waits for its first pass with a start interval. Any thread may call it. */
    boolean urgent() {
        return quick && check.startInterval().isPresent() && !(check.probe() instanceof HealthCheck.Command);
    }

    /** @param urgentChecks the number of the agent's checks that are {@link #urgent} */
    Duration pause(Duration sinceStart, int urgentChecks) {
        var usual = pause(sinceStart);
        if (!urgent()) {
            return usual;
        }
        var pause = Collections.max(List.of(
                check.startInterval().orElseThrow(),
                START_INTERVAL_MIN,
                START_INTERVAL_SHARE.multipliedBy(urgentChecks),
                sinceStart.dividedBy(START_INTERVAL_DIVISOR)));
        return Collections.min(List.of(pause, usual));
    }

    Duration pause(Duration sinceStart) {
        if (!quick) {
            return check.interval();
        }
        boolean command = check.probe() instanceof HealthCheck.Command;
        var pause = Collections.max(
                List.of(sinceStart.dividedBy(PAUSE_DIVISOR), command ? COMMAND_PAUSE_MIN : NETWORK_PAUSE_MIN));
        return Collections.min(List.of(pause, command ? COMMAND_PAUSE_MAX : NETWORK_PAUSE_MAX, check.interval()));
    }

    /** Records a result, and returns whether it counts. */
    boolean counts(boolean passed, Duration sinceStart) {
        quick &= !passed;
        if (quick && sinceStart.compareTo(nextCounted) < 0) {
            return false;
        }
        nextCounted = sinceStart.plus(check.interval());
        return true;
    }
}
