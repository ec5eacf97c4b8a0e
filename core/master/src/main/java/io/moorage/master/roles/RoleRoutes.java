package io.moorage.master.roles;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.VolumeDisk;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.RoleApi;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves the quotas, weights and priorities of roles. */
public final class RoleRoutes implements Feature {
    @Override
    public void mount(Routes routes) {
        ClusterResourceRoutes.mount(routes);
        routes.read(
                RoleApi.LIST_QUOTAS,
                call -> new RoleApi.QuotaList(quotas(call.state(), role -> true).toList()));
        routes.read(RoleApi.GET_QUOTA, call -> quota(call.state(), call.role()));
        routes.command(RoleApi.SET_QUOTA, RoleRoutes::setQuota);
        routes.command(
                RoleApi.REMOVE_QUOTA,
                (call, ticket) -> new Command.SetQuotas(ticket, Map.of(call.role(), Quota.NONE), false));

        routes.read(RoleApi.LIST_WEIGHTS, call -> weights(call.state()));
        routes.command(
                RoleApi.SET_WEIGHT,
                (call, ticket) -> new Command.SetWeights(
                        ticket, Map.of(call.role(), call.body().weight())));
        routes.command(
                RoleApi.REMOVE_WEIGHT,
                (call, ticket) -> new Command.SetWeights(ticket, Map.of(call.role(), DecidedRole.WEIGHT)));

        routes.read(RoleApi.LIST_PRIORITIES, call -> priorities(call.state()));
        routes.command(RoleApi.SET_PRIORITY, (call, ticket) -> {
            var priority = new RolePriority(
                    call.body().priority(), call.body().preemptible().orElse(false));
            return new Command.SetPriorities(ticket, Map.of(call.role(), Optional.of(priority)));
        });
        routes.command(
                RoleApi.REMOVE_PRIORITY,
                (call, ticket) -> new Command.SetPriorities(ticket, Map.of(call.role(), Optional.empty())));
    }

    private static Stream<DecidedRole> roles(ClusterState state) {
        return state.decided().roles().values().stream().sorted(Comparator.comparing(DecidedRole::role, Role.BY_TREE));
    }

    private static RoleApi.Quota quota(ClusterState state, Role role) {
        return quotas(state, role::equals)
                .findFirst()
                .orElseThrow(() -> new HttpException(
                        404,
                        "Role '%s' has no quota. Set one with PUT, or list the existing quotas."
                                .formatted(role.value())));
    }

    private static Stream<RoleApi.Quota> quotas(ClusterState state, Predicate<Role> wanted) {
        var holdings = Holdings.of(state);
        var revocable = state.agents().stream()
                .filter(agent -> agent.used().anyRevocable())
                .flatMap(agent -> agent.uses().stream())
                .toList();
        return roles(state)
                .filter(role -> !role.quota().equals(Quota.NONE) && wanted.test(role.role()))
                .map(role -> new RoleApi.Quota(
                        new RoleApi.QuotaUse(
                                role.role().value(),
                                convert(role.quota().guarantees(), Scalar::units),
                                convert(role.quota().limits(), Scalar::units),
                                amounts(holdings.within(role.role()).plus(VolumeDisk.within(state, role.role())))),
                        amounts(holdings.offeredWithin(role.role())),
                        amounts(Resources.sum(revocable.stream()
                                .filter(use -> use.role().within(role.role()))
                                .map(use -> use.resources().revocable().scalars())
                                .toList()))));
    }

    public static Map<String, Double> amounts(Resources scalars) {
        var amounts = new TreeMap<String, Double>();
        scalars.byName().keySet().forEach(name -> amounts.put(name, scalars.units(name)));
        return amounts;
    }

    private static <A, B> SortedMap<String, B> convert(Map<String, A> amounts, Function<A, B> conversion) {
        var converted = new TreeMap<String, B>();
        amounts.forEach((name, amount) -> converted.put(name, conversion.apply(amount)));
        return converted;
    }

    private static Command setQuota(Call<RoleApi.QuotaRequest, ?> call, Ticket ticket) {
        var request = call.body();
        var quota = new Quota(
                convert(request.guarantees().orElse(Map.of()), Scalar::of),
                convert(request.limits().orElse(Map.of()), Scalar::of));
        if (request.guarantees().isEmpty() && request.limits().isEmpty()) {
            throw new IllegalArgumentException(
                    "The request body must contain 'guarantees' or 'limits', such as {\"limits\": {\"cpus\": 8}}. Use DELETE to remove the quota.");
        }
        var kept = request.guarantees().isEmpty()
                ? Command.SetQuotas.Kept.GUARANTEES
                : request.limits().isEmpty() ? Command.SetQuotas.Kept.LIMITS : Command.SetQuotas.Kept.NOTHING;
        return new Command.SetQuotas(
                ticket, Map.of(call.role(), quota), request.force().orElse(false), kept, true);
    }

    private static RoleApi.WeightList weights(ClusterState state) {
        return new RoleApi.WeightList(roles(state)
                .filter(role -> role.weight() != DecidedRole.WEIGHT)
                .map(role -> new RoleApi.Weight(role.role().value(), role.weight()))
                .toList());
    }

    private static RoleApi.PriorityList priorities(ClusterState state) {
        return new RoleApi.PriorityList(roles(state)
                .flatMap(role -> role.priority().stream()
                        .map(priority ->
                                new RoleApi.Priority(role.role().value(), priority.value(), priority.preemptible())))
                .toList());
    }
}
