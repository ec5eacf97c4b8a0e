package io.moorage.api.containerizer;

import io.moorage.api.Experimental;
import java.nio.file.Path;

/**
 * The directory beside a sandbox that has its container's mounted uploads. Only the agent can change it, and it is measured and
 * removed with the sandbox.
 */
@Experimental
public final class UploadDirectory {
    private static final String SUFFIX = ".uploads";

    private UploadDirectory() {}

    public static Path of(Path sandbox) {
        return sandbox.resolveSibling(sandbox.getFileName() + SUFFIX);
    }

    /** Returns whether a directory is such a one. A task's ID may end in the same way, but is in another directory. */
    public static boolean is(Path directory) {
        var parent = directory.resolveSibling("");
        return directory.toString().endsWith(SUFFIX) && (parent.endsWith("runs") || parent.endsWith("containers"));
    }
}
