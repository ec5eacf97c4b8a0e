package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.io.FakeIo;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The time of a test host, which fires the scheduler's timers and request timeouts in order. */
final class SimClock {
    private static final int FIRINGS_MAX = 20_000;

    private final Map<String, Instant> timers = new TreeMap<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    Instant now() {
        return now;
    }

    void setTimer(String name, Instant at) {
        timers.put(name, at);
    }

    void cancelTimer(String name) {
        timers.remove(name);
    }

    void cancelTimers() {
        timers.clear();
    }

    void advance(Duration duration, FakeIo io, Consumer<String> fire) {
        var end = now.plus(duration);
        for (int fired = 0; ; fired++) {
            assertThat(fired).as("timers must not fire in an endless loop").isLessThan(FIRINGS_MAX);
            var deadline = io.nextDeadline();
            var timer = timers.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .map(Map.Entry::copyOf)
                    .filter(entry -> entry.getValue().isBefore(deadline));
            var next = timer.map(Map.Entry::getValue).orElse(deadline);
            if (next.isAfter(end)) {
                break;
            }
            now = next.isAfter(now) ? next : now;
            if (timer.isPresent()) {
                timers.remove(timer.get().getKey());
                fire.accept(timer.get().getKey());
            } else {
                io.expire(now);
            }
        }
        now = end;
    }
}
