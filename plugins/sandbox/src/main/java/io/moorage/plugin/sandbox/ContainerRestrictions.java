package io.moorage.plugin.sandbox;

import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.DockerOptions;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The sandbox of a Docker task.
 *
 * @param writable the host paths under which a task may be given devices
 */
record ContainerRestrictions(List<Path> writable) {
    private static final Path TMP = Path.of("/tmp");
    private static final Pattern UNCONFINED = Pattern.compile(
            "(seccomp|apparmor|systempaths)[=:]unconfined|(label[=:])?disable|label[=:]type:(spc|unconfined)_t"
                    + "|writable-cgroups([=:](?i:1|t|true))?");

    Preparation apply(Launch launch) {
        var container = launch.config().task().container().orElseThrow();
        if (DockerOptions.isPrivileged(container)) {
            return new Preparation.Refused("Cannot sandbox a privileged container. Remove 'privileged' from the task.");
        }
        for (var parameter : container.parameters()) {
            var effect = effect(parameter);
            if (effect.isPresent()) {
                return new Preparation.Refused(
                        "Cannot sandbox a container with the Docker parameter '%s=%.60s', which %s. Remove it from the task."
                                .formatted(parameter.key(), parameter.value(), effect.get()));
            }
        }
        return launch.unchanged()
                .withDockerOption("read-only", "true")
                .withDockerOption("tmpfs", "/tmp:" + tmpOptions(container))
                .withDockerOption("cap-drop", "ALL")
                .withDockerOption("security-opt", "no-new-privileges");
    }

    /** Returns how a parameter would break the sandbox. */
    private Optional<String> effect(Parameter parameter) {
        var value = parameter.value();
        return Optional.ofNullable(
                switch (DockerOptions.name(parameter)) {
                    case "cap-add" -> "adds a capability";
                    case "pid", "ipc" ->
                        value.equals("host") || value.startsWith("container:") ? "shares a namespace" : null;
                    case "volumes-from" -> "mounts the files of another container";
                    case "security-opt" -> UNCONFINED.matcher(value).matches() ? "turns off a protection" : null;
                    case "device" ->
                        writable.stream()
                                        .anyMatch(
                                                Path.of(value.split(":", -1)[0]).normalize()::startsWith)
                                ? null
                                : "names a device that is not in the plugin's setting 'writable'";
                    default -> null;
                });
    }

    /** Docker's default is noexec, which breaks libraries that unpack native code. The task's options override ours. */
    private static String tmpOptions(ContainerInfo container) {
        return container.parameters().stream()
                .filter(parameter -> parameter.key().equals("tmpfs"))
                .map(parameter -> parameter.value().split(":", 2))
                .filter(parts -> parts.length == 2
                        && !parts[1].isEmpty()
                        && Path.of(parts[0]).equals(TMP))
                .map(parts -> "exec," + parts[1])
                .reduce("exec", (earlier, later) -> later);
    }
}
