package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.TaskFiles;
import io.moorage.api.bundle.OutputChecksum;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Extracts the outputs of earlier tasks into the sandbox of a starting task. Blocks. */
public final class TaskInputs {
    private static final String EXTRACT =
            "mkdir -p \"$0\" && exec tar -xf - -C \"$0\" --no-same-owner --no-same-permissions";

    private static final int BUFFER_BYTES = 64 * 1024;

    /** The provider of archives. */
    public interface Source {
        /** Returns an archive. This method or a read throws a {@link NoSuchFileException} if it is lost. */
        InputStream open(ContainerConfig container, int input) throws IOException;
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
            boolean started = false;
            try (var archive = OutputChecksum.verifying(source.join().open(container, position))) {
                var buffer = new byte[BUFFER_BYTES];
                int count = archive.read(buffer);
                started = true;
                var command = List.of("/bin/sh", "-c", EXTRACT, "./" + input.directory());
                try (var tar = new TarProcess(Path.of(container.sandbox()), user, command)) {
                    while (count >= 0 && tar.write(buffer, count)) {
                        count = archive.read(buffer);
                    }
                    tar.endInput();
                    tar.awaitSuccess();
                }
                // Tar may stop reading before the checksum.
                archive.transferTo(OutputStream.nullOutputStream());
            } catch (NoSuchFileException lost) {
                if (started || input.required()) {
                    throw new IOException(input.lostMessage(), lost);
                }
            }
        }
    }
}
