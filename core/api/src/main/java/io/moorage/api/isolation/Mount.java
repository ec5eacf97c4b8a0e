package io.moorage.api.isolation;

import io.moorage.api.Experimental;

/**
 * A host file or directory that is bind-mounted for one container. For a process task this needs an agent that runs as
 * root. An absolute target need not exist on the host, and is never created there.
 *
 * @param hostPath an absolute path
 * @param containerPath an absolute path, or a path relative to the sandbox
 * @since 0.2
 */
@Experimental(since = "0.2")
public record Mount(String hostPath, String containerPath, boolean readOnly) {
    public Mount {
        if (!hostPath.startsWith("/") || containerPath.isEmpty()) {
            throw new IllegalArgumentException(
                    "Cannot mount '%s' at '%s': the host path must be absolute and the target must not be empty."
                            .formatted(hostPath, containerPath));
        }
    }

    /** Returns a mount that hides a host device or file from a process task. */
    public static Mount masking(String path) {
        return new Mount("/dev/null", path, false);
    }
}
