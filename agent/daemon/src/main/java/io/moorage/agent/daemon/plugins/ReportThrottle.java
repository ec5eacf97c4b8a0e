package io.moorage.agent.daemon.plugins;

import io.moorage.api.AgentPluginStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Decides when plugin states are reported. Each report re-registers the agent, so flapping health must not cause many. */
final class ReportThrottle {
    static final Duration STATE_INTERVAL = Duration.ofSeconds(10);
    static final Duration REASON_INTERVAL = Duration.ofMinutes(5);

    private List<AgentPluginStatus> reported = List.of();
    private Duration sinceHealthReport = REASON_INTERVAL;

    /** Returns whether to report these states now. Installations, removals and load failures are never delayed. */
    boolean isDue(List<AgentPluginStatus> states, Duration sinceLastCall) {
        sinceHealthReport = sinceHealthReport.plus(sinceLastCall);
        if (sameBy(states, one -> List.of(one.id(), one.sha256(), one.provides(), one.loaded()))) {
            var interval = sameBy(states, AgentPluginStatus::state) ? REASON_INTERVAL : STATE_INTERVAL;
            if (states.equals(reported) || sinceHealthReport.compareTo(interval) < 0) {
                return false;
            }
            sinceHealthReport = Duration.ZERO;
        }
        reported = states;
        return true;
    }

    private boolean sameBy(List<AgentPluginStatus> states, Function<AgentPluginStatus, Object> part) {
        return states.stream()
                .map(part)
                .toList()
                .equals(reported.stream().map(part).toList());
    }
}
