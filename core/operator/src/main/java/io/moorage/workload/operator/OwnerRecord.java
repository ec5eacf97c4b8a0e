package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What users have submitted for one workload of an operator.
 *
 * @param owners the names of the workloads above it, the nearest last
 * @param actions the arguments of the operator's own actions that have not ended
 * @param sweeps the standard actions that have not ended
 */
record OwnerRecord(
        ObjectNode definition,
        Submitter submitter,
        List<String> owners,
        boolean paused,
        boolean removing,
        Map<String, JsonNode> actions,
        Map<String, Sweep> sweeps,
        long submissions,
        Optional<Instant> submittedAt) {

    /**
     * The progress of a standard action.
     *
     * @param left the names of the children that have not finished it
     * @param accepted whether the first of them has accepted it
     */
    record Sweep(List<String> left, boolean accepted) {}

    /** The user with whose rights the children are submitted. The master adds the current launch policy. */
    record Submitter(Optional<String> principal, List<Role> roles, UserAcl users) {
        static Submitter of(Requester caller) {
            return new Submitter(caller.principal(), caller.roles(), caller.users());
        }

        /**
         * Returns the user with the rights of a team in one role. Without TLS, an administrator stays one: all tasks may then run as the
         * agents' own user, and a team's could not start.
         */
        Submitter confinedTo(Role role) {
            if (!toRequester().owns(role) || (roles.isEmpty() && !users.confinesDefaultRole())) {
                return this;
            }
            var stateful = new Role("stateful");
            boolean withVolumes = role.equals(Role.DEFAULT) && toRequester().owns(stateful);
            return new Submitter(principal, withVolumes ? List.of(role, stateful) : List.of(role), users);
        }

        Requester toRequester() {
            return new Requester(principal, roles, LaunchPolicy.NONE, users);
        }
    }

    static OwnerRecord first(ObjectNode definition, Submitter by, List<String> above, Instant now) {
        return new OwnerRecord(definition, by, above, false, false, Map.of(), Map.of(), 1, Optional.of(now));
    }

    OperatorInput.Submission submission() {
        return new OperatorInput.Submission(submissions, submitter.principal(), submittedAt.orElse(Instant.EPOCH));
    }

    Role role() {
        return new Role(definition.path("role").asText(Role.DEFAULT.value()));
    }

    OwnerRecord withDefinition(ObjectNode changed, Submitter by, List<String> above, Instant now) {
        return new OwnerRecord(
                changed, by, above, paused, removing, actions, sweeps, submissions + 1, Optional.of(now));
    }

    OwnerRecord withPaused(boolean value) {
        return new OwnerRecord(
                definition, submitter, owners, value, removing, actions, sweeps, submissions, submittedAt);
    }

    OwnerRecord removedBy(Submitter by) {
        return new OwnerRecord(definition, by, owners, false, true, Map.of(), Map.of(), submissions, submittedAt);
    }

    /** Returns a copy in which an action has these arguments, or has ended. */
    OwnerRecord withAction(String name, Optional<JsonNode> arguments) {
        return new OwnerRecord(
                definition,
                submitter,
                owners,
                paused,
                removing,
                with(actions, name, arguments),
                sweeps,
                submissions,
                submittedAt);
    }

    /** Returns a copy in which a standard action has this progress, or has ended. */
    OwnerRecord withSweep(String name, Optional<Sweep> sweep) {
        return new OwnerRecord(
                definition,
                submitter,
                owners,
                paused,
                removing,
                actions,
                with(sweeps, name, sweep),
                submissions,
                submittedAt);
    }

    private static <T> Map<String, T> with(Map<String, T> map, String key, Optional<T> value) {
        var changed = new TreeMap<>(map);
        changed.compute(key, (same, old) -> value.orElse(null));
        return changed;
    }
}
