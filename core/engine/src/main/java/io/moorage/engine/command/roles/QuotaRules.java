package io.moorage.engine.command.roles;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.View;
import io.moorage.engine.command.resources.ResourceNames;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.VolumeDisk;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Why the quotas of a cluster would not do; each rule is one method, and the first that says no is told. */
final class QuotaRules {
    private static final List<String> STANDARD_NAMES =
            List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS);
    private static final int LISTED_MAX = 50;

    private final View view;
    private final Map<Role, Quota> asked;
    private final SortedMap<Role, Quota> wanted = new TreeMap<>(Role.BY_TREE);

    /** @param asked in place of what those roles have now */
    QuotaRules(View view, Map<Role, Quota> asked) {
        this.view = view;
        this.asked = asked;
        view.decided().roles().values().forEach(role -> want(role.role(), role.quota()));
        asked.forEach(this::want);
    }

    private void want(Role role, Quota quota) {
        if (quota.equals(Quota.NONE)) {
            wanted.remove(role);
        } else {
            wanted.put(role, quota);
        }
    }

    /** What is wrong whatever the cluster has. */
    Optional<String> wrong() {
        return defaultRole().or(this::promisesBelow);
    }

    /** What an operator may still want. */
    Optional<String> unwise(Holdings holdings, boolean checksNames) {
        var unknown = checksNames ? unknownResource() : Optional.<String>empty();
        return unknown.or(this::capacity).or(() -> heldAlready(holdings));
    }

    /** A limit on a misspelt name would limit nothing. A name that the role's quota already has stays valid. */
    private Optional<String> unknownResource() {
        var known = ResourceNames.known(view.state());
        for (var entry : asked.entrySet()) {
            var stored = names(view.decided().role(entry.getKey()).quota()).toList();
            var unknown = names(entry.getValue())
                    .filter(name ->
                            !stored.contains(name) && known.problem(name, false).isPresent())
                    .findFirst();
            if (unknown.isPresent()) {
                var names = Stream.of(STANDARD_NAMES, known.ofCluster(), known.ofAgents())
                        .flatMap(List::stream)
                        .distinct()
                        .limit(LISTED_MAX)
                        .toList();
                return Optional.of(
                        "Cannot set the quota of role '%s': the cluster has no resource '%s'. It has %s. Correct the name, or force the update."
                                .formatted(entry.getKey().value(), unknown.get(), String.join(", ", names)));
            }
        }
        return Optional.empty();
    }

    private static Stream<String> names(Quota quota) {
        return Stream.concat(quota.guarantees().keySet().stream(), quota.limits().keySet().stream());
    }

    private Optional<String> defaultRole() {
        return asked.containsKey(Role.DEFAULT)
                ? Optional.of(
                        "Cannot set the quota of role '*': the default role is open to all frameworks. Give the framework its own role.")
                : Optional.empty();
    }

    /** What is promised to the roles below a role is part of what it is promised, and of what it may hold. */
    private Optional<String> promisesBelow() {
        var resources = resources();
        for (var entry : wanted.entrySet()) {
            var role = entry.getKey();
            var quota = entry.getValue();
            for (var resource : resources) {
                long below = promisedBelow(role, resource);
                boolean promises = quota.guarantee(resource) > 0;
                if (below > (promises ? quota.guarantee(resource) : quota.limit(resource))) {
                    return Optional.of(
                            "Cannot set the quota: the child roles of '%s' would be guaranteed a total of %s of '%s', but '%s' %s. Raise the quota of '%s' first, or lower the guarantees of its child roles."
                                    .formatted(
                                            role.value(),
                                            new Scalar(below),
                                            resource,
                                            role.value(),
                                            promises
                                                    ? "is guaranteed " + new Scalar(quota.guarantee(resource))
                                                    : "is limited to " + new Scalar(quota.limit(resource)),
                                            role.value()));
                }
            }
        }
        return Optional.empty();
    }

    private SortedSet<String> resources() {
        var names = new TreeSet<String>();
        wanted.values().forEach(quota -> names.addAll(quota.guarantees().keySet()));
        return names;
    }

    private long promisedBelow(Role role, String resource) {
        return promised(
                resource,
                wanted.tailMap(role).keySet().stream()
                        .takeWhile(below -> below.within(role))
                        .skip(1)
                        .toList());
    }

    /** What these roles are promised together; of each way down only the first promise counts, for it contains the others. */
    private long promised(String resource, Collection<Role> inOrderOfTheTree) {
        long sum = 0;
        Optional<Role> counted = Optional.empty();
        for (var role : inOrderOfTheTree) {
            long promise = Objects.requireNonNull(wanted.get(role)).guarantee(resource);
            if (promise > 0 && counted.filter(role::within).isEmpty()) {
                sum += promise;
                counted = Optional.of(role);
            }
        }
        return sum;
    }

    private Optional<String> capacity() {
        var total = view.agents().stream()
                .filter(LiveAgent::connected)
                .map(agent -> agent.info().resources().nonRevocable().scalars())
                .reduce(view.decided().clusterResources().total(), Resources::plus);
        for (var resource : resources()) {
            long promised = promised(resource, wanted.keySet());
            // A guarantee that stays as it is does not block a change of the limit.
            boolean isAsked = asked.entrySet().stream().anyMatch(entry -> {
                long guarantee = entry.getValue().guarantee(resource);
                return guarantee > 0
                        && guarantee
                                != view.decided().role(entry.getKey()).quota().guarantee(resource);
            });
            if (isAsked && promised > total.thousandths(resource)) {
                int awaited = view.live().awaited().size();
                return Optional.of(
                        "Cannot guarantee a total of %s of '%s': the registered agents have only %s%s. Lower a guarantee, add agents, or force the update."
                                .formatted(
                                        new Scalar(promised),
                                        resource,
                                        new Scalar(total.thousandths(resource)),
                                        awaited == 0 ? "" : ", with %d more still to re-register".formatted(awaited)));
            }
        }
        return Optional.empty();
    }

    private Optional<String> heldAlready(Holdings holdings) {
        for (var entry : asked.entrySet()) {
            // Tasks and volumes can each reach the limit, so their sum must not block a change of something else.
            long stored = view.decided().role(entry.getKey()).quota().limit(Resources.DISK);
            var volumes = entry.getValue().limit(Resources.DISK) < stored
                    ? VolumeDisk.within(view.state(), entry.getKey())
                    : Resources.NONE;
            var used = holdings.usedWithin(entry.getKey()).plus(volumes);
            for (var limit : entry.getValue().limits().entrySet()) {
                if (used.thousandths(limit.getKey()) > limit.getValue().thousandths()) {
                    boolean reserves = holdings.reservedWithin(entry.getKey()).thousandths(limit.getKey()) > 0;
                    boolean stores = volumes.thousandths(limit.getKey()) > 0;
                    return Optional.of(
                            "Cannot limit role '%s' to %s of '%s': its tasks%s already use %s. Kill some tasks%s, raise the limit, or force the update."
                                    .formatted(
                                            entry.getKey().value(),
                                            limit.getValue(),
                                            limit.getKey(),
                                            (reserves ? " and reservations" : "") + (stores ? " and volumes" : ""),
                                            new Scalar(used.thousandths(limit.getKey())),
                                            (reserves ? ", unreserve resources" : "")
                                                    + (stores ? ", destroy volumes" : "")));
                }
            }
        }
        return Optional.empty();
    }
}
