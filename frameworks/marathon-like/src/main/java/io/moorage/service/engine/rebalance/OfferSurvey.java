package io.moorage.service.engine.rebalance;

import io.moorage.api.AgentId;
import io.moorage.api.Offer;
import io.moorage.api.Role;
import io.moorage.workload.offer.AgentOffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the free room of roles by collecting their offers for a moment. It holds no offer and reports no demand. */
public final class OfferSurvey {
    /** A role near its quota is offered one agent after another, so each new agent extends the survey. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final Duration LENGTH_MAX = Duration.ofSeconds(15);
    private static final Duration VALIDITY = Duration.ofSeconds(3);

    private final Set<Role> roles = new HashSet<>();
    private final Map<Role, Map<AgentId, AgentOffer>> offers = new HashMap<>();
    private Instant startedAt = Instant.MIN;
    private Instant endsAt = Instant.MIN;

    /** Returns whether the roles have a recent result. If not, surveys them, and passes those that need new offers to {@code revive}. */
    public boolean request(Set<Role> wanted, Instant now, Consumer<Role> revive) {
        expire(now);
        boolean running = now.isBefore(endsAt);
        if (roles.isEmpty()) {
            startedAt = now;
        } else if (!running) {
            // Other callers must first get the chance to read this result.
            return roles.containsAll(wanted);
        }
        for (var role : wanted) {
            if (roles.add(role)) {
                revive.accept(role);
                endsAt = now.plus(QUIET);
            }
        }
        return wanted.isEmpty();
    }

    public void offered(List<Offer> given, Instant now) {
        if (!now.isBefore(endsAt)) {
            return;
        }
        for (var offer : AgentOffer.combine(given, now)) {
            if (roles.contains(offer.role()) && offer.heldFor().isEmpty()) {
                var earlier = offers.computeIfAbsent(offer.role(), role -> new LinkedHashMap<>())
                        .put(offer.agentId(), offer);
                if (earlier == null && now.isBefore(startedAt.plus(LENGTH_MAX))) {
                    endsAt = now.plus(QUIET);
                }
            }
        }
    }

    /** Returns the roles whose offers are being collected. */
    public Set<Role> collecting(Instant now) {
        expire(now);
        return now.isBefore(endsAt) ? Set.copyOf(roles) : Set.of();
    }

    public boolean startedBefore(Instant time) {
        return startedAt.isBefore(time);
    }

    /** Returns a copy of the result. */
    public Map<Role, Map<AgentId, AgentOffer>> result() {
        var copy = new HashMap<Role, Map<AgentId, AgentOffer>>();
        offers.forEach((role, ofRole) -> copy.put(role, new LinkedHashMap<>(ofRole)));
        return copy;
    }

    private void expire(Instant now) {
        if (now.isAfter(endsAt.plus(VALIDITY)) || now.isBefore(startedAt)) {
            roles.clear();
            offers.clear();
            endsAt = Instant.MIN;
        }
    }
}
