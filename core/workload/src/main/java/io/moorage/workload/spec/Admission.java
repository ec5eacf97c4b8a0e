package io.moorage.workload.spec;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.HostAccess;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.ServiceProtection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The result of applying a caller's roles and launch policy to a submitted specification. Stored specifications are not
 * admitted again, so a stricter policy does not stop them.
 *
 * @param spec the specification to store, with the default role and user filled in
 * @param rejection the message of a 403 response, if the specification must not be stored
 */
@Experimental
public record Admission(TaskSpec spec, Optional<String> rejection) {
    /** Admits a specification, which replaces {@code stored} if that is present. */
    public static Admission of(Requester caller, TaskSpec given, Optional<TaskSpec> stored) {
        var named = given.claim().role();
        var role = named.equals(Role.DEFAULT) && !caller.owns(named)
                ? stored.map(old -> old.claim().role()).orElseGet(caller::defaultRole)
                : named;
        var spec = given.withIdentity(role, TaskUsers.choose(caller, role, given, stored.flatMap(TaskSpec::user)))
                .withConfinement(confinement(caller, role, given, stored));
        return new Admission(
                spec.options().token().isPresent()
                        ? spec.withSubmitter(caller.users().submitter())
                        : spec,
                // No grant helps with a runtime that is unknown or cannot confine, so that error comes first.
                caller.violation(role)
                        .or(() -> runtimeViolation(caller, spec, stored))
                        .or(() -> violation(caller, spec))
                        .or(() -> unknownResource(caller, spec, stored.stream())));
    }

    /**
     * Returns an error message if no agent has the specification's runtime or steps, or those reject its tasks.
     *
     * @since 0.6
     */
    public static Optional<String> runtimeViolation(Requester caller, TaskSpec spec, Optional<TaskSpec> stored) {
        return spec.options()
                .runtime()
                .flatMap(any -> RuntimeField.violation(caller, spec, stored, sampleTask(spec)))
                .or(() -> PrepareField.violation(caller, spec, stored));
    }

    /**
     * Returns an error message if the specification requests a resource that its tasks could never get. The resources of
     * the stored specifications are exempt, so that a workload can still be changed after its agents have left.
     *
     * @since 0.6
     */
    public static Optional<String> unknownResource(Requester caller, TaskSpec spec, Stream<TaskSpec> stored) {
        boolean revocable = spec.claim().revocable();
        var names = new TreeSet<>(spec.sizes().others().keySet());
        stored.filter(old -> old.claim().revocable() == revocable)
                .forEach(old -> names.removeAll(old.sizes().others().keySet()));
        return caller.resources()
                .flatMap(known -> names.stream()
                        .flatMap(name -> known.problem(name, revocable).stream())
                        .findFirst());
    }

    /**
     * Returns the confinement to store. An update keeps it, because another user could not use the workload's files.
     *
     * @since 0.6
     */
    public static Confinement confinement(Requester caller, Role role, TaskSpec given, Optional<TaskSpec> stored) {
        var wanted = given.options().confinement();
        boolean confined = wanted == Confinement.UNDECIDED
                && !ServiceProtection.covers(role)
                && stored.map(old -> old.options().confined())
                        .orElseGet(() -> caller.users().confinesDefaultRole());
        return confined ? Confinement.CONFINED : wanted;
    }

    /** Returns the first rule that the specification's tasks violate as they are. */
    public static Optional<String> violation(Requester caller, TaskSpec spec) {
        return caller.violation(spec.claim().role(), sampleTask(spec));
    }

    /**
     * Returns an error message if the specification notifies a destination that its role is not granted. Settings that
     * the stored specification already has are exempt, because each delivery is checked too.
     */
    public static Optional<String> notifyViolation(Requester caller, TaskSpec spec, Optional<TaskSpec> stored) {
        var role = spec.claim().role();
        var kept = stored.filter(old -> old.claim().role().equals(role))
                .flatMap(old -> old.options().notifications());
        return spec.options()
                .notifications()
                .filter(wanted -> !kept.equals(Optional.of(wanted)))
                .flatMap(wanted -> wanted.violation(caller.policy(), role));
    }

    /** Returns the call that keeps stored specifications running under a newer launch policy. */
    public static SchedulerCall declareStored(Stream<TaskSpec> stored) {
        return new SchedulerCall.DeclareStored(
                stored.flatMap(spec -> HostAccess.of(spec.claim().role(), sampleTask(spec)))
                        .distinct()
                        .limit(SchedulerCall.DeclareStored.ACCESS_MAX)
                        .toList());
    }

    private static TaskInfo sampleTask(TaskSpec spec) {
        return new TaskBuilder(spec, Map.of())
                .command(TaskCommand.ofShell("true"))
                .build(new TaskId("admission"), "", new AgentId("any"));
    }

    /** Returns the violations among the caller's workloads, by workload ID. */
    public static Map<String, String> violations(Requester caller, Stream<Map.Entry<String, TaskSpec>> workloads) {
        var found = new TreeMap<String, String>();
        workloads
                .filter(workload -> caller.owns(workload.getValue().claim().role()))
                .forEach(workload -> violation(caller, workload.getValue())
                        .or(() -> notifyViolation(caller, workload.getValue(), Optional.empty()))
                        .or(() -> caller.policy()
                                .idViolation(workload.getValue().claim().role(), workload.getKey()))
                        .ifPresent(message -> found.put(workload.getKey(), message)));
        return found;
    }

    /** Returns the error message for an ID that a workload of another tenant has. */
    public static String taken(String id) {
        return "The ID '%s' is in use in another role. Choose another ID.".formatted(id);
    }
}
