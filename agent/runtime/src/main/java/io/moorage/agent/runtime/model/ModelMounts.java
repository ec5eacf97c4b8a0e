package io.moorage.agent.runtime.model;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskModel;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Turns a task's models into volumes. */
record ModelMounts(HostUsers users) {
    private static final int CAP_SYS_ADMIN = 21;
    private static final boolean CAN_MOUNT = canMount();

    /**
     * Returns a read-only mount. An agent that cannot mount links the directory for a process of its own user instead, which only
     * the files' mode keeps from writing.
     */
    ContainerInfo.Volume of(ContainerConfig container, TaskModel model, Path files) throws IOException {
        var user = users.of(container.task());
        if (user.isPresent() && container.parent().isEmpty() && !model.path().contains("/")) {
            // The runtime would start a process of the user for this. A single mkdir follows no link.
            var sandbox = Path.of(container.sandbox());
            Sandbox.create(sandbox, user);
            sandbox.resolve(model.path()).toFile().mkdir();
        }
        return new ContainerInfo.Volume(
                files.toString(), model.path(), CAN_MOUNT || container.hasImage() || user.isPresent());
    }

    private static boolean canMount() {
        try {
            return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith("CapEff:"))
                    .map(line -> Long.parseUnsignedLong(
                            line.substring("CapEff:".length()).strip(), 16))
                    .anyMatch(capabilities -> ((capabilities >> CAP_SYS_ADMIN) & 1) == 1);
        } catch (IOException notLinux) {
            return false;
        }
    }
}
