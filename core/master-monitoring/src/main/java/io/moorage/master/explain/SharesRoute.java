package io.moorage.master.explain;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.sharing.FairShares;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RoleLineage;
import io.moorage.master.explain.Remedies.Reported;
import io.moorage.master.roles.RoleRoutes;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.api.SharingApi.HeldResources;
import io.moorage.protocol.api.SharingApi.PreemptionFlags;
import io.moorage.protocol.api.SharingApi.RoleShare;
import io.moorage.protocol.api.SharingApi.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves the shares of roles, the work that waits and what is held for it. */
public final class SharesRoute implements Feature {
    /** What waits in a role and its descendants. */
    private static final class Waiting {
        long tasks;
        final Map<String, Double> demanded = new TreeMap<>();
        Resources held = Resources.NONE;
    }

    @Override
    public void mount(Routes routes) {
        routes.read(SharingApi.GET_SHARES, SharesRoute::read);
    }

    private static Shares read(Call<Empty, Shares> call) {
        var scope = call.query("role").map(Role::new);
        Predicate<Role> selected = role -> scope.map(role::within).orElse(true);
        int limit = call.query("limit").map(SharesRoute::limit).orElse(SharingApi.LIMIT_DEFAULT);
        var loop = call.master().loop();
        var state = call.published().state();
        var sight = call.sight();
        var now = Instant.now();
        var remedies = new Remedies(state, loop.sharing(), loop.config(), sight, now);
        var demands = remedies.demands()
                .filter(work -> selected.test(work.demand().role()))
                .sorted(Reported.OLDEST_FIRST)
                .toList();
        var holds = remedies.holds().filter(hold -> selected.test(hold.role())).toList();
        var waiting = byRole(demands, holds);
        var shares = remedies.shares();
        var revocable = remedies.revocableShares();
        var roles = Stream.of(shares.roles(), revocable.roles(), waiting.keySet())
                .flatMap(Collection::stream)
                .distinct()
                .filter(selected.and(sight::role))
                .sorted(Role.BY_TREE)
                .toList();
        return new Shares(
                now,
                roles.stream()
                        .limit(limit)
                        .map(role -> row(state, shares, revocable, role, waiting.getOrDefault(role, new Waiting())))
                        .toList(),
                roles.size(),
                demands.stream().limit(limit).map(remedies::describe).toList(),
                demands.size(),
                holds.stream().limit(limit).map(hold -> row(state, hold)).toList(),
                holds.size(),
                Optional.of(loop.config())
                        .filter(config -> sight.flags())
                        .map(config -> new PreemptionFlags(
                                config.preemptAfter().map(Duration::toSeconds),
                                config.fairShareAfter().map(Duration::toSeconds))));
    }

    private static int limit(String text) {
        if (!text.matches("\\d{1,4}") || Integer.parseInt(text) > SharingApi.LIMIT_MAX) {
            throw new IllegalArgumentException(
                    "'limit' must be a whole number from 0 to %d.".formatted(SharingApi.LIMIT_MAX));
        }
        return Integer.parseInt(text);
    }

    private static Map<Role, Waiting> byRole(List<Reported> demands, List<Hold> holds) {
        var byRole = new HashMap<Role, Waiting>();
        for (var work : demands) {
            var total = work.total();
            RoleLineage.of(work.demand().role()).forEach(role -> {
                var sum = byRole.computeIfAbsent(role, key -> new Waiting());
                sum.tasks += work.demand().count();
                total.forEach((name, amount) ->
                        sum.demanded.merge(name, amount, (some, more) -> Math.rint((some + more) * 1000) / 1000));
            });
        }
        for (var hold : holds) {
            RoleLineage.of(hold.role()).forEach(role -> {
                var sum = byRole.computeIfAbsent(role, key -> new Waiting());
                sum.held = sum.held.plus(hold.resources().flattened().scalars());
            });
        }
        return byRole;
    }

    private static RoleShare row(
            ClusterState state, FairShares shares, FairShares revocable, Role role, Waiting waiting) {
        var lent = Optional.of(revocable).filter(known -> known.used(role) + known.demanded(role) > 0);
        return new RoleShare(
                role.value(),
                state.decided().role(role).weight(),
                rounded(shares.used(role)),
                rounded(shares.fair(role)),
                waiting.tasks,
                waiting.demanded,
                RoleRoutes.amounts(waiting.held),
                lent.map(known -> rounded(known.used(role))),
                lent.map(known -> rounded(known.fair(role))));
    }

    private static double rounded(double share) {
        return Math.rint(share * 1e4) / 1e4;
    }

    private static HeldResources row(ClusterState state, Hold hold) {
        return new HeldResources(
                hold.agentId().value(),
                state.decided()
                        .agent(hold.agentId())
                        .map(AdmittedAgent::hostname)
                        .orElse(""),
                hold.frameworkId().value(),
                hold.role().value(),
                hold.workload(),
                hold.replacement(),
                RoleRoutes.amounts(hold.resources().flattened().scalars()),
                hold.awaited().size());
    }
}
