package io.moorage.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The parents of process tasks, which outlive their agents on purpose. */
public final class Keepers {
    private Keepers() {}

    /** Ends those of all agents whose data lies below a folder, with the tasks that they still have. */
    public static void endBelow(Path folder) throws IOException {
        try (var paths = Files.walk(folder)) {
            for (var pid :
                    paths.filter(path -> path.endsWith("keeper/keeper.pid")).toList()) {
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).ifPresent(keeper -> {
                    keeper.descendants().forEach(ProcessHandle::destroyForcibly);
                    keeper.destroyForcibly();
                });
            }
        }
    }
}
