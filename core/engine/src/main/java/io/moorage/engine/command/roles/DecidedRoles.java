package io.moorage.engine.command.roles;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.engine.command.View;
import java.util.Collection;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The bound on roles of which operators decide anything. */
final class DecidedRoles {
    static final int MAX = 20_000;

    private DecidedRoles() {}

    /** Why no more may join, if these would be too many. */
    static Optional<String> tooMany(View view, Collection<Role> asked) {
        var decided = view.decided().roles();
        var added = asked.stream().filter(role -> !decided.containsKey(role)).toList();
        int more = added.size();
        var teams = added.stream().map(SharedLimit::team).collect(Collectors.toSet());
        LongSupplier own = () -> decided.keySet().stream()
                .filter(role -> teams.contains(SharedLimit.team(role)))
                .count();
        return more == 0 || new SharedLimit(MAX, "roles").admits(decided.size(), more, own)
                ? Optional.empty()
                : Optional.of(
                        "Cannot configure more roles (%d requested): %d already have a quota or weight, and the limit is %d. Remove some quotas or weights first."
                                .formatted(more, decided.size(), MAX));
    }
}
