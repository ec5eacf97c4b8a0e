package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.MountType;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the files that the agent creates for a container the SELinux label that containers may use. Docker's option
 * {@code z} does the same, but only in a syntax that cannot express a path with a colon, which a task ID may have.
 */
final class SelinuxLabels {
    private static final Logger LOG = LoggerFactory.getLogger(SelinuxLabels.class);
    private static final int OUTPUT_BYTES_MAX = 1_000;

    /** chcon labels a directory after its content, so a large volume is traversed only once. It follows no links. */
    private static final String SCRIPT = """
            for path; do
              case $(stat -c %C "$path") in
                *:container_file_t:s0) ;;
                *) chcon -R -P -h -t container_file_t -l s0 "$path" ;;
              esac
            done 2>&1 | tail -n 3""";

    private SelinuxLabels() {}

    static boolean enabled(JsonNode info) {
        return info.path("SecurityOptions").toString().contains("name=selinux");
    }

    /** Blocks. A failure is only logged, because the host's policy may allow the access anyway. */
    static void apply(ContainerConfig container, HostConfig host) throws IOException {
        var errors = run(command(container, host));
        if (!errors.isEmpty()) {
            LOG.warn(
                    "Cannot set the SELinux labels of container '{}': {}. Its task may get 'Permission denied'.",
                    container.containerId().value(),
                    errors);
        }
    }

    /** Returns the command for the sandbox, the persistent volumes and the mounted files of the agent; never a host volume. */
    static ProcessBuilder command(ContainerConfig container, HostConfig host) throws IOException {
        var paths = new LinkedHashSet<Path>();
        paths.add(Path.of(container.sandbox()).toRealPath());
        for (var volume : container.volumes()) {
            paths.add(Path.of(volume.hostPath()).toRealPath());
        }
        // Secret files, account files, hosts files and a group's volumes have a container's random ID in their path.
        var ids = Stream.concat(
                        Stream.of(container.containerId()),
                        container.parent().map(ContainerConfig.Parent::containerId).stream())
                .map(ContainerId::value)
                .toList();
        for (var mount : Objects.requireNonNull(host.getMounts())) {
            if (mount.getType() == MountType.BIND) {
                var source = Path.of(Objects.requireNonNull(mount.getSource()));
                var real = source.toFile().getCanonicalFile().toPath();
                if (ids.stream().anyMatch(real.toString()::contains)
                        && paths.stream().noneMatch(real::startsWith)) {
                    paths.add(real);
                }
            }
        }
        var command = Stream.concat(
                Stream.of("/bin/sh", "-c", SCRIPT, "sh"), paths.stream().map(Path::toString));
        return new ProcessBuilder(command.toList()).redirectErrorStream(true);
    }

    /** Returns the last error messages, or the empty string. */
    static String run(ProcessBuilder command) throws IOException {
        try (var output = command.start().getInputStream()) {
            return new String(output.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8).strip();
        }
    }
}
