package io.moorage.engine.allocation;

import io.moorage.api.Role;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Agents, by slot, that are kept for a role for a while because tasks are ended there for it. There are few, and mostly none. */
final class Nominations {
    private final Map<Integer, Role> bySlot = new HashMap<>();

    private List<Role> paused = List.of();

    /** Sets the roles that are offered nothing on any agent. */
    void pause(List<Role> roles) {
        paused = roles;
    }

    Optional<Role> pausedAbove(Role role) {
        return paused.stream().filter(role::within).findFirst();
    }

    void keep(int slot, Role role) {
        if (slot >= 0) {
            bySlot.put(slot, role);
        }
    }

    /** Whether it was kept for anybody. */
    boolean end(int slot) {
        return bySlot.remove(slot) != null;
    }

    boolean isEmpty() {
        return bySlot.isEmpty() && paused.isEmpty();
    }

    Optional<Role> role(int slot) {
        return Optional.ofNullable(bySlot.get(slot));
    }

    /** These, and of an agent that is kept all who want offers and are neither in its role nor below it. Claimants in paused roles are always added. */
    long[] withOthers(int slot, long[] some, Claimants claimants) {
        var role = bySlot.get(slot);
        if (role == null && paused.isEmpty()) {
            return some;
        }
        var wanting = claimants.wanting();
        var all = Arrays.copyOf(some, Math.max(some.length, wanting.length));
        for (int number = 0; number < claimants.numbers(); number++) {
            if (Bits.holds(wanting, number)
                    && isBarred(claimants.claimant(number).role(), role)) {
                all = Bits.with(all, number);
            }
        }
        return all;
    }

    private boolean isBarred(Role own, @Nullable Role nominated) {
        return (nominated != null && !own.within(nominated)) || pausedAbove(own).isPresent();
    }
}
