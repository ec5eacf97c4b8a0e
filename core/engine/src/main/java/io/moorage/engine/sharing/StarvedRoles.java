package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.engine.explain.StarvedNote;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.DecidedRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * Since when which role is starved, which agents are kept for it, and when it is time to look again. Mutable; belongs to the loop of the
 * leader and ends with it: the next one gives every role its time anew, and so does what was ended for it.
 */
public final class StarvedRoles {
    /** Roles that one look plans for: each plan goes through all tasks. */
    static final int PLANS_MAX = 10;

    private static final Duration LOOK_INTERVAL_MAX = Duration.ofSeconds(5);
    private static final Duration LOOK_INTERVAL_MIN = Duration.ofMillis(20);
    private static final int LOOKS_PER_WAIT = 4;

    private final Optional<Duration> preemptAfter;
    private final Map<Role, Starvation> starvations = new HashMap<>();
    private final Map<AgentId, Nomination> nominations = new HashMap<>();
    private PMap<Role, DecidedRole> followed = HashTreePMap.empty();
    private boolean promises;
    private @Nullable Instant nextLook;

    /** An agent that is kept for a role, until then at the latest. */
    record Nomination(Role role, Instant until) {}

    /** How it goes with one role. */
    static final class Starvation {
        private Instant since;
        private Instant waitingSince;
        private int preempted;
        private StarvedNote note;

        Starvation(Role role, Instant since) {
            this.since = since;
            waitingSince = since;
            note = new StarvedNote(
                    role, since, 0, since, "the role has not been starved long enough to trigger preemption");
        }

        boolean waitedFor(Duration preemptAfter, Instant now) {
            return !waitingSince.plus(preemptAfter).isAfter(now);
        }

        /** Tasks are ended for it, and it waits anew for what they held. */
        void preempts(int tasks, Instant now) {
            preempted += tasks;
            waitingSince = now;
        }

        void note(Role role, Instant now, String sentence) {
            note = new StarvedNote(role, since, preempted, now, sentence);
        }
    }

    /** @param preemptAfter absent: nobody is ever preempted */
    public StarvedRoles(Optional<Duration> preemptAfter) {
        this.preemptAfter = preemptAfter;
    }

    /** Begins to look when there is somebody to look for. To be called after each turn. */
    @SuppressWarnings("ReferenceEquality") // the map is a new one whenever anything is decided
    public void follow(Decided decided, Instant now) {
        if (preemptAfter.isEmpty() || decided.roles() == followed) {
            return;
        }
        followed = decided.roles();
        promises = decided.roles().values().stream()
                .anyMatch(role -> !role.quota().guarantees().isEmpty());
        if (nextLook == null && wanted()) {
            nextLook = now.plus(interval());
        }
    }

    /** Keeps every waiting time when the clock is stepped. */
    public void shift(Duration step) {
        nextLook = nextLook == null ? null : nextLook.plus(step);
        nominations.replaceAll(
                (agent, old) -> new Nomination(old.role(), old.until().plus(step)));
        starvations.forEach((role, starvation) -> {
            starvation.since = starvation.since.plus(step);
            starvation.waitingSince = starvation.waitingSince.plus(step);
            starvation.note(role, starvation.note.at().plus(step), starvation.note.sentence());
        });
    }

    private boolean wanted() {
        return promises || !nominations.isEmpty();
    }

    private Duration interval() {
        var part = preemptAfter.orElseThrow().dividedBy(LOOKS_PER_WAIT);
        return part.compareTo(LOOK_INTERVAL_MAX) > 0
                ? LOOK_INTERVAL_MAX
                : part.compareTo(LOOK_INTERVAL_MIN) < 0 ? LOOK_INTERVAL_MIN : part;
    }

    /** When to look next; absent while nobody is promised anything, or never. */
    public Optional<Instant> nextLook() {
        return Optional.ofNullable(nextLook);
    }

    void looked(Instant now) {
        nextLook = wanted() ? now.plus(interval()) : null;
    }

    /** What was done for the nearest of that role and those above it that is starved. */
    public Optional<StarvedNote> note(Role role) {
        return starvations.entrySet().stream()
                .filter(entry -> role.within(entry.getKey()))
                .max(Map.Entry.comparingByKey(Role.BY_TREE))
                .map(entry -> entry.getValue().note);
    }

    /** Those are starved, and nobody else. */
    void starved(List<Role> roles, Instant now) {
        starvations.keySet().retainAll(roles);
        roles.forEach(role -> starvations.computeIfAbsent(role, one -> new Starvation(one, now)));
    }

    Starvation of(Role role) {
        var known = starvations.get(role);
        if (known == null) {
            throw new IllegalStateException("Role '%s' is not starved.".formatted(role.value()));
        }
        return known;
    }

    boolean isStarved(Role role) {
        return starvations.containsKey(role);
    }

    /** Those for which tasks may be ended now; of too many those that were planned for the longest ago. */
    Set<Role> due(Instant now) {
        return starvations.entrySet().stream()
                .filter(entry -> entry.getValue().waitedFor(preemptAfter.orElseThrow(), now))
                .sorted(Comparator.comparing((Map.Entry<Role, Starvation> entry) ->
                                entry.getValue().note.at())
                        .thenComparing(Map.Entry::getKey, Role.BY_TREE))
                .limit(PLANS_MAX)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    Map<AgentId, Nomination> nominations() {
        return nominations;
    }

    Map<AgentId, Role> nominated() {
        var roles = new HashMap<AgentId, Role>();
        nominations.forEach((agent, nomination) -> roles.put(agent, nomination.role()));
        return roles;
    }

    public boolean isNominated(AgentId agentId) {
        return nominations.containsKey(agentId);
    }
}
