package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Extracts the outputs of earlier tasks into the sandbox of a starting task. Blocks. */
public final class TaskInputs {
    private static final String EXTRACT =
            "mkdir -p \"$0\" && exec tar -xf - -C \"$0\" --no-same-owner --no-same-permissions";

    /** The provider of archives. */
    public interface Source {
        /** Returns the bytes at an offset, which are empty at the end, or no value if the input is lost. */
        Optional<Blob> read(ContainerConfig container, int input, long offset) throws InterruptedException;
    }

    private final CompletableFuture<Source> source = new CompletableFuture<>();

    public void connect(Source connected) {
        source.complete(connected);
    }

    static List<TaskFiles.Input> of(ContainerConfig container) {
        return container.task().files().map(TaskFiles::inputs).orElse(List.of());
    }

    void extractAll(ContainerConfig container, Optional<HostUser> user) throws IOException, InterruptedException {
        for (int position = 0; position < of(container).size(); position++) {
            var input = of(container).get(position);
            var first = source.join().read(container, position, 0);
            if (first.isPresent() ? !extract(container, position, first.get(), user) : input.required()) {
                throw new IOException(input.lostMessage());
            }
        }
    }

    /** Returns false if the input is lost during the transfer. */
    private boolean extract(ContainerConfig container, int position, Blob first, Optional<HostUser> user)
            throws IOException, InterruptedException {
        var command = List.of(
                "/bin/sh", "-c", EXTRACT, "./" + of(container).get(position).directory());
        try (var tar = new TarProcess(Path.of(container.sandbox()), user, command)) {
            try (var out = tar.process().getOutputStream()) {
                long offset = 0;
                var part = first;
                while (part.length() > 0 && offset < TaskFiles.ARCHIVE_BYTES_MAX) {
                    out.write(part.toBytes());
                    offset += part.length();
                    var next = source.join().read(container, position, offset);
                    if (next.isEmpty()) {
                        return false;
                    }
                    part = next.get();
                }
            } catch (IOException ignored) {
                // Tar has closed the pipe, and its exit status has the cause.
            }
            tar.awaitSuccess();
            return true;
        }
    }
}
