package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Fills an empty named volume with what the image has at its mount point, as Docker does. The agent permits that by writing
 * the container's ID to {@code seed/permit} beside the volume, and starts no other task with the volume meanwhile. Blocks.
 */
record VolumeSeeding(DockerEngine engine, String owner) {
    private static final int OUTPUT_BYTES_MAX = 1_000;

    /**
     * Runs under a lock, because it can outlast a killed task or the agent. Devices are dropped, because the team's processes
     * could open them on the host. The volume is closed during the copy, so that nobody can redirect it with a link. After a
     * crash, the copy is repeated from {@code ready}.
     */
    private static final String SCRIPT = """
            container=$1 uid=$2 replaced=$3
            [ "$(cat permit)" = "$container" ]
            if [ ! -d ready ]; then
              rm -rf partial; mkdir partial
              tar -xp --numeric-owner -C partial -f "$container.tar"
              rm "$container.tar"
              find partial '(' -type b -o -type c ')' -delete
              if [ "$(id -u)" = 0 ]; then
                if $replaced; then chown -hR "$uid" partial
                elif [ "$(stat -c %u partial)" = 0 ]; then chown "$uid" partial; fi
                chown 0 ../data; chmod 700 ../data
              fi
              [ -z "$(find ../data -mindepth 1 -print -quit)" ]
              find partial '(' -type f -o -type d ')' -exec sync {} +
              mv partial ready; sync .
            fi
            cp -a --remove-destination ready/. ../data
            find ../data '(' -type f -o -type d ')' -exec sync {} +
            mv ready partial; sync .
            chmod -R u+rwX partial; rm -rf partial permit""";

    /** Seeds the volumes of a container that starts as {@code uid}. A user that replaces the image's gets all the files. */
    void seed(ContainerConfig container, int uid) throws IOException, EngineUnavailableException {
        for (var volume : container.volumes()) {
            var seed = Path.of(volume.hostPath()).resolveSibling("seed");
            if (container.namedMount(volume).isEmpty()
                    || !volume.containerPath().startsWith("/")
                    || RequestedDirectories.paths(container.settings().image().emptyVolumes())
                            .contains(Path.of(volume.containerPath()))
                    || !Files.exists(seed.resolve("permit"))) {
                continue;
            }
            var id = container.containerId().value();
            if (Files.exists(seed.resolve("ready"))
                    || download(container, volume.containerPath(), seed.resolve(id + ".tar"))) {
                boolean replaced = uid != 0
                        && !container.hasImageUser()
                        && !ContainerUser.requested(container).isEmpty();
                run(seed, id, Integer.toString(uid), Boolean.toString(replaced));
            }
        }
    }

    /** Returns whether the agent starts no other task with a new named volume until this container runs. */
    static boolean isFirstUser(ContainerConfig container, Path volume) throws IOException {
        var permit = volume.resolveSibling("seed").resolve("permit");
        return Files.exists(permit)
                && Files.readString(permit)
                        .strip()
                        .equals(container.containerId().value());
    }

    /** Returns whether the image has the directory. The task's own container would show the mount instead. */
    private boolean download(ContainerConfig container, String path, Path archive)
            throws IOException, EngineUnavailableException {
        // With these labels it is removed as an orphan if the agent stops now, or at any time.
        var labels = Map.of(ContainerLabels.AGENT, owner, ContainerLabels.CONTAINER, "seed-" + UUID.randomUUID());
        var id = engine.call(docker -> docker.createContainerCmd(engine.reference(
                                container.task().container().orElseThrow().image()))
                        .withEntrypoint("/never-started")
                        .withLabels(labels)
                        .withHostConfig(new HostConfig().withNetworkMode("none"))
                        .exec())
                .getId();
        try (var in =
                engine.streams().copyArchiveFromContainerCmd(id, path + "/.").exec()) {
            Files.copy(in, archive, StandardCopyOption.REPLACE_EXISTING);
            return true;
        } catch (NotFoundException e) {
            return false;
        } finally {
            remove(id);
        }
    }

    private void remove(String id) throws EngineUnavailableException {
        try {
            engine.call(docker ->
                    docker.removeContainerCmd(id).withRemoveVolumes(true).exec());
        } catch (NotFoundException | ConflictException e) {
            throw new EngineUnavailableException("a container was removed while its files were read", e);
        }
    }

    private static void run(Path directory, String... arguments) throws IOException {
        var process = new ProcessBuilder(
                        Stream.concat(Stream.of("flock", ".", "/bin/sh", "-ec", SCRIPT, "seed"), Stream.of(arguments))
                                .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (var output = process.getInputStream()) {
            var errors = new String(output.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8).strip();
            output.transferTo(OutputStream.nullOutputStream());
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException("cannot copy the image's files into the new volume: " + errors);
            }
        }
    }
}
