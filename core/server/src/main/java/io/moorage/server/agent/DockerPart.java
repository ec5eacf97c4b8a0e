package io.moorage.server.agent;

import io.moorage.agent.daemon.StoppedContainers;
import io.moorage.agent.runtime.docker.DockerConfig;
import io.moorage.agent.runtime.docker.DockerContainerizer;
import io.moorage.agent.runtime.docker.DockerDiscovery;
import io.moorage.agent.runtime.docker.DockerEngine;
import io.moorage.agent.runtime.docker.EngineUnavailableException;
import io.moorage.agent.runtime.docker.LeftContainers;
import io.moorage.agent.runtime.isolation.PortsIsolator;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.agent.runtime.secret.TaskSecrets;
import io.moorage.api.isolation.Isolator;
import io.moorage.cli.client.FailedException;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The Docker runtime of an agent. Its containers carry the agent's owner label, which lies in the agent's data: an agent that
 * ran containers before goes on to watch them whether an engine answers now or not.
 */
public final class DockerPart {
    private static final Duration PROBE_MAX = Duration.ofSeconds(5);
    private static final Path SOCKET = Path.of("/var/run/docker.sock");
    private static final String OWNER_FILE = "docker.owner";

    private DockerPart() {}

    /** Returns the runtime, unless --runtime disables it. */
    static Optional<DockerDiscovery> runtime(
            AgentFlags flags,
            Path data,
            String ip,
            Isolator plugins,
            TaskSecrets secrets,
            TaskNames.Source names,
            Consumer<DockerContainerizer> connectImages) {
        var choice = flags.runtime();
        if (choice == RuntimeChoice.process) {
            return Optional.empty();
        }
        var docker = new DockerDiscovery(
                () -> probe(choice, data),
                () -> {
                    var runtime = start(data, ip, flags, plugins, secrets, names);
                    connectImages.accept(runtime);
                    return runtime;
                },
                usedBefore(data));
        if (choice == RuntimeChoice.docker && !docker.status().available() && !usedBefore(data)) {
            docker.close();
            throw FailedException.refused(
                    "This agent cannot run Docker containers.",
                    docker.status().warning(),
                    "Start the Docker engine, or use --runtime process or auto.");
        }
        return Optional.of(docker);
    }

    /** Loading the Docker client takes a few hundred milliseconds, so a host with no sign of Docker skips it. */
    private static DockerEngine.Probe probe(RuntimeChoice choice, Path data) {
        return choice == RuntimeChoice.docker
                        || usedBefore(data)
                        || Files.exists(SOCKET)
                        || System.getenv("DOCKER_HOST") != null
                ? DockerEngine.probe(PROBE_MAX)
                : new DockerEngine.Probe.Absent(
                        "No Docker engine found at %s. To run tasks with an image, start Docker or set DOCKER_HOST."
                                .formatted(SOCKET));
    }

    private static DockerContainerizer start(
            Path data, String ip, AgentFlags flags, Isolator plugins, TaskSecrets secrets, TaskNames.Source names) {
        var config = DockerConfig.of(
                        owner(data),
                        data.resolve("docker").toAbsolutePath(),
                        ip,
                        flags.stalls().pull())
                .managingDisk(flags.retention().limits().manageDisk());
        return new DockerContainerizer(
                config, List.of(new PortsIsolator(), secrets.addVariables(plugins)), secrets::pullConfig, names);
    }

    private static boolean usedBefore(Path data) {
        return Files.exists(data.resolve(OWNER_FILE));
    }

    private static String owner(Path data) {
        var file = data.resolve(OWNER_FILE);
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(data);
                DiskFiles.replace(file, UUID.randomUUID().toString());
            }
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How many containers of a stopped agent run; 0 also when no engine answers. */
    public static int left(Path data) {
        try {
            return usedBefore(data) ? new LeftContainers(owner(data)).count() : 0;
        } catch (EngineUnavailableException none) {
            return 0;
        }
    }

    /** Returns Docker's volumes with the data of an agent's services; none if no engine responds. */
    public static List<String> dataVolumes(Path data) {
        try {
            return usedBefore(data) ? new LeftContainers(owner(data)).dataVolumes() : List.of();
        } catch (EngineUnavailableException none) {
            return List.of();
        }
    }

    /** Ends the containers of a stopped agent; how many there were. Without an engine none runs. */
    public static int end(Path data) {
        try {
            return usedBefore(data)
                    ? new LeftContainers(owner(data))
                            .end(RecordedTasks.read(data)::gracePeriod, new StoppedContainers(data)::add)
                    : 0;
        } catch (EngineUnavailableException none) {
            return 0;
        }
    }
}
