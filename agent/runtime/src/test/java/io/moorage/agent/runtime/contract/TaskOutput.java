package io.moorage.agent.runtime.contract;

import io.moorage.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the files that a running task writes. */
public final class TaskOutput {
    private TaskOutput() {}

    /** Waits until a file ends with a whole line, and returns its first line. */
    public static String awaitLine(Path file) {
        var written = Await.until(
                "a line in " + file,
                () -> Files.exists(file) ? Files.readString(file) : "",
                text -> text.endsWith("\n"));
        return written.lines().findFirst().orElseThrow();
    }
}
