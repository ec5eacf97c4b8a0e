package io.moorage.service.engine;

import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rejects a change that asks for more instances, in all services together, than the master has memory for. */
final class InstanceLimit {
    /** A small limit on the stored state must not reject a small cluster's services. */
    private static final int LIMIT_MIN = 10_000;

    private InstanceLimit() {}

    /** {@code after} returns an app as it would be after the change. */
    static Optional<Refusal> check(
            ServiceState state, Requester caller, List<AppId> changed, Function<AppId, Optional<App>> after) {
        var wanted = changed.stream().flatMap(id -> after.apply(id).stream()).toList();
        long added = instances(wanted.stream()) - instances(changed.stream().flatMap(id -> state.app(id).stream()));
        if (added <= 0) {
            return Optional.empty();
        }
        int max = Math.max(LIMIT_MIN, state.defaults().instancesMax());
        var tenant = SharedLimit.tenant(
                caller, wanted.getFirst().definition().roles().role());
        boolean admitted = new SharedLimit(max, "instances")
                .admits(
                        instances(state.apps().stream()),
                        added,
                        () -> instances(state.apps().stream()
                                .filter(app ->
                                        tenant.test(app.definition().roles().role()))));
        return admitted
                ? Optional.empty()
                : Optional.of(Refusal.of(
                        Kind.INVALID,
                        "Cannot add %d instances: the master has room for %d in all services together. Scale down other services, or give the masters a larger heap."
                                .formatted(added, max)));
    }

    private static long instances(Stream<App> apps) {
        return apps.mapToLong(app -> app.definition().instances()).sum();
    }
}
