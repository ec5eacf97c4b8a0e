package io.moorage.master.certificates;

import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What the leader does next about automatic certificates.
 *
 * @param due the host names to order, renewals first and names that keep failing last
 * @param unused the secrets to delete
 * @param excess the secrets that cannot be created, because their role has too many
 */
record OrderPlan(List<AutomaticHost> due, List<SecretId> unused, Set<SecretId> excess, Instant pausedUntil) {
    static final OrderPlan NONE = new OrderPlan(List.of(), List.of(), Set.of(), Instant.EPOCH);
    static final int HOSTS_PER_ROLE_MAX = 500;

    /** The certificate of a removed route stays until it expires or its room is needed, so a route that returns costs no order. */
    static OrderPlan of(List<AutomaticHost> hosts, Map<SecretId, OrderState> stored, String service, Instant now) {
        var counts = new HashMap<Role, Integer>();
        stored.keySet().stream()
                .filter(id -> !AcmeSecrets.isWildcard(id))
                .forEach(id -> counts.merge(id.role(), 1, Integer::sum));
        var wanted = new HashSet<SecretId>();
        var excess = new HashSet<SecretId>();
        for (var host : hosts) {
            var id = host.secret();
            wanted.add(id);
            if (!host.isWildcard()
                    && !stored.containsKey(id)
                    && counts.merge(id.role(), 1, Integer::sum) > HOSTS_PER_ROLE_MAX) {
                excess.add(id);
            }
        }
        var full = excess.stream().map(SecretId::role).collect(Collectors.toSet());
        var unused = stored.entrySet().stream()
                .filter(one -> !wanted.contains(one.getKey())
                        && (one.getValue().obsolete(now)
                                || (full.contains(one.getKey().role()) && !AcmeSecrets.isWildcard(one.getKey()))))
                .map(Map.Entry::getKey)
                .toList();
        var pausedUntil = stored.values().stream()
                .map(one -> one.allPausedUntil(service, now))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        Function<AutomaticHost, OrderState> state = host -> stored.getOrDefault(host.secret(), OrderState.NONE);
        var due = hosts.stream()
                .filter(host -> !now.isBefore(pausedUntil) && !excess.contains(host.secret()))
                .filter(host -> !now.isBefore(state.apply(host).nextOrderAt(service, now)))
                .sorted(Comparator.comparing(
                        state,
                        Comparator.comparingInt(OrderState::failures)
                                .thenComparing(one -> one.held().isEmpty())))
                .toList();
        return new OrderPlan(due, unused, excess, pausedUntil);
    }
}
