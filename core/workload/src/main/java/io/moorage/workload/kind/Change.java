package io.moorage.workload.kind;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.ParameterProblem;
import io.moorage.workload.spec.TaskSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An authorized request to create, update, scale or remove one workload.
 *
 * @param role the role in which the workload runs
 * @param confines whether {@link #admit} confines tasks of a default role, as it does in a new or already confined workload
 */
@Stable
public record Change(
        Turn turn,
        String id,
        Role role,
        @Experimental Call call,
        @Experimental boolean confines) {
    /** Creates a change that adds no confinement. */
    @Experimental
    public Change(Turn turn, String id, Role role, Call call) {
        this(turn, id, role, call, false);
    }

    /** Returns whether the user asked to override a change in progress. */
    public boolean force() {
        return call.flag("force", false);
    }

    /** Returns whether the user asked to delete the workload's data together with the workload. */
    public boolean purge() {
        return call.flag("purge", false);
    }

    /**
     * Returns whether the user asked to repeat what has failed, even if the definition is unchanged.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public boolean retry() {
        return call.flag("retry", false);
    }

    /**
     * Returns whether the definition restores an earlier one, so that it must stay even if the present one serves better.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public boolean restores() {
        return call.flag("restores", false);
    }

    /**
     * Returns the workloads that this one succeeds, as {@code KIND:ID} without a leading slash in the ID.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public List<String> replaces() {
        return call.parameters("replaces").stream()
                .map(name -> name.replaceFirst(":/+", ":"))
                .toList();
    }

    /**
     * Returns the digests that the tags of images must stand for, or rejects a malformed one.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Map<String, String> images() {
        var digests = new TreeMap<String, String>();
        for (var given : call.parameters("image")) {
            var parts = given.split("@", 2);
            if (!given.matches("[^@]+@sha256:[0-9a-f]{64}")) {
                throw new RejectedException(400, "'image' must be NAME:TAG@sha256:DIGEST, with 64 hexadecimal digits.");
            }
            digests.put(parts[0], parts[1]);
        }
        return digests;
    }

    /**
     * Returns whether {@link #images} has another digest for one of these tags.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public boolean movesImages(Map<String, String> current) {
        return images().entrySet().stream()
                .anyMatch(pin -> !pin.getValue().equals(current.getOrDefault(pin.getKey(), pin.getValue())));
    }

    /** Returns the specification to store, with its default user and its confinement, or rejects its parameters or policy violations. */
    public TaskSpec admit(TaskSpec spec) {
        ParameterProblem.find(spec).ifPresent(problem -> {
            throw new RejectedException(422, problem.message());
        });
        // An environment's user does not depend on the age of the workload.
        var caller =
                Environment.of(role).isPresent() ? turn.caller() : turn.caller().confiningDefaultRole(confines);
        var admission = Admission.of(caller, spec.withIdentity(role, spec.user()), Optional.empty());
        if (admission.rejection().isPresent()) {
            throw new RejectedException(403, admission.rejection().get());
        }
        return admission.spec();
    }
}
