package io.moorage.master.server;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts long-lived requests, such as streams, against a {@link SharedLimit}. Thread-safe. */
public final class SharedSlots {
    private final SharedLimit limit;
    private final Map<String, Integer> byOwner = new HashMap<>();
    private int used;

    public SharedSlots(SharedLimit limit) {
        this.limit = limit;
    }

    /** Returns the action that releases the slot, to be run once; empty at the limit. */
    public Optional<Runnable> acquire(Caller caller) {
        return acquire(owner(caller));
    }

    public Optional<Runnable> acquire(Requester caller) {
        return acquire(owner(caller.roles(), caller.principal()));
    }

    /** Runs work in a slot of the tenant, or fails with status 503 at the limit. */
    public <T> Future<T> run(String tenant, Supplier<Future<T>> work) {
        return acquire(tenant)
                .map(release ->
                        Future.succeededFuture().compose(start -> work.get()).andThen(done -> release.run()))
                .orElseGet(() -> Future.failedFuture(new HttpException(
                        503, "Too many %s at once (limit %d).".formatted(limit.things(), limit.max()))));
    }

    public synchronized Optional<Runnable> acquire(String owner) {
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
        return owner(caller.roles(), caller.principal());
    }

    private static String owner(List<Role> roles, Optional<String> principal) {
        return roles.stream()
                .map(role -> "role " + SharedLimit.team(role))
                .findFirst()
                .orElse("user " + principal.orElse(""));
    }
}
