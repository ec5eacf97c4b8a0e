package io.moorage.workload.route;

import io.moorage.api.Experimental;
import io.moorage.api.discovery.RouteStatus;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.scheduler.SchedulerCall.PublishRoutes;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Keeps the catalog up to date with the routes of one kind, and remembers what the catalog reports. The framework needs the label
 * {@link RoutedWorkload#LABEL}.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class RoutePublisher {
    private static final int WORKLOADS_PER_CALL = 100;

    private final String prefix;
    private final Map<String, RoutedWorkload> published = new HashMap<>();
    private final Map<String, RouteStatus> statuses = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();
    private boolean subscribed;
    private boolean listDue;

    public RoutePublisher(String kind) {
        prefix = kind + ":";
    }

    /** Notes that a workload's routes or ready tasks may have changed, or that it was removed. */
    public void changed(String id) {
        changed.add(id);
    }

    /** Starts the complete list, which must follow each subscription. */
    public void subscribed(Collection<String> ids) {
        published.clear();
        changed.addAll(ids);
        subscribed = true;
        listDue = true;
    }

    /** Takes a report, and returns the IDs of the workloads that have had a request. */
    public List<String> on(SchedulerEvent.RoutesReported event) {
        var used = new ArrayList<String>();
        for (var status : event.workloads()) {
            var id = status.name().startsWith(prefix) ? status.name().substring(prefix.length()) : "";
            if (published.containsKey(id)) {
                statuses.put(id, status);
                if (status.inUse()) {
                    used.add(id);
                }
            }
        }
        return used;
    }

    /** Returns whether every request through a proxy for the workload would be reported. */
    public boolean seesRequests(String id) {
        return !published.containsKey(id)
                || Optional.ofNullable(statuses.get(id))
                        .filter(RouteStatus::counted)
                        .isPresent();
    }

    /** Adds a workload's URLs to its report, and the reasons why a route gets no requests. */
    public Workload describe(String id, Workload report) {
        var status = statuses.get(id);
        if (status != null) {
            status.urls().forEach(url -> report.endpoint("url", url));
            status.problems().forEach(report::fault);
            if (status.urls().isEmpty() && status.problems().isEmpty()) {
                report.note("No proxy serves its routes. Start one with 'moor proxy'.");
            }
        }
        return report;
    }

    /** Publishes the turn's changes. The function returns a workload's current routes, if it has any. */
    public void settle(Turn turn, Function<String, Optional<RoutedWorkload>> current) {
        if (!subscribed || (changed.isEmpty() && !listDue)) {
            return;
        }
        var workloads = new ArrayList<RoutedWorkload>();
        var removed = new ArrayList<String>();
        for (var id : changed) {
            var workload = current.apply(id);
            if (workload.isEmpty() && published.remove(id) != null) {
                statuses.remove(id);
                removed.add(prefix + id);
            }
            workload.filter(now -> !now.equals(published.put(id, now))).ifPresent(workloads::add);
            if (workloads.size() == WORKLOADS_PER_CALL) {
                turn.call(new PublishRoutes(workloads, List.of(), false));
                workloads.clear();
            }
        }
        changed.clear();
        if (listDue || !workloads.isEmpty() || !removed.isEmpty()) {
            turn.call(new PublishRoutes(workloads, removed, listDue));
        }
        listDue = false;
    }
}
