package io.moorage.master.plugins.status;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;

/** The most recent stops of one plugin on this master. Not thread-safe. */
public final class StopHistory {
    private static final int STOPS_MAX = 10;

    private final ArrayDeque<PluginStatus.Stop> stops = new ArrayDeque<>();
    private String summary = "";

    public void add(Instant at, String reason) {
        var stop = new PluginStatus.Stop(at.truncatedTo(ChronoUnit.SECONDS), reason);
        stops.addFirst(stop);
        if (stops.size() > STOPS_MAX) {
            stops.removeLast();
        }
        summary = "Last stopped at %s: %s".formatted(stop.at(), reason);
    }

    /** Keeps the last stop out of the summary, because it was not a failure. */
    public void markExpected() {
        summary = "";
    }

    /** Describes the last stop if it was a failure; otherwise empty. */
    public String summary() {
        return summary;
    }

    public List<PluginStatus.Stop> newestFirst() {
        return List.copyOf(stops);
    }
}
