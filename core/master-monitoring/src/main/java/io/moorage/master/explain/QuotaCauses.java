package io.moorage.master.explain;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.Sight;
import io.moorage.master.taskindex.AgentTasks;
import io.moorage.workload.offer.RoleClaim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the quota that blocks waiting tasks, by the allocator's rule (see {@code QuotaLedger}). Outstanding offers do not
 * count, because they are soon declined. Amounts are in thousandths. Not thread-safe.
 */
final class QuotaCauses {
    private final ClusterState state;
    private final Sight sight;
    /** The roles with a quota, descendants first. */
    private final List<Role> roles;

    /** Those roles by the nearest one above them. */
    private final Map<Optional<Role>, List<Role>> children;

    private final Map<Role, Resources> consumed = new HashMap<>();
    private final Map<Role, Resources> revocable = new HashMap<>();
    private final Map<String, Long> free = new HashMap<>();
    private @Nullable Holdings holdings;

    QuotaCauses(ClusterState state, Sight sight) {
        this.state = state;
        this.sight = sight;
        roles = state.decided().roles().keySet().stream()
                .filter(role -> !state.decided().role(role).quota().equals(Quota.NONE))
                .sorted(Role.BY_TREE.reversed())
                .toList();
        children = roles.stream().collect(Collectors.groupingBy(this::parent));
    }

    /** Returns the first resource that a quota denies. {@code otherFix} is the workload's own way out, or empty. */
    Optional<Cause> find(WaitingTasks waiting, String otherFix) {
        if (roles.isEmpty() || waiting.claim().reserved() == RoleClaim.Reserved.ONLY) {
            return Optional.empty();
        }
        var or = otherFix.isEmpty() ? "." : ", or " + otherFix + ".";
        if (waiting.claim().revocable()) {
            return waiting.launch().entrySet().stream()
                    .flatMap(wanted -> checkRevocable(waiting, wanted.getKey(), wanted.getValue(), or).stream())
                    .findFirst();
        }
        var reserved = freeReservations(waiting);
        return waiting.launch().entrySet().stream()
                .flatMap(wanted -> {
                    var credits = reserved.stream().mapToLong(free -> free.thousandths(wanted.getKey()));
                    long need = wanted.getValue()
                            - (waiting.together()
                                    ? credits.sum()
                                    : credits.max().orElse(0));
                    return need > 0 ? check(waiting, wanted.getKey(), need, or).stream() : Stream.empty();
                })
                .findFirst();
    }

    /** Reservations count against a quota whether or not they are used, so a task that fits into one needs no more. */
    private List<Resources> freeReservations(WaitingTasks waiting) {
        var claim = waiting.claim();
        var volumeAgents = waiting.volumeAgents();
        return state.offerableAgents().stream()
                .filter(agent -> !agent.info().resources().special().isEmpty())
                .map(agent -> volumeAgents.contains(agent.id().value())
                        ? agent.unused().reserved(waiting.role())
                        : claim.usable(agent.unused()).filter(kind -> !Holdings.counts(kind)))
                .map(Resources::flattened)
                .toList();
    }

    private Optional<Cause> check(WaitingTasks waiting, String resource, long need, String or) {
        // What is owed to the roles between the task's role and the one being checked is the task's to take.
        long own = 0;
        for (var role : roles) {
            if (!waiting.role().within(role)) {
                continue;
            }
            long limit = quota(role).limit(resource);
            long owedBelow = owedBelow(Optional.of(role), resource);
            if (limit != Long.MAX_VALUE && need > Math.max(0, limit - consumed(role, resource) - owedBelow) + own) {
                return Optional.of(limited(waiting, role, resource, need, Math.max(0, owedBelow - own), or));
            }
            own += owed(role, resource) - owedBelow;
        }
        long owed = owedBelow(Optional.empty(), resource);
        if (owed == own) {
            return Optional.empty();
        }
        long free = free(resource);
        return free >= need && need > Math.max(0, free - owed) + own
                ? Optional.of(new Cause(
                        Cause.Type.QUOTA,
                        "The quota guarantees of other roles hold back %s of the free %s; %s."
                                .formatted(
                                        new Scalar(Math.min(free, owed - own)),
                                        text(resource, free),
                                        needs(waiting, need)),
                        "Lower those guarantees or add capacity" + or))
                : Optional.empty();
    }

    /** Revocable tasks count only against limits, together with the role's regular tasks. */
    private Optional<Cause> checkRevocable(WaitingTasks waiting, String resource, long need, String or) {
        return roles.stream()
                .filter(role -> waiting.role().within(role))
                .filter(role -> need > quota(role).limit(resource) - used(waiting, role, resource))
                .findFirst()
                .map(role -> limited(waiting, role, resource, need, 0, or));
    }

    private long used(WaitingTasks waiting, Role role, String resource) {
        return consumed(role, resource)
                + (waiting.claim().revocable()
                        ? revocable.computeIfAbsent(role, this::revocableWithin).thousandths(resource)
                        : 0);
    }

    private Resources revocableWithin(Role role) {
        return Resources.sum(state.agents().stream()
                .flatMap(agent -> AgentTasks.uses(agent).stream())
                .filter(use -> use.role().within(role) && use.resources().anyRevocable())
                .filter(use -> state.live()
                        .framework(use.frameworkId())
                        .filter(framework ->
                                framework.info().offerTerms(use.role()).takesIdle())
                        .isPresent())
                .map(use -> use.resources().revocable().scalars())
                .toList());
    }

    private Cause limited(WaitingTasks waiting, Role role, String resource, long need, long heldBack, String or) {
        if (!sight.role(role) || !sight.quota(role)) {
            return new Cause(
                    Cause.Type.QUOTA,
                    "A quota limit on %s leaves too little of '%s': %s."
                            .formatted(
                                    (role.equals(waiting.role()) ? "role '%s'" : "a parent of role '%s'")
                                            .formatted(waiting.role().value()),
                                    resource,
                                    needs(waiting, need)),
                    "Ask an operator to raise the limit" + or);
        }
        long used = used(waiting, role, resource);
        return new Cause(
                Cause.Type.QUOTA,
                "Role '%s' has a quota limit of %s and is using %s%s; %s."
                        .formatted(
                                role.value(),
                                text(resource, quota(role).limit(resource)),
                                new Scalar(used),
                                heldBack == 0
                                        ? ""
                                        : ", with %s held back for the guarantees of its child roles"
                                                .formatted(new Scalar(heldBack)),
                                needs(waiting, need)),
                "Raise the limit to at least %s with 'moor quota set'%s"
                        .formatted(new Scalar(used + heldBack + need), or.equals(".") ? ", or request less." : or));
    }

    private static String needs(WaitingTasks waiting, long need) {
        var kind = waiting.claim().revocable() ? "revocable " : "";
        return (waiting.together() ? "the %slaunch needs %s" : "the next %stask needs %s")
                .formatted(kind, new Scalar(need));
    }

    private static String text(String resource, long amount) {
        return new Scalar(amount)
                + switch (resource) {
                    case Resources.MEM -> " MiB of memory";
                    case Resources.DISK -> " MiB of disk";
                    default -> " " + resource;
                };
    }

    private Optional<Role> parent(Role role) {
        int slash = role.value().lastIndexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        var parent = new Role(role.value().substring(0, slash));
        return quota(parent).equals(Quota.NONE) ? parent(parent) : Optional.of(parent);
    }

    private long owed(Role role, String resource) {
        long guarantee = quota(role).guarantee(resource);
        return Math.max(
                guarantee == 0 ? 0 : guarantee - consumed(role, resource), owedBelow(Optional.of(role), resource));
    }

    /** Sums what is owed to the nearest roles with a quota below a role, or below the cluster. */
    private long owedBelow(Optional<Role> parent, String resource) {
        return children.getOrDefault(parent, List.of()).stream()
                .mapToLong(child -> owed(child, resource))
                .sum();
    }

    private long free(String resource) {
        return free.computeIfAbsent(
                resource,
                name -> state.offerableAgents().stream()
                        .mapToLong(agent -> Holdings.counted(agent.unused()).thousandths(name))
                        .sum());
    }

    private long consumed(Role role, String resource) {
        if (holdings == null) {
            holdings = Holdings.of(state, AgentTasks::uses);
        }
        return consumed.computeIfAbsent(role, holdings::usedWithin).flattened().thousandths(resource);
    }

    private Quota quota(Role role) {
        return state.decided().role(role).quota();
    }
}
