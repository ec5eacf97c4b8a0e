package io.moorage.service.autoscale;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** The load of one service as its sources report it, and the instance counts that it has needed. Not stored. */
final class RecentDemand {
    /** Sources repeat a load about once a second. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    private static final Duration WINDOW_MAX = Duration.ofHours(1);

    private final Map<String, Report> reports = new HashMap<>();
    /** Later entries have smaller counts. */
    private final Deque<Need> needs = new ArrayDeque<>();

    private Instant activeAt;

    private record Report(Load load, Instant at) {}

    private record Need(int count, Instant at) {}

    /** The idle time starts now, and the present count stays for a whole window. */
    RecentDemand(int count, Instant now) {
        activeAt = now;
        need(count, now);
    }

    void report(String source, Load load, Instant now) {
        if (load.peak() > 0) {
            reports.put(source, new Report(load, now));
            activeAt = now;
        } else {
            reports.remove(source);
        }
    }

    Load load(Instant now) {
        reports.values()
                .removeIf(report -> Duration.between(report.at(), now).abs().compareTo(SILENCE_MAX) > 0);
        return reports.values().stream().map(Report::load).reduce(Load.NONE, Load::plus);
    }

    /** Restarts the idle time. */
    void active(Instant now) {
        activeAt = now;
    }

    Duration idleFor(Instant now) {
        if (load(now).current() > 0 || activeAt.isAfter(now)) {
            activeAt = now;
        }
        return Duration.between(activeAt, now);
    }

    void need(int count, Instant now) {
        needs.removeIf(need -> need.count() <= count
                || need.at().isAfter(now)
                || need.at().plus(WINDOW_MAX).isBefore(now));
        needs.add(new Need(count, now));
    }

    /** Returns the highest count that was needed within a window. */
    int needed(Duration window, Instant now) {
        return needs.stream()
                .filter(need -> !need.at().plus(window).isBefore(now))
                .findFirst()
                .map(Need::count)
                .orElse(0);
    }

    void forgetNeeds() {
        needs.clear();
    }
}
