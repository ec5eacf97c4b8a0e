package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.ImageUserFiles;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskFiles;
import io.moorage.api.bundle.OutputChecksum;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Archives the declared outputs of a task that has exited. Blocks. */
record TaskOutputs(HostUsers users, long bytesMax) {
    private static final long TIMEOUT_MINUTES = 30;
    private static final long ALWAYS_ALLOWED_BYTES = (4L << 30) + 512;

    static List<String> of(ContainerConfig container) {
        return container.task().files().map(TaskFiles::outputs).orElse(List.of());
    }

    /** Returns the exit to report. A successful task fails unless all required outputs are archived; a failed one keeps those that exist. */
    ContainerEvent.Exited archive(ContainerConfig container, ContainerEvent.Exited exited) throws InterruptedException {
        try {
            var sandbox = Path.of(container.sandbox()).toRealPath();
            Files.deleteIfExists(sandbox.resolve(TaskFiles.ARCHIVE));
            var paths = new OutputPaths(sandbox, Path.of(container.sandbox()));
            var present = new LinkedHashMap<String, String>();
            for (var output : of(container)) {
                paths.resolve(output).ifPresent(path -> present.put(output, path));
            }
            if (!present.isEmpty()) {
                if (container.hasImageUser()) {
                    ImageUserFiles.of(container).returnSandbox();
                }
                write(sandbox, OutputPaths.tarCommand(present), users.fetching(container.task()));
            }
            boolean optional = "true".equals(container.task().labels().get(TaskFiles.OPTIONAL_LABEL));
            return of(container).stream()
                    .filter(path -> !optional && !present.containsKey(path))
                    .findFirst()
                    .map(path -> failed(
                            exited,
                            "'%s' does not exist, or is behind a symbolic link whose target is not in the sandbox"
                                    .formatted(path)))
                    .orElse(exited);
        } catch (IOException | RuntimeException e) {
            return failed(exited, String.valueOf(e.getMessage()));
        }
    }

    private static ContainerEvent.Exited failed(ContainerEvent.Exited exited, String cause) {
        return exited.exit().equals(new ExitStatus.Exited(0))
                ? new ContainerEvent.Exited(
                        exited.containerId(),
                        new ExitStatus.Exited(1),
                        TaskFiles.UNSAVED + cause + ".",
                        Optional.of(StatusReason.CONTAINER_LIMITATION))
                : exited;
    }

    /** Writes beside the sandbox, where the task's user has no access and its disk limit does not apply. */
    private void write(Path sandbox, List<String> command, Optional<HostUser> user)
            throws IOException, InterruptedException {
        var partial = sandbox.resolveSibling(sandbox.getFileName() + ".outputs");
        Files.deleteIfExists(partial);
        Files.createFile(partial, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var tar = new TarProcess(sandbox, user, command);
                var file = TaskFile.OPENER.write(partial, StandardOpenOption.WRITE)) {
            var process = tar.process();
            var unused = process.onExit()
                    .orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                    .exceptionally(late -> process.destroyForcibly());
            // The task's disk limit does not apply here, and tar expands sparse files.
            long room = Math.min(
                    bytesMax,
                    Math.max(ALWAYS_ALLOWED_BYTES, Files.getFileStore(partial).getUsableSpace() / 2));
            if (!OutputChecksum.copy(process.getInputStream(), Channels.newOutputStream(file), room)) {
                throw new IOException(
                        room < bytesMax
                                ? "they exceed %d MiB, and half of the agent's free disk space"
                                        .formatted(ALWAYS_ALLOWED_BYTES >> 20)
                                : "they exceed the limit of %d MiB".formatted(bytesMax >> 20));
            }
            tar.awaitSuccess();
            file.force(true);
            Files.move(partial, sandbox.resolve(TaskFiles.ARCHIVE), StandardCopyOption.ATOMIC_MOVE);
            try (var directory = FileChannel.open(sandbox.resolve("."))) {
                directory.force(true);
            }
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
