package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.DeviceRequest;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.agent.runtime.isolation.ParameterConflicts;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.isolation.Preparation.Isolation;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Applies isolators' devices, command prefixes and Docker options.  */
final class IsolatorOptions {
    private IsolatorOptions() {}

    /** Returns the task's parameters followed by the remaining options, which therefore override them. */
    static List<Parameter> apply(Isolation isolation, List<Parameter> ofTask, HostConfig host) {
        host.withDevices(isolation.devices().stream()
                .distinct()
                .map(device -> new Device("rw", device.containerPath(), device.hostPath()))
                .toList());
        var gpus = isolation.dockerOptions().stream()
                .filter(option -> option.key().equals(ParameterConflicts.GPUS))
                .map(Parameter::value)
                .toList();
        if (!gpus.isEmpty()) {
            gpus(host, gpus);
        }
        return Stream.concat(
                        ofTask.stream()
                                .filter(parameter -> isolation.dockerOptions().stream()
                                        .noneMatch(option -> ParameterConflicts.replaces(option, parameter))),
                        isolation.dockerOptions().stream()
                                .filter(option -> !option.key().equals(ParameterConflicts.GPUS)))
                .toList();
    }

    private static void gpus(HostConfig host, List<String> values) {
        host.withDeviceRequests(List.of(new DeviceRequest()
                .withDeviceIds(List.of(String.join(",", values).split(",", -1)))
                .withCapabilities(List.of(List.of("gpu")))));
    }

    /** Puts a prefix before the entry point. Docker then ignores the image's entry point and command, so they are copied. */
    static void wrap(DockerEngine engine, List<String> prefix, CreateContainerCmd create)
            throws EngineUnavailableException {
        if (prefix.isEmpty()) {
            return;
        }
        var entrypoint = create.getEntrypoint();
        if (entrypoint == null) {
            var image = engine.call(docker -> docker.inspectImageCmd(Objects.requireNonNull(create.getImage()))
                            .exec())
                    .getConfig();
            if (image != null) {
                entrypoint = image.getEntrypoint();
                if (create.getCmd() == null && image.getCmd() != null) {
                    create.withCmd(image.getCmd());
                }
            }
        }
        // A single empty word clears the entry point.
        var words = entrypoint == null || List.of(entrypoint).equals(List.of(""))
                ? Stream.<String>empty()
                : Stream.of(entrypoint);
        create.withEntrypoint(Stream.concat(prefix.stream(), words).toList());
    }
}
