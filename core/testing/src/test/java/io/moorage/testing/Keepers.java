package io.moorage.testing;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** The parents of process tasks, which outlive their agents on purpose. */
public final class Keepers {
    private Keepers() {}

    /** Ends those of all agents whose data lies below a folder, with the tasks that they still have. */
    public static void endBelow(Path folder) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.endsWith("keeper/keeper.pid")) {
                    running(file.resolveSibling("")).ifPresent(keeper -> {
                        keeper.descendants().forEach(ProcessHandle::destroyForcibly);
                        keeper.destroyForcibly();
                    });
                }
                return FileVisitResult.CONTINUE;
            }

            // Tasks and Docker engines that still run may delete files during the walk.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException error) throws IOException {
                if (error instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw error;
            }
        });
    }

    /** Returns the keeper that works in the directory. A dead keeper's pid may now name any process or thread. */
    public static Optional<ProcessHandle> running(Path directory) {
        try {
            var pid = Files.readString(directory.resolve("keeper.pid")).strip();
            return Files.isSameFile(Path.of("/proc", pid, "cwd"), directory)
                    ? ProcessHandle.of(Long.parseLong(pid))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException notRunning) {
            return Optional.empty();
        }
    }
}
