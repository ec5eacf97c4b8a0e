package io.moorage.server.process;

import io.moorage.cli.client.FailedException;
import io.moorage.endpoints.ProcessLog;
import java.io.IOException;
import java.nio.file.Path;

/** The log of a master, an agent or both, as a file that operators read also over HTTP. */
public final class HostLog {
    private HostLog() {}

    /** From now on all that is logged is written there, too. */
    public static ProcessLog into(Path file) {
        try {
            return ProcessLog.into(file);
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot write log file '%s'.".formatted(file),
                    broken.toString(),
                    "Fix the permissions, or choose another directory with --log-dir.");
        }
    }
}
