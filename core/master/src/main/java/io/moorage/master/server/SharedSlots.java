package io.moorage.master.server;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Counts long-lived requests, such as streams, against a {@link SharedLimit}. Thread-safe. */
public final class SharedSlots {
    private final SharedLimit limit;
    private final Map<String, Integer> byOwner = new HashMap<>();
    private int used;

    public SharedSlots(SharedLimit limit) {
        this.limit = limit;
    }

    /** Returns the action that releases the slot, to be run once; empty at the limit. */
    public synchronized Optional<Runnable> acquire(Caller caller) {
        var owner = owner(caller);
        if (!limit.admits(used, 1, () -> byOwner.getOrDefault(owner, 0))) {
            return Optional.empty();
        }
        used++;
        byOwner.merge(owner, 1, Integer::sum);
        return Optional.of(() -> release(owner));
    }

    private synchronized void release(String owner) {
        used--;
        byOwner.computeIfPresent(owner, (any, count) -> count == 1 ? null : count - 1);
    }

    /** Returns the caller's team, or the principal of a caller that is confined to none. */
    static String owner(Caller caller) {
        return caller.roles().stream()
                .map(role -> "role " + SharedLimit.team(role))
                .findFirst()
                .orElse("user " + caller.principal().orElse(""));
    }
}
