package io.moorage.agent.runtime.isolation;

import io.moorage.agent.runtime.Sandbox;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.DockerOptions;
import io.moorage.api.isolation.DockerLimits;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.isolation.Preparation.Isolation;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the settings of a task that would undo an isolator's contribution. An isolator's options follow the task's
 * parameters and so override most of them. These are the cases in which Docker does not let the last value win.
 */
public final class ParameterConflicts {
    /** Tasks request GPUs as a resource, so only isolators have this option. */
    public static final String GPUS = "gpus";

    /** The option with which an isolator requests the network of teams' containers. */
    public static final Parameter TENANT_NETWORK = new Parameter("network", PortFilter.TENANT_BRIDGE);

    /** The period of a container's CPU quota. */
    public static final long CPU_PERIOD_MICROS = 100_000;

    /** The agent needs these before isolators run. */
    private static final Set<String> ONLY_FOR_TASKS = Set.of("name", "network");

    private static final Pattern MOUNT_TARGET = Pattern.compile(
            "(?:^|,)(?:\"(?:target|dst|destination)=((?:[^\"]|\"\")*)\"|(?:target|dst|destination)=([^,]*))");
    private static final String ALL = "ALL";

    private ParameterConflicts() {}

    /** Throws {@link IllegalArgumentException} if an isolator's option is unknown or malformed. */
    public static void validate(List<Parameter> options) {
        for (var option : options) {
            var name = DockerOptions.name(option);
            if (name.equals(GPUS) || option.equals(TENANT_NETWORK)) {
                continue;
            }
            if (!DockerOptions.names().contains(name)
                    || ONLY_FOR_TASKS.contains(name)
                    || DockerLimits.OPTIONS.contains(name)) {
                throw new IllegalArgumentException(
                        "unknown Docker option '%s'; see docs/extend/agent-extensions.md".formatted(name));
            }
            DockerOptions.problem(option).ifPresent(problem -> {
                throw new IllegalArgumentException(problem);
            });
        }
    }

    /**
     * Returns an error message with the first conflict.
     *
     * @param before the limits that were passed to the isolator
     */
    public static Optional<String> find(ContainerInfo task, Isolation isolation, Limits before) {
        var parameters = Stream.concat(
                task.parameters().stream()
                        .filter(parameter -> DockerOptions.problem(parameter).isEmpty())
                        .filter(parameter -> !parameter.key().equals("privileged")),
                privileged(task, isolation) ? Stream.of(new Parameter("privileged", "true")) : Stream.empty());
        return Stream.concat(
                        parameters.flatMap(parameter -> undone(parameter, isolation, before).stream()
                                .map(what -> message(
                                        "Docker parameter '%s=%.60s'".formatted(parameter.key(), parameter.value()),
                                        what))),
                        task.volumes().stream()
                                .flatMap(volume -> covered(volume.containerPath(), isolation.mounts()).stream()
                                        .map(what -> message("Volume '%s'".formatted(volume.containerPath()), what))))
                .findFirst();
    }

    /** Returns whether an isolator's option replaces a parameter that Docker would otherwise prefer or add to it. */
    public static boolean replaces(Parameter option, Parameter parameter) {
        return DockerOptions.name(option).equals(DockerOptions.name(parameter))
                && switch (DockerOptions.name(option)) {
                    case "dns", "dns-search", "group-add" -> true;
                    case "add-host", "dns-option", "ulimit" -> subject(option).equalsIgnoreCase(subject(parameter));
                    case "security-opt" ->
                        subject(option).equals("label") && subject(parameter).equals("label");
                    default -> false;
                };
    }

    private static String message(String setting, String undone) {
        return "%s would undo %s. Remove it from the task.".formatted(setting, undone);
    }

    private static boolean privileged(ContainerInfo task, Isolation isolation) {
        return DockerOptions.value(isolation.dockerOptions(), "privileged").isEmpty()
                && DockerOptions.isPrivileged(task);
    }

    private static Optional<String> undone(Parameter parameter, Isolation isolation, Limits before) {
        var after = isolation.limits();
        var value = parameter.value();
        return switch (DockerOptions.name(parameter)) {
            case "privileged" ->
                Stream.concat(options(isolation, "cap-drop"), options(isolation, "security-opt"))
                        .findFirst()
                        .map(ParameterConflicts::describe);
            case "cap-add" ->
                options(isolation, "cap-drop")
                        .filter(drop -> List.of(ALL, capability(parameter)).contains(capability(drop)))
                        .filter(drop -> options(isolation, "cap-add")
                                .noneMatch(add -> capability(add).equals(capability(parameter))))
                        .findFirst()
                        .map(ParameterConflicts::describe);
            case "pids-limit" -> exceeds(Long.parseLong(value), before.pidsMax(), after.pidsMax(), "process");
            case "memory-swap" -> exceeds(DockerOptions.bytes(value), before.memBytes(), after.memBytes(), "memory");
            // With the agent's period of 100 ms, a thousandth of a CPU is a quota of 100 microseconds.
            case "cpu-quota" ->
                exceeds(
                        Math.ceilDiv(Long.parseLong(value), 100),
                        before.cpuThousandths(),
                        after.cpuThousandths(),
                        "CPU");
            case "cpu-period" ->
                Long.parseLong(value) < CPU_PERIOD_MICROS
                        ? exceeds(Long.MAX_VALUE, before.cpuThousandths(), after.cpuThousandths(), "CPU")
                        : Optional.empty();
            case "tmpfs" -> covered(value.split(":", -1)[0], isolation.mounts());
            case "volume" -> covered(value.split(":", -1)[value.contains(":") ? 1 : 0], isolation.mounts());
            case "mount" ->
                MOUNT_TARGET
                        .matcher(value)
                        .results()
                        .map(field -> field.group(1) == null
                                ? field.group(2)
                                : field.group(1).replace("\"\"", "\""))
                        .flatMap(path -> covered(path, isolation.mounts()).stream())
                        .findFirst();
            default -> Optional.empty();
        };
    }

    /** Docker takes values below 1 as no limit. */
    private static Optional<String> exceeds(long wanted, OptionalLong before, OptionalLong after, String kind) {
        return after.isPresent()
                        && after.getAsLong() < before.orElse(Long.MAX_VALUE)
                        && (wanted < 1 || wanted > after.getAsLong())
                ? Optional.of("the isolator's %s limit".formatted(kind))
                : Optional.empty();
    }

    private static Optional<String> covered(String containerPath, List<Mount> mounts) {
        var target = target(containerPath);
        return mounts.stream()
                .filter(mount -> {
                    var own = target(mount.containerPath());
                    return mount.readOnly() ? target.startsWith(own) : target.equals(own);
                })
                .findFirst()
                .map(mount -> "the isolator's mount at '%s'".formatted(mount.containerPath()));
    }

    private static Path target(String containerPath) {
        return Path.of(Sandbox.IN_IMAGE).resolve(containerPath).normalize();
    }

    private static Stream<Parameter> options(Isolation isolation, String name) {
        return isolation.dockerOptions().stream().filter(option -> option.key().equals(name));
    }

    private static String describe(Parameter option) {
        return "the isolator's option '%s=%.60s'".formatted(option.key(), option.value());
    }

    private static String capability(Parameter parameter) {
        return parameter.value().toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
    }

    private static String subject(Parameter parameter) {
        return parameter.value().split("[:=]", 2)[0];
    }
}
