package io.moorage.spark;

import io.moorage.spark.ExecutorPool.Member;
import io.moorage.spark.ExecutorPool.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.mesos.Protos.SlaveID;

/** The choice of the executors to give up for other frameworks, and of when to ask for them again. Not thread-safe. */
final class Handover {
    /** How long the master waits for an accepted release before it asks again. */
    private static final Duration ACCEPTED_FOR = Duration.ofMinutes(10);

    /** How an executor leaves, starting with the cheapest way. */
    enum Exit {
        /** It was already retiring. */
        UNDER_WAY,
        /** Spark does not know it yet. */
        CANCEL,
        /** It has neither work nor needed data. */
        STOP,
        /** It finishes its tasks and migrates its data. */
        DECOMMISSION
    }

    record Departure(String executorId, Exit exit) {}

    private final ExecutorPool pool;
    private final Activity activity;
    private final int minimum;
    private final InstantSource clock;
    private final Set<String> pinned = new HashSet<>();
    private final Map<String, Instant> promisedUntil = new HashMap<>();
    private int formerSize;

    Handover(ExecutorPool pool, Activity activity, int minimum, InstantSource clock) {
        this.pool = pool;
        this.activity = activity;
        this.minimum = minimum;
        this.clock = clock;
    }

    /** Returns whether a new executor belongs to the minimum. The master must know, or it would ask for more than can leave. */
    boolean pin(String executorId) {
        pinned.removeIf(id -> !pool.contains(id));
        return pinned.size() < minimum && pinned.add(executorId);
    }

    /** Chooses at most {@code count} executors on an agent, and marks those that Spark knows as retiring. */
    List<Departure> release(SlaveID agent, int count, boolean idleOnly, Set<String> withData) {
        promisedUntil
                .entrySet()
                .removeIf(promise ->
                        !pool.contains(promise.getKey()) || !clock.instant().isBefore(promise.getValue()));
        var candidates = pool.in(Phase.STARTING, Phase.CONNECTED, Phase.RETIRING).stream()
                .filter(member -> member.agent().equals(agent))
                .filter(member -> !pinned.contains(member.id()) && !promisedUntil.containsKey(member.id()))
                .map(member -> new Departure(member.id(), exit(member, withData)))
                .filter(departure -> !idleOnly || departure.exit() == Exit.STOP)
                .sorted(Comparator.comparing(Departure::exit)
                        .thenComparing(departure -> !activity.isIdle(departure.executorId())))
                .toList();
        int size = pool.in(Phase.STARTING, Phase.CONNECTED).size();
        int spare = size - Math.max(minimum, idleOnly ? activity.needed() : 0);
        // Running jobs need an executor, and so does data that migrates.
        boolean keepOne = activity.isBusy() || !withData.isEmpty();
        int spareConnected = pool.in(Phase.CONNECTED).size() - (keepOne ? 1 : 0);
        var chosen = new ArrayList<Departure>();
        for (var departure : candidates) {
            boolean connected = departure.exit() == Exit.STOP || departure.exit() == Exit.DECOMMISSION;
            boolean allowed = departure.exit() == Exit.UNDER_WAY || (spare > 0 && (!connected || spareConnected > 0));
            if (chosen.size() < count && allowed) {
                chosen.add(departure);
                promisedUntil.put(departure.executorId(), clock.instant().plus(ACCEPTED_FOR));
                spare -= departure.exit() == Exit.UNDER_WAY ? 0 : 1;
                if (connected) {
                    spareConnected--;
                    pool.advance(departure.executorId(), Phase.RETIRING);
                }
            }
        }
        if (!chosen.isEmpty()) {
            formerSize = Math.max(formerSize, size);
            activity.resetPeak();
        }
        return chosen;
    }

    /** Lets retiring executors answer new requests, because the master no longer counts on them. */
    void forgetPromises(List<Departure> departures) {
        departures.forEach(departure -> promisedUntil.remove(departure.executorId()));
    }

    void forgetPromises() {
        promisedUntil.clear();
    }

    /** Returns the most executors to ask for. After a release, that is only as many as have work. */
    int limit() {
        return formerSize == 0 ? Integer.MAX_VALUE : Math.max(minimum, activity.peak());
    }

    /** Returns the number of executors before the releases, or 0 if there were none. */
    int formerSize() {
        return formerSize;
    }

    void liftLimit() {
        formerSize = 0;
    }

    private Exit exit(Member member, Set<String> withData) {
        return switch (member.phase()) {
            case RETIRING, EVACUATING, KILLING -> Exit.UNDER_WAY;
            case STARTING -> Exit.CANCEL;
            case CONNECTED ->
                activity.isIdle(member.id()) && !withData.contains(member.id()) ? Exit.STOP : Exit.DECOMMISSION;
        };
    }
}
