package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferTerms.Revocable;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerCall.Suppress;
import io.moorage.api.scheduler.SchedulerCall.UpdateFramework;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A controller of a framework's demand for offers. It subscribes to the roles of the framework's workloads, suppresses
 * roles with nothing to launch, and revives roles, clearing their filters, when demand grows. It asks for
 * revocable resources only in roles with revocable workloads.
 */
@Experimental
public final class OfferDemand {
    /**
     * The minimum interval between revive calls. Each costs the master an allocation cycle; this interval limits the
     * load without a noticeable delay.
     */
    public static final Duration REVIVE_EVERY_MIN = Duration.ofMillis(10);

    private final FrameworkInfo framework;
    private final RoleUse use;
    private final Predicate<Role> regularWaits;
    private final Set<Role> suppressed = new HashSet<>();
    private final Set<Role> wanted = new HashSet<>();
    private Set<Role> member;
    private Map<Role, Revocable> revocable = Map.of();
    private Instant reviveNotBefore = Instant.MIN;

    /**
     * Creates a controller with no suppressed roles.
     *
     * @param framework the description with which the framework subscribes
     * @param use the roles that the framework needs
     */
    public OfferDemand(FrameworkInfo framework, RoleUse use) {
        this(framework, use, role -> true);
    }

    /**
     * Creates a controller that keeps the master from preempting tasks for revocable work.
     *
     * @param regularWaits whether a regular task is among the ready launches of a role
     */
    public OfferDemand(FrameworkInfo framework, RoleUse use, Predicate<Role> regularWaits) {
        this.regularWaits = regularWaits;
        this.framework = framework;
        this.use = use;
        member = Set.copyOf(framework.roles());
    }

    /** Resets the state after a subscription, because the master does not retain earlier demand. */
    public void subscribed() {
        member = Set.copyOf(framework.roles());
        revocable = Map.of();
        suppressed.clear();
        wanted.clear();
        wanted.addAll(use.roles());
    }

    /** Updates demand from the launch queue. Call this at the end of every turn while subscribed. */
    public void settle(Turn turn, LaunchQueue<?> queue) {
        settle(turn, queue.readyRoles(), queue.takeGrown());
    }

    /**
     * Sends any needed update, suppress and revive calls. Call this at the end of every turn while subscribed.
     *
     * @param ready the roles with launches that wait only for an offer
     * @param grown the roles whose demand has grown since the previous turn
     */
    public void settle(Turn turn, Set<Role> ready, Set<Role> grown) {
        join(turn, ready);
        wanted.addAll(grown);
        var idle = new HashSet<Role>();
        for (var role : use.roles()) {
            if (!ready.contains(role)) {
                wanted.remove(role);
                if (suppressed.add(role)) {
                    idle.add(role);
                }
            } else if (suppressed.contains(role)
                    || turn.volumes().changedRoles().contains(role)) {
                wanted.add(role);
            }
        }
        if (!idle.isEmpty()) {
            turn.call(new Suppress(idle));
        }
        if (!wanted.isEmpty() && !turn.now().isBefore(reviveNotBefore)) {
            turn.call(new Revive(wanted));
            suppressed.removeAll(wanted);
            wanted.clear();
            reviveNotBefore = turn.now().plus(REVIVE_EVERY_MIN);
        }
    }

    private void join(Turn turn, Set<Role> ready) {
        var roles = use.roles();
        var kinds = revocableKinds(ready);
        if (!roles.equals(member) || !kinds.equals(revocable)) {
            var info = framework.in(List.copyOf(roles));
            var terms = new HashMap<>(info.offerTerms());
            kinds.forEach((role, kind) -> {
                terms.put(role, info.offerTerms(role).with(kind));
                if (!revocable.containsKey(role)) {
                    wanted.add(role);
                }
            });
            revocable = kinds;
            turn.call(new UpdateFramework(info.with(terms)));
            suppressed.retainAll(roles);
            wanted.retainAll(roles);
        }
        member = roles;
    }

    /** A role without ready launches keeps its terms, because the master stores each update. */
    private Map<Role, Revocable> revocableKinds(Set<Role> ready) {
        var kinds = new HashMap<Role, Revocable>();
        for (var role : use.revocableRoles()) {
            if (ready.contains(role)) {
                kinds.put(role, regularWaits.test(role) ? Revocable.IDLE : Revocable.IDLE_ONLY);
            } else {
                kinds.put(role, revocable.getOrDefault(role, Revocable.IDLE_ONLY));
            }
        }
        return kinds;
    }

    /** Returns the time at which a revive call delayed by the rate limit is due. */
    public Optional<Instant> nextRevival() {
        return wanted.isEmpty() ? Optional.empty() : Optional.of(reviveNotBefore);
    }
}
