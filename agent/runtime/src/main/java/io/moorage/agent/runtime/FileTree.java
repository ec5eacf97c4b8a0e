package io.moorage.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes directories of any depth, whose content a task or a plugin has chosen. */
public final class FileTree {
    private static final Logger LOG = LoggerFactory.getLogger(FileTree.class);

    /** Neither program follows a link. Only an agent that is not root needs the first. */
    private static final String DELETE =
            "[ \"$(id -u)\" = 0 ] || [ -L \"$0\" ] || chmod -R u+rwX \"$0\"; exec rm -rf --one-file-system \"$0\"";

    private FileTree() {}

    /** Deletes a path if it exists, and logs a failure. Blocks. */
    public static void delete(Path path) {
        try {
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                var process = new ProcessBuilder("/bin/sh", "-c", DELETE, path.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                if (process.onExit().join().exitValue() != 0) {
                    LOG.warn("Cannot delete '{}'. Check the disk and the mounts in it.", path);
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot delete '{}': {}", path, e.toString());
        }
    }
}
