package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.isolation.ExecWrapper;
import io.moorage.agent.runtime.isolation.ParameterConflicts;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the contributions of all extensions to one launch. Blocks. */
final class LaunchPreparation {
    private final Launch initial;
    private final ActiveExtensions active;
    private Isolation combined;
    /** The variables of isolators that restrict nothing. The task's own values take precedence. */
    private Isolation defaults;

    private List<String> execWrapper = List.of();

    LaunchPreparation(Launch initial, ActiveExtensions active) {
        this.initial = initial;
        this.active = active;
        this.combined = initial.unchanged();
        this.defaults = initial.unchanged();
    }

    Isolation prepare() throws ExtensionException {
        var requests = initial.config().task().resources().flattened().byName();
        for (var type : active.resourceTypes()) {
            var amount = requests.get(type.name());
            if (amount != null) {
                add(type, "bind", launch -> type.resourceType().bind(launch, launch.units(type.name())));
                add(
                        type,
                        "environment",
                        launch -> Isolation.environment(type.resourceType().environment(amount), launch.limits()));
            }
        }
        for (var one : active.implementing("prepare")) {
            add(one, "prepare", launch -> one.isolator().prepare(launch));
        }
        return combined.plus(defaults);
    }

    /** Returns the facts to record after {@link #prepare}. */
    Checkpoint checkpoint() {
        var ip = initial.config().networks().stream()
                .flatMap(network -> Stream.ofNullable(combined.addresses().get(network.name())))
                .findFirst()
                .orElse("");
        var watchers = active.isolators().stream()
                .filter(one -> one.overrides("isolate") || one.overrides("watch"))
                .map(GuardedExtension::name)
                .toList();
        return new Checkpoint(
                initial.assignments(),
                ip,
                watchers,
                new TaskLimits(lowered(Limits::cpuThousandths), lowered(Limits::memBytes)),
                combined.commandPrefix(),
                execWrapper,
                !combined.equals(Isolation.environment(combined.environment(), combined.limits())),
                IsolatorVariables.of(combined));
    }

    private Optional<Long> lowered(Function<Limits, OptionalLong> limit) {
        var value = limit.apply(combined.limits());
        return value.equals(limit.apply(initial.limits())) ? Optional.empty() : Optional.of(value.orElseThrow());
    }

    private void add(GuardedExtension extension, String method, Function<Launch, Preparation> call)
            throws ExtensionException {
        var launch = new Launch(
                initial.config(),
                combined.limits(),
                initial.uid(),
                initial.assignments(),
                concat(initial.mounts(), combined.mounts()),
                initial.gid());
        switch (extension.call(method, () -> call.apply(launch))) {
            case Preparation.Refused refused ->
                throw new ExtensionException("%s rejected the task: %s".formatted(extension, refused.sentence()));
            case Isolation isolation -> {
                try {
                    validate(isolation);
                    if (!extension.enforcesVariables()
                            && isolation.equals(Isolation.environment(isolation.environment(), launch.limits()))) {
                        defaults = defaults.plus(isolation);
                        return;
                    }
                    var sum = combined.plus(isolation);
                    execWrapper = concat(ExecWrapper.of(launch, isolation.commandPrefix()), execWrapper);
                    combined = extension.dropsPrivileges()
                            ? sum.withExecPrefix(concat(combined.execPrefix(), isolation.execPrefix()))
                            : sum;
                } catch (RuntimeException e) {
                    throw new ExtensionException(
                            "%s returned an invalid result from %s(): %s".formatted(extension, method, e.getMessage()),
                            e);
                }
                var conflict = initial.config()
                        .task()
                        .container()
                        .filter(info -> initial.config().hasImage())
                        .map(info -> info.withVolumes(initial.mounts().stream()
                                .map(mount -> new ContainerInfo.Volume(
                                        mount.hostPath(), mount.containerPath(), mount.readOnly()))
                                .toList()))
                        .flatMap(info -> ParameterConflicts.find(info, isolation, launch.limits()));
                if (conflict.isPresent()) {
                    throw new ExtensionException("%s rejected the task: %s".formatted(extension, conflict.get()));
                }
            }
        }
    }

    /** The runtimes reject most of these too, but cannot name the extension. */
    private void validate(Isolation isolation) {
        validateVariables(isolation.environment());
        isolation.mounts().forEach(mount -> HostVolumes.existing(Path.of(mount.hostPath())));
        isolation.devices().stream()
                .filter(device -> !Files.exists(Path.of(device.hostPath())))
                .findFirst()
                .ifPresent(device -> {
                    throw new IllegalArgumentException("device '%s' does not exist".formatted(device.hostPath()));
                });
        if (initial.config().hasImage()) {
            if (!isolation.execPrefix().isEmpty()) {
                throw new IllegalArgumentException("a Docker task cannot have an exec prefix; use a command prefix");
            }
            ParameterConflicts.validate(isolation.dockerOptions());
        }
    }

    static void validateVariables(Map<String, String> variables) {
        variables.forEach((name, value) -> {
            if (name.isEmpty() || name.contains("=") || name.contains("\0") || value.contains("\0")) {
                throw new IllegalArgumentException("variable '%s' has an invalid name or value".formatted(name));
            }
        });
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
