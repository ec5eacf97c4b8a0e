package io.moorage.workload.demand;

import io.moorage.api.Experimental;
import io.moorage.api.demand.Demand;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.clock.ClockCorrection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A reporter of a framework's waiting work. It sends only what has changed, and everything again after a subscription.
 * Workloads beyond {@link Demand#PER_FRAMEWORK_MAX} are reported as others end.
 *
 * <p>Pass every event to {@link #on}, call {@link #set} whenever a workload's waiting tasks may have changed, and end
 * each turn with {@link #settle}. Report all waiting work: the master preempts nothing for the rest.
 */
@Experimental
public final class DemandReporter {
    /** The timer that continues a report which is too large for one batch. The scheduler need not handle it. */
    public static final String TIMER = "moorage.demand";

    /** The limit on the total {@link #weight} of one report, which keeps it below about 1 MiB. */
    static final int WEIGHT_MAX = 10_000;

    private static final int SHAPE_WEIGHT = 10;

    private final SeenAgents agents = new SeenAgents();
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Demand> reported = new HashMap<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private final Set<String> overLimit = new LinkedHashSet<>();
    private final Set<String> dependOnAgents = new LinkedHashSet<>();
    private boolean subscribed;
    private boolean firstReport;
    private Instant lastTurn = Instant.MIN;

    /** The description of one workload's waiting tasks. It is read at the end of a turn. */
    @Experimental
    @FunctionalInterface
    public interface Source {
        /**
         * Returns the demand, or empty if the master can do nothing for the tasks.
         *
         * @param since when the workload began to wait, or last started a task
         */
        Optional<Demand> demand(Instant since);
    }

    private record Entry(Source source, Instant since, Instant began) {}

    /** Returns the agents that the framework has been offered, for a {@link ShapeBuilder}. */
    public SeenAgents agents() {
        return agents;
    }

    /** Observes an event. */
    public void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            subscribed = true;
            firstReport = true;
            reported.clear();
            overLimit.clear();
            changed.addAll(entries.keySet());
        } else if (agents.observe(event, turn.now())) {
            changed.addAll(dependOnAgents);
        }
    }

    /** Records that a workload waits, or that its waiting tasks have changed. The ID must be that of its demand. */
    public void set(Turn turn, String id, Source source) {
        var known = entries.get(id);
        entries.put(
                id,
                new Entry(
                        source,
                        known == null ? turn.now() : known.since(),
                        known == null ? turn.now() : known.began()));
        changed.add(id);
    }

    /** Records that a task of the workload was launched, so that its other tasks go to the back of the line. */
    public void started(Turn turn, String id) {
        if (entries.computeIfPresent(id, (same, known) -> new Entry(known.source(), turn.now(), known.began()))
                != null) {
            changed.add(id);
        }
    }

    /** Returns since when a workload has had waiting tasks without a break, or the time of the turn if it has none. */
    public Instant waitingSince(Turn turn, String id) {
        var entry = entries.get(id);
        return entry == null ? turn.now() : entry.began();
    }

    /** Records that a workload no longer waits. */
    public void remove(String id) {
        if (entries.remove(id) != null) {
            changed.add(id);
        }
    }

    /** Sends the changes, if there are any. It does nothing before the first subscription. */
    public void settle(Turn turn) {
        correctForClock(turn.now());
        agents.use(turn.volumes());
        if (!turn.volumes().changedRoles().isEmpty()) {
            changed.addAll(dependOnAgents);
        }
        if (!subscribed || !(firstReport || pending())) {
            return;
        }
        var demands = new ArrayList<Demand>();
        var ended = new ArrayList<String>();
        for (int weight = 0; weight < WEIGHT_MAX && pending(); ) {
            var id = (changed.isEmpty() ? overLimit : changed).iterator().next();
            changed.remove(id);
            weight += update(id, demands, ended);
        }
        if (firstReport || !demands.isEmpty() || !ended.isEmpty()) {
            turn.call(new SchedulerCall.ReportDemand(demands, ended, firstReport));
        }
        firstReport = false;
        if (pending()) {
            turn.call(new SchedulerCall.SetTimer(TIMER, turn.now()));
        }
    }

    private boolean pending() {
        return !changed.isEmpty() || (!overLimit.isEmpty() && reported.size() < Demand.PER_FRAMEWORK_MAX);
    }

    /** Adds a workload's change to the report, and returns its weight. */
    private int update(String id, List<Demand> demands, List<String> ended) {
        boolean full = reported.size() >= Demand.PER_FRAMEWORK_MAX;
        if (full && entries.containsKey(id) && !reported.containsKey(id)) {
            overLimit.add(id);
            return 0;
        }
        overLimit.remove(id);
        var demand = read(id);
        if (demand.isEmpty()) {
            return reported.remove(id) != null && ended.add(id) ? 1 : 0;
        }
        if (demand.get().equals(reported.put(id, demand.get()))) {
            return 0;
        }
        demands.add(demand.get());
        return weight(demand.get());
    }

    private Optional<Demand> read(String id) {
        long readsBefore = agents.reads();
        var demand = Optional.ofNullable(entries.get(id))
                .flatMap(entry -> entry.source().demand(entry.since()));
        if (demand.isPresent() && !demand.get().id().equals(id)) {
            throw new IllegalStateException("Workload '%s' has a demand with the ID '%s'."
                    .formatted(id, demand.get().id()));
        }
        if (agents.reads() == readsBefore) {
            dependOnAgents.remove(id);
        } else {
            dependOnAgents.add(id);
        }
        return demand;
    }

    /** Estimates the encoded size in units of 100 bytes. */
    private static int weight(Demand demand) {
        int weight = demand.replaces().size() + demand.id().length() / 100;
        for (var shape : demand.shapes()) {
            var choice = shape.agents();
            weight += SHAPE_WEIGHT + choice.only().size() + choice.except().size();
            for (var group : choice.constraints().groups()) {
                weight += group.constraints().toString().length() / 50;
            }
        }
        return weight;
    }

    /** The master ignores a demand that begins in the future, as all would after the clock is set back. */
    private void correctForClock(Instant now) {
        if (lastTurn.isAfter(now.plus(ClockCorrection.TOLERANCE))) {
            entries.replaceAll((id, entry) -> entry.since().isAfter(now) ? new Entry(entry.source(), now, now) : entry);
            changed.addAll(entries.keySet());
        }
        lastTurn = now;
    }
}
