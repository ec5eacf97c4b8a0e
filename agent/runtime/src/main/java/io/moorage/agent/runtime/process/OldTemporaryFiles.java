package io.moorage.agent.runtime.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the files in the teams' {@code /var/tmp} that nothing has used for a week.
 *
 * @param data the directory with each user's {@code /var/tmp}
 */
public record OldTemporaryFiles(Path data, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(OldTemporaryFiles.class);
    private static final Duration UNUSED_MIN = Duration.ofDays(7);

    /** Returns whether a file was removed from the disk of the path. Blocks. */
    public boolean removeFrom(Path disk) {
        var limit = "@" + clock.instant().minus(UNUSED_MIN).getEpochSecond();
        try {
            if (!Files.isDirectory(data)
                    || !Files.getAttribute(data, "unix:dev").equals(Files.getAttribute(disk, "unix:dev"))) {
                return false;
            }
            // find follows no link that a task swaps in. Root's files are mount points. The change time protects
            // extracted files.
            var find = new ProcessBuilder(
                            "find",
                            data.toString(),
                            "-xdev",
                            "-type",
                            "f",
                            "!",
                            "-uid",
                            "0",
                            "!",
                            "-newerat",
                            limit,
                            "!",
                            "-newerct",
                            limit,
                            "-delete",
                            "-printf",
                            ".")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (var output = find.getInputStream()) {
                int removed = output.readAllBytes().length;
                if (removed > 0) {
                    LOG.info("Removed {} unused files from the teams' /var/tmp to free disk space.", removed);
                }
                return removed > 0;
            }
        } catch (IOException e) {
            LOG.warn("Cannot remove unused files from '{}': {}", data, e.toString());
            return false;
        }
    }
}
