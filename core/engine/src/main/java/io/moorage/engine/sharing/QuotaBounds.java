package io.moorage.engine.sharing;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.preemption.Guarantees;
import io.moorage.engine.preemption.Surplus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What limits and other roles' guarantees let a role take, now or after some tasks have ended. Ordinary offers do not count. */
final class QuotaBounds {
    private static final long UNLIMITED = Long.MAX_VALUE / 4;

    private final Axes axes;
    private final Guarantees guarantees;
    private final long[] free;
    /** The room under each limit. It is negative where this pass has promised more than is free yet. */
    private final TreeMap<Role, long[]> room = new TreeMap<>(Role.BY_TREE);

    private final Map<Role, long[]> owed = new TreeMap<>(Role.BY_TREE);
    private final Map<Role, Resources> heldByGuaranteed;

    QuotaBounds(ClusterState state, Axes axes, long[] free) {
        this.axes = axes;
        this.free = free.clone();
        var roles = state.decided().roles();
        guarantees = new Guarantees(roles);
        if (roles.values().stream().allMatch(role -> role.quota().equals(Quota.NONE))) {
            heldByGuaranteed = Map.of();
            return;
        }
        var holdings = Holdings.of(state);
        heldByGuaranteed = guarantees.within(holdings.used());
        guarantees
                .within(holdings.reserved())
                .forEach((role, amounts) -> heldByGuaranteed.merge(role, amounts, Resources::plus));
        guarantees.owed(heldByGuaranteed).forEach((role, amounts) -> owed.put(role, axes.plain(amounts)));
        for (var role : roles.values()) {
            if (!role.quota().limits().isEmpty()) {
                var left = axes.plain(holdings.usedWithin(role.role()));
                Arrays.setAll(
                        left,
                        i -> Math.min(UNLIMITED, role.quota().limit(axes.names().get(i))) - left[i]);
                room.put(role.role(), left);
            }
        }
    }

    QuotaBounds(QuotaBounds original) {
        axes = original.axes;
        guarantees = original.guarantees;
        free = original.free.clone();
        heldByGuaranteed = original.heldByGuaranteed;
        original.room.forEach((role, left) -> room.put(role, left.clone()));
        owed.putAll(original.owed);
    }

    /** Returns what the role may take once the tasks have ended. */
    long[] bound(Role role, List<Running> ended) {
        var bound = axes.zero();
        Arrays.fill(bound, UNLIMITED);
        if (!owed.isEmpty()) {
            bound = inScope(role, Optional.empty(), free, ended);
        }
        for (var scope : room.entrySet()) {
            if (role.within(scope.getKey())) {
                bound = Vectors.min(bound, inScope(role, Optional.of(scope.getKey()), scope.getValue(), ended));
            }
        }
        return bound;
    }

    /** @param scope a role with a limit, or empty for the cluster */
    private long[] inScope(Role role, Optional<Role> scope, long[] left, List<Running> ended) {
        var all = left;
        for (var task : ended) {
            all = scope.isEmpty() || task.task.role().within(scope.get()) ? Vectors.plus(all, task.frees) : all;
        }
        var kept = owedTo(other -> scope.isEmpty() || (other.within(scope.get()) && !other.equals(scope.get())));
        var own = owedTo(other ->
                role.within(other) && (scope.isEmpty() || (other.within(scope.get()) && !other.equals(scope.get()))));
        var bound = Vectors.min(Vectors.minus(all, axes.zero()), Vectors.plus(Vectors.minus(all, kept), own));
        for (int i = 0; i < bound.length && scope.isEmpty(); i++) {
            bound[i] = kept[i] == own[i] ? UNLIMITED : bound[i];
        }
        return bound;
    }

    private long[] owedTo(Predicate<Role> roles) {
        var sum = axes.zero();
        for (var entry : owed.entrySet()) {
            sum = roles.test(entry.getKey()) ? Vectors.plus(sum, entry.getValue()) : sum;
        }
        return sum;
    }

    /** Returns the nearest of the role and its ancestors whose limit leaves too little for the need. */
    Optional<Role> shortLimit(Role role, long[] need) {
        return room.descendingMap().entrySet().stream()
                .filter(scope -> role.within(scope.getKey())
                        && !Vectors.covers(
                                inScope(role, Optional.of(scope.getKey()), scope.getValue(), List.of()), need))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns whether the role, or an ancestor, is short of its guarantee in one of the needed resources. */
    boolean owes(Role role, long[] need) {
        return !owed.isEmpty() && Vectors.overlap(owedTo(role::within), need);
    }

    /** Returns what the given roles lack of their guarantees, without those that include the holder. */
    long[] owedBeside(Collection<Role> roles, Role holder) {
        return owedTo(other -> !holder.within(other) && roles.stream().anyMatch(role -> role.within(other)));
    }

    /** Sets free resources aside for a hold, so that they do not count as room for guarantees. A negative sign returns them. */
    void setAside(long[] amounts, int sign) {
        Arrays.setAll(free, i -> free[i] - sign * amounts[i]);
    }

    void take(Role role, long[] amounts) {
        setAside(amounts, 1);
        room.forEach((scope, left) -> Arrays.setAll(left, i -> left[i] - (role.within(scope) ? amounts[i] : 0)));
        var rest = amounts;
        for (var entry : new ArrayList<>(owed.entrySet()).reversed()) {
            if (role.within(entry.getKey())) {
                var before = entry.getValue();
                entry.setValue(Vectors.minus(before, rest));
                rest = Vectors.minus(rest, before);
            }
        }
    }

    /** Returns what other roles can lose to the receiver without falling below their guarantees. */
    Surplus surplus(Role receiver, List<Running> leaving) {
        var held = new HashMap<>(heldByGuaranteed);
        for (var task : leaving) {
            held.replaceAll((role, amounts) ->
                    task.task.role().within(role) ? amounts.minusUpTo(axes.resources(task.frees)) : amounts);
        }
        return new Surplus(guarantees, receiver, held);
    }

    boolean isEmpty() {
        return room.isEmpty() && owed.isEmpty();
    }

    Optional<Role> nearestLimit(Role role) {
        return room.descendingKeySet().stream().filter(role::within).findFirst();
    }
}
