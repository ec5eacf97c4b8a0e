package io.moorage.engine.allocation;

import io.moorage.api.Role;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The planner's access to a {@link QuotaLedger}: what limits and guarantees let a role take, now or after some tasks have ended.
 * It addresses roles by name, and amounts are vectors of thousandths. Offers count only if the caller takes them.
 */
public final class QuotaBounds {
    private static final long UNLIMITED = Long.MAX_VALUE / 4;
    private static final int NONE = RoleQuotas.NONE;

    private final RoleQuotas quotas;
    private final Map<Role, Integer> numbers;
    private final QuotaLedger ledger;
    private final int width;

    /** A task whose resources count against its role's quota. */
    public interface Holder {
        Role role();

        long[] amounts();
    }

    /** Counts the tasks and reservations of the state. {@code names} are the resources of the vectors. */
    public QuotaBounds(ClusterState state, List<String> names, long[] free) {
        quotas = new RoleQuotas();
        quotas.follow(state.decided().roles());
        numbers = new HashMap<>();
        IntStream.range(0, quotas.size()).forEach(number -> numbers.put(quotas.role(number), number));
        ledger = new QuotaLedger(quotas, names);
        width = names.size();
        if (!quotas.isEmpty()) {
            var holdings = Holdings.of(state);
            for (var byRole : List.of(holdings.used(), holdings.reserved())) {
                byRole.forEach((role, held) -> {
                    var amounts = names.stream().mapToLong(held::thousandths).toArray();
                    take(role, amounts);
                    ledger.addFree(amounts);
                });
            }
        }
        ledger.addFree(free);
    }

    public QuotaBounds(QuotaBounds original) {
        quotas = original.quotas;
        numbers = original.numbers;
        ledger = new QuotaLedger(original.ledger);
        width = original.width;
    }

    /** Returns a copy in which these tasks have ended. */
    public QuotaBounds without(Collection<? extends Holder> ended) {
        var copy = new QuotaBounds(this);
        if (!quotas.isEmpty()) {
            ended.forEach(copy::release);
        }
        return copy;
    }

    /** Returns what the role may take once the tasks have ended. Free resources limit it only where others are owed some. */
    public long[] bound(Role role, Collection<? extends Holder> ended) {
        if (!ended.isEmpty() && !quotas.isEmpty()) {
            return without(ended).bound(role, List.of());
        }
        int number = numberOf(role);
        return vector(i -> Math.min(UNLIMITED, ledger.bound(number, i, ledger.kept(NONE, i) > ledger.owed(number, i))));
    }

    /** Returns the nearest of the role and its ancestors whose limit leaves too little for the need. */
    public Optional<Role> shortLimit(Role role, long[] need) {
        var own = new long[width];
        for (int at = numberOf(role); at != NONE; at = quotas.above(at)) {
            for (int i = 0; i < width; i++) {
                if (need[i] > 0 && ledger.missing(at, i, need[i], own[i]) > 0) {
                    return Optional.of(quotas.role(at));
                }
                own[i] += ledger.own(at, i);
            }
        }
        return Optional.empty();
    }

    public Optional<Role> nearestLimit(Role role) {
        return lineage(role)
                .filter(number -> !quotas.quota(number).limits().isEmpty())
                .mapToObj(quotas::role)
                .findFirst();
    }

    /** Returns whether the role, or an ancestor, is short of its guarantee in one of the needed resources. */
    public boolean owes(Role role, long[] need) {
        int number = numberOf(role);
        return number != NONE && IntStream.range(0, width).anyMatch(i -> need[i] > 0 && ledger.owed(number, i) > 0);
    }

    /** Returns what the role lacks of its own guarantee, beyond what the roles below it lack. */
    public long[] owedTo(Role role) {
        var number = numbers.get(role);
        return number == null ? new long[width] : vector(i -> ledger.own(number, i));
    }

    /** Returns what the given roles and their ancestors lack of their guarantees, without those that include the holder. */
    public long[] owedBeside(Collection<Role> roles, Role holder) {
        var owed = roles.stream()
                .flatMapToInt(this::lineage)
                .distinct()
                .filter(number -> !holder.within(quotas.role(number)))
                .toArray();
        return vector(i ->
                IntStream.of(owed).mapToLong(number -> ledger.own(number, i)).sum());
    }

    /**
     * Ends the tasks, which are of one role, unless that would take it or an ancestor below its guarantee. A guarantee that also
     * covers the receiver loses nothing.
     */
    public boolean tryRelease(List<? extends Holder> tasks, Role receiver) {
        if (quotas.isEmpty()) {
            return true;
        }
        var lost =
                vector(i -> tasks.stream().mapToLong(task -> task.amounts()[i]).sum());
        boolean allowed = lineage(tasks.getFirst().role())
                .filter(number -> !receiver.within(quotas.role(number)))
                .allMatch(number ->
                        IntStream.range(0, width).allMatch(i -> lost[i] == 0 || lost[i] <= ledger.surplus(number, i)));
        if (allowed) {
            tasks.forEach(this::release);
        }
        return allowed;
    }

    /** Sets free resources aside for a hold, so that they do not count as room for guarantees. A negative sign returns them. */
    public void setAside(long[] amounts, int sign) {
        ledger.addFree(vector(i -> -sign * amounts[i]));
    }

    public void take(Role role, long[] amounts) {
        ledger.take(numberOf(role), amounts, 0);
    }

    /** Returns whether no role has a quota. */
    public boolean isEmpty() {
        return quotas.isEmpty();
    }

    private void release(Holder task) {
        take(task.role(), vector(i -> -task.amounts()[i]));
    }

    /** Returns the numbers of the role and its ancestors that have a quota, the nearest first. */
    private IntStream lineage(Role role) {
        return IntStream.iterate(numberOf(role), number -> number != NONE, quotas::above);
    }

    private int numberOf(Role role) {
        if (quotas.isEmpty()) {
            return NONE;
        }
        var known = numbers.get(role);
        if (known == null) {
            int end = role.value().lastIndexOf('/');
            known = end < 0 ? NONE : numberOf(new Role(role.value().substring(0, end)));
        }
        return known;
    }

    private long[] vector(IntToLongFunction element) {
        var vector = new long[width];
        Arrays.setAll(vector, element);
        return vector;
    }
}
