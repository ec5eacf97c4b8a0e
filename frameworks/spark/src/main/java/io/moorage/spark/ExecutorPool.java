package io.moorage.spark;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.mesos.Protos.SlaveID;

/** The wanted and the launched executors of an application, with their recent failures. Not thread-safe. */
final class ExecutorPool {
    private static final int BACKOFF_DOUBLINGS_MAX = 6;

    enum Phase {
        STARTING,
        CONNECTED,
        /** Leaving for another framework. It is not replaced before it is gone. */
        RETIRING,
        /** Stopped by its agent, and moving its data. It is replaced at once, so that the data has somewhere to go. */
        EVACUATING,
        KILLING
    }

    /**
     * An executor, with the evictions of the executors that it replaces.
     *
     * @param revocableSince its launch time, if it has revocable resources
     */
    record Member(String id, SlaveID agent, Phase phase, int evictions, Optional<Instant> revocableSince) {}

    private record Backoff(int doublings, Instant until) {}

    private final Optional<Integer> failuresMax;
    private final InstantSource clock;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<SlaveID, Backoff> backoffs = new HashMap<>();
    /** The lost executors that have no replacement yet, those with the most evictions first. */
    private final List<Replacement> replacements = new ArrayList<>();

    private final boolean revocable;
    private int target;
    private int limit = Integer.MAX_VALUE;
    private int nextId;
    private int failures;

    ExecutorPool(Optional<Integer> failuresMax, boolean revocable, InstantSource clock) {
        this.revocable = revocable;
        this.failuresMax = failuresMax;
        this.clock = clock;
    }

    void resize(int executors) {
        target = executors;
        dropSurplusReplacements();
    }

    int target() {
        return target;
    }

    /** Launches no executor beyond this number, even if the target is higher. */
    void limit(int executors) {
        limit = executors;
    }

    /** Returns the number of executors to launch; negative if there are too many. */
    int missing() {
        return Math.min(target, limit)
                - members.size()
                + in(Phase.EVACUATING, Phase.KILLING).size();
    }

    List<Member> in(Phase... phases) {
        var wanted = List.of(phases);
        return members.values().stream()
                .filter(member -> wanted.contains(member.phase()))
                .toList();
    }

    boolean contains(String id) {
        return members.containsKey(id);
    }

    boolean revocable() {
        return revocable;
    }

    boolean wants(boolean revocableResources) {
        return wanted(revocableResources) > 0;
    }

    /** Returns how many executors are missing that take revocable, or else regular, resources. It can be negative. */
    long wanted(boolean revocableResources) {
        if (!revocable) {
            return revocableResources ? 0 : missing();
        }
        var now = clock.instant();
        long taking = replacements.stream()
                .filter(replacement -> replacement.takes(revocableResources, now))
                .count();
        return revocableResources ? missing() - (replacements.size() - taking) : taking;
    }

    /** Adds an executor of a class that the pool {@link #wants}. */
    String add(SlaveID agent, boolean revocableResources) {
        var now = clock.instant();
        var replaced = replacements.stream()
                .filter(replacement -> replacement.takes(revocableResources, now))
                .findFirst();
        replaced.ifPresent(replacements::remove);
        var id = Integer.toString(nextId++);
        int evictions = replaced.map(Replacement::evictions).orElse(0);
        var revocableSince = revocableResources ? Optional.of(now) : Optional.<Instant>empty();
        members.put(id, new Member(id, agent, Phase.STARTING, evictions, revocableSince));
        return id;
    }

    /** Changes an executor's phase, and returns false if it is gone or already being stopped. */
    boolean advance(String id, Phase phase) {
        var member = members.get(id);
        if (member == null
                || member.phase() == Phase.KILLING
                || (member.phase() == Phase.EVACUATING && phase != Phase.KILLING)) {
            return false;
        }
        members.put(id, new Member(id, member.agent(), phase, member.evictions(), member.revocableSince()));
        return true;
    }

    /** Removes an executor, and returns false if it was already gone. */
    boolean remove(String id, boolean failed, boolean preempted) {
        var member = members.remove(id);
        if (member != null && revocable && (preempted || member.phase() != Phase.KILLING)) {
            replacements.add(Replacement.of(
                    member.evictions(), member.revocableSince().filter(since -> preempted), clock.instant()));
            replacements.sort(Comparator.comparingInt(Replacement::evictions).reversed());
            dropSurplusReplacements();
        }
        if (member != null && failed) {
            failures++;
            var last = backoffs.get(member.agent());
            int doublings = last == null ? 0 : Math.min(last.doublings() + 1, BACKOFF_DOUBLINGS_MAX);
            backoffs.put(member.agent(), new Backoff(doublings, clock.instant().plusSeconds(1L << doublings)));
        }
        return member != null;
    }

    private void dropSurplusReplacements() {
        replacements
                .subList(Math.min(replacements.size(), Math.max(0, missing())), replacements.size())
                .clear();
    }

    boolean isBackingOff(SlaveID agent) {
        var backoff = backoffs.get(agent);
        return backoff != null && clock.instant().isBefore(backoff.until());
    }

    void resetFailures() {
        failures = 0;
    }

    boolean hasFailedTooOften() {
        return failures >= failuresMax.orElse(Math.max(3, 2 * target))
                && in(Phase.CONNECTED).isEmpty();
    }
}
