package io.moorage.workload.spec;

import io.moorage.api.Internal;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskStep;
import io.moorage.api.containerizer.RuntimeFeatures;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The field {@code runtime}, and its check against the runtimes that the agents have. */
@Internal
public final class RuntimeField {
    public static final Field FIELD = Field.text(
            "runtime",
            64,
            "What runs the tasks: 'process', 'docker' or the runtime of an agent's plugin, such as 'podman'. If omitted, Docker runs an image, and any other command is a process.");

    private static final List<String> BUILT_IN = List.of(RuntimeStatus.DOCKER, RuntimeStatus.PROCESS);

    private RuntimeField() {}

    /** Reads {@link #FIELD}. */
    public static Optional<String> read(Values task) {
        return task.optionalText(FIELD.name());
    }

    /** Returns why a specification cannot have its runtime. An update keeps its runtime while no agent has that. */
    static Optional<String> violation(Requester caller, TaskSpec spec, Optional<TaskSpec> stored, TaskInfo sample) {
        var name = spec.options().runtime().orElseThrow();
        var start = "Cannot use runtime '%s': ".formatted(name);
        if (BUILT_IN.contains(name)) {
            return Optional.of(RuntimeFeatures.runtimeOf(sample))
                    .filter(actual -> !actual.equals(name))
                    .map(actual -> start
                            + (actual.equals(RuntimeStatus.DOCKER)
                                    ? "it runs no images. Remove 'image' or 'runtime'."
                                    : "it needs an image. Add 'image' or remove 'runtime'."));
        }
        if (caller.runtimes().isEmpty() && RuntimeStatus.isOfPlugin(name)) {
            return Optional.empty();
        }
        var known = caller.runtimes().orElse(List.of()).stream()
                .filter(runtime -> !TaskStep.isStep(runtime.name()))
                .toList();
        boolean ofTeam = caller.rules(spec.claim().role()).isPresent();
        var problems = known.stream()
                .filter(runtime -> runtime.name().equals(name))
                .map(runtime -> RuntimeFeatures.problem(runtime.features(), sample, ofTeam))
                .toList();
        if (!problems.isEmpty()) {
            return problems.contains(Optional.<String>empty())
                    ? Optional.empty()
                    : problems.getFirst().map("Cannot run the tasks: %s. Choose another runtime."::formatted);
        }
        if (stored.flatMap(old -> old.options().runtime()).equals(Optional.of(name))) {
            return Optional.empty();
        }
        var names = Stream.concat(BUILT_IN.stream(), known.stream().map(RuntimeStatus::name))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return Optional.of(
                start + "no agent has it. Choose one of %s, or install its plugin on an agent.".formatted(names));
    }
}
