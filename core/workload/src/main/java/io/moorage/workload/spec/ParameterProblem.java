package io.moorage.workload.spec;

import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.DockerOptions;
import io.moorage.api.Internal;
import io.moorage.api.TaskLimits;
import io.moorage.api.isolation.DockerLimits;
import io.moorage.api.isolation.Limits;
import java.util.List;
import java.util.Optional;

/**
 * A Docker parameter with which no task could start. Only submissions are checked, because a stored definition that has
 * such a parameter must still load.
 *
 * @param index the position in the container's parameters
 */
@Internal
public record ParameterProblem(int index, String message) {
    /** Returns the first problem of a submitted specification. */
    public static Optional<ParameterProblem> find(TaskSpec spec) {
        return find(spec, TaskLimits.NONE);
    }

    /** Like {@link #find(TaskSpec)}, for tasks that may use more than their resources. */
    public static Optional<ParameterProblem> find(TaskSpec spec, TaskLimits limits) {
        var parameters = spec.container().orElse(ContainerSpec.PROCESS).parameters();
        for (int i = 0; i < parameters.size(); i++) {
            var parameter = parameters.get(i);
            var problem = DockerOptions.problem(parameter)
                    .or(() -> DockerLimits.excess(
                            parameter, Limits.of(spec.sizes().toResources(), limits)))
                    .or(() -> conflict(parameter, parameters, spec)
                            .map(cause -> "Docker parameter '%s' %s".formatted(parameter.key(), cause)));
            if (problem.isPresent()) {
                return Optional.of(new ParameterProblem(i, problem.get() + "."));
            }
        }
        return Optional.empty();
    }

    /** Returns the parameter's path in Marathon's syntax. */
    public String path() {
        return "/container/docker/parameters(%d)".formatted(index);
    }

    private static Optional<String> conflict(Parameter parameter, List<Parameter> all, TaskSpec spec) {
        if (spec.image().isEmpty()) {
            return Optional.of("needs an image");
        }
        var network = spec.network();
        return switch (DockerOptions.name(parameter)) {
            case "network" ->
                unless(canJoin(network, parameter.value()), "conflicts with the task's network; remove one of them");
            case "network-alias", "ip", "ip6" ->
                unless(
                        !network.named().isEmpty()
                                || !DockerOptions.NETWORK_MODES.contains(
                                        DockerOptions.value(all, "network").orElse("default")),
                        "needs a named network");
            case "log-opt" ->
                unless(
                        !DockerOptions.value(all, "log-driver").equals(Optional.of("none")),
                        "does not apply to the log driver 'none'");
            default -> Optional.empty();
        };
    }

    /** The host's network is the default, so any other can replace it. A bridged task must keep its port mappings. */
    private static boolean canJoin(NetworkSpec network, String name) {
        return switch (network.mode()) {
            case HOST -> true;
            case BRIDGE -> !name.equals("host") && !name.equals("none");
            case NAMED -> network.named().getFirst().name().equals(name);
        };
    }

    private static Optional<String> unless(boolean valid, String cause) {
        return valid ? Optional.empty() : Optional.of(cause);
    }
}
