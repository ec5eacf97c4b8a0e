package io.moorage.cli.events;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Assigns times to past changes, because the event stream has none. A time comes from the master's {@link ChangeHistory}
 * or from the change itself, and is otherwise estimated from the nearest change that has one.
 */
public final class Timeline {
    private record Timing(DescribedChange change, Optional<Instant> exact, Instant next) {}

    private Timeline() {}

    /** Returns the lines for changes that are in stream order. Bookkeeping is included only with {@code all}. */
    public static List<EventLine> of(List<DescribedChange> changes, ChangeHistory history, Instant now, boolean all) {
        var lines = new ArrayList<EventLine>();
        Optional<Instant> previous = Optional.empty();
        for (var timing : timings(changes, history, now)) {
            var change = timing.change();
            // A status update soon follows a launch or kill. Other changes tend to follow their cause.
            Instant estimate = isAboutTask(change) ? timing.next() : previous.orElse(timing.next());
            if (all || !change.bookkeeping()) {
                lines.add(new EventLine(
                        timing.exact().orElse(estimate), timing.exact().isEmpty(), change.notice()));
            }
            if (timing.exact().isPresent()) {
                previous = timing.exact();
            }
        }
        return lines;
    }

    /** Works backwards, because the history and the stream end together but may start at different changes. */
    private static List<Timing> timings(List<DescribedChange> changes, ChangeHistory history, Instant now) {
        var timings = new ArrayList<Timing>();
        Instant next = now;
        for (var change : changes.reversed()) {
            var exact = change.bookkeeping() || isAboutTask(change)
                    ? change.at()
                    : history.takeLatestTime(change.notice()).or(change::at);
            timings.add(new Timing(change, exact, next));
            next = exact.orElse(next);
        }
        return timings.reversed();
    }

    private static boolean isAboutTask(DescribedChange change) {
        return change.notice().isAboutTask();
    }
}
