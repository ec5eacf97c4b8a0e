package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The custom resources that a definition may request.
 *
 * @param ofAgents those of the known agents, also of disconnected ones, and of the machines that node pools can rent
 * @param ofCluster those that belong to no agent
 * @since 0.6
 */
@Experimental(since = "0.6")
public record KnownResources(List<String> ofAgents, List<String> ofCluster) {
    private static final int LISTED_MAX = 50;

    public KnownResources {
        ofAgents = List.copyOf(ofAgents);
        ofCluster = List.copyOf(ofCluster);
    }

    /** Returns an error message if a task could never get the resource. */
    public Optional<String> problem(String name, boolean revocable) {
        if (ofCluster.contains(name)) {
            return revocable
                    ? Optional.of(
                            "Cannot request resource '%s': a cluster resource is never revocable. Remove 'revocable'."
                                    .formatted(name))
                    : Optional.empty();
        }
        if (Resources.BUILT_IN.contains(name) || name.equals(Resources.GPUS) || ofAgents.contains(name)) {
            return Optional.empty();
        }
        var known = Stream.concat(ofAgents.stream(), ofCluster.stream())
                .distinct()
                .sorted()
                .limit(LISTED_MAX)
                .collect(Collectors.joining(", "));
        return Optional.of(
                "Cannot request resource '%s': no agent or node pool has it, and it is not a cluster resource. Custom resources that exist: %s. Correct the name, or add the resource to an agent or with 'moor resource set'."
                        .formatted(name, known.isEmpty() ? "none" : known));
    }
}
