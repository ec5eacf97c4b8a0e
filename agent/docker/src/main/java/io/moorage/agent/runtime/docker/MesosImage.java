package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ContainerConfig;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an image in a container of type MESOS, which Mesos combines with a command differently from Docker.
 *
 * <p>With a command's {@code value}, the process is named after that value, not after the first argument.
 *
 * @param workingDirectory empty if the image has none
 */
record MesosImage(List<String> entrypoint, List<String> cmd, String workingDirectory) {
    /** Reads the settings from the engine; empty for a container of type DOCKER. */
    static Optional<MesosImage> inspect(DockerEngine engine, ContainerInfo info) throws EngineUnavailableException {
        if (!info.mesosImage()) {
            return Optional.empty();
        }
        var image = engine.call(
                docker -> docker.inspectImageCmd(engine.reference(info.image())).exec());
        var config = Objects.requireNonNullElseGet(image.getConfig(), ContainerConfig::new);
        return Optional.of(new MesosImage(
                words(config.getEntrypoint()),
                words(config.getCmd()),
                Objects.requireNonNullElse(config.getWorkingDir(), "")));
    }

    /** A single empty word is Docker's way to clear a setting of the base image. */
    private static List<String> words(String @Nullable [] given) {
        return given == null || List.of(given).equals(List.of("")) ? List.of() : List.of(given);
    }

    /** Sets the command and the working directory. With an entry point, Docker adds nothing from the image. */
    void describe(CommandInfo command, CreateContainerCmd create) {
        var argv = argv(command);
        create.withEntrypoint(argv.getFirst())
                .withCmd(argv.subList(1, argv.size()))
                .withWorkingDir(workingDirectory.isEmpty() ? ContainerMounts.SANDBOX : workingDirectory);
    }

    /** Returns the program and its arguments, or throws {@link IllegalArgumentException} if there is no program. */
    List<String> argv(CommandInfo command) {
        var arguments = command.arguments();
        if (command.shell()) {
            if (command.value().isEmpty()) {
                throw new IllegalArgumentException(
                        "its shell command is empty. Set 'value', or set 'shell' to false to run the image's program");
            }
            return List.of(ShellTermination.SHELL, "-c", command.value());
        }
        if (!command.value().isEmpty()) {
            // The first argument is the process's name, which Docker cannot set apart from its program.
            return Stream.concat(Stream.of(command.value()), arguments.stream().skip(1))
                    .toList();
        }
        var argv = new ArrayList<>(entrypoint);
        if (arguments.isEmpty()) {
            argv.addAll(cmd);
        } else if (entrypoint.isEmpty() && !cmd.isEmpty()) {
            argv.add(cmd.getFirst());
        }
        if (argv.isEmpty()) {
            throw new IllegalArgumentException(
                    "the image has neither Entrypoint nor Cmd. Specify the program in the command's 'value'");
        }
        argv.addAll(arguments);
        return argv;
    }
}
