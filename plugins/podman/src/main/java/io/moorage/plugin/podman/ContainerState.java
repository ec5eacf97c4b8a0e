package io.moorage.plugin.podman;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * What Podman knows of a container.
 *
 * @param exit unknown while it runs, and if Podman did not see its end, as after a reboot
 * @param ip empty in the host's network
 */
record ContainerState(boolean started, boolean running, long pid, ExitStatus exit, String stopSignal, String ip) {
    static final ContainerState ABSENT = new ContainerState(false, false, 0, new ExitStatus.Unknown(), "", "");

    private static final String FORMAT = "--format={{.State.StartedAt.IsZero}},{{.State.Running}},{{.State.Pid}},"
            + "{{.State.FinishedAt.IsZero}},{{.State.ExitCode}},{{.State.OOMKilled}},{{.Config.StopSignal}},{{.NetworkSettings.IPAddress}}";

    static ContainerState read(Podman podman, String name) throws IOException {
        try {
            var line = podman.runLocked(name, List.of("container", "inspect", FORMAT, name));
            // With cgroups v1, conmon may leave this file only in its working directory, where Podman does not look.
            return parse(line, Files.exists(podman.directoryOf(name).resolve("oom")));
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("no such container")) {
                return ABSENT;
            }
            throw e;
        }
    }

    static ContainerState parse(String line, boolean outOfMemory) throws IOException {
        if (!line.matches("(\\w+,){2}\\d+,\\w+,-?\\d+,\\w+,[^,]*,[^,]*")) {
            throw new IOException("Podman describes the container as '%.200s'".formatted(line));
        }
        var fields = line.split(",", -1);
        int code = Integer.parseInt(fields[4]);
        ExitStatus exit;
        if (Boolean.parseBoolean(fields[3]) || code < 0) {
            exit = new ExitStatus.Unknown();
        } else {
            exit = code != 0 && (outOfMemory || Boolean.parseBoolean(fields[5]))
                    ? new ExitStatus.OutOfMemory()
                    : new ExitStatus.Exited(code);
        }
        return new ContainerState(
                !Boolean.parseBoolean(fields[0]),
                Boolean.parseBoolean(fields[1]),
                Long.parseLong(fields[2]),
                exit,
                fields[6],
                fields[7]);
    }

    /** Podman reports signal N as the code 128 + N, which a program can also return. Only the agent's own signal is certain. */
    ContainerEvent exited(ContainerId id, int sentSignal) {
        if (sentSignal != 0 && exit.equals(new ExitStatus.Exited(128 + sentSignal))) {
            return new ContainerEvent.Exited(
                    id, new ExitStatus.Signalled(sentSignal), "Container terminated with signal " + sentSignal);
        }
        return new ContainerEvent.Exited(
                id,
                exit,
                switch (exit) {
                    case ExitStatus.Exited exited -> "Container exited with status " + exited.code();
                    case ExitStatus.OutOfMemory killed ->
                        "Killed by the kernel for exceeding the memory limit. Increase 'mem' or reduce memory usage.";
                    default -> "Podman did not record how the container ended.";
                });
    }
}
