package io.moorage.api.isolation;

import io.moorage.api.Stable;
import java.util.regex.Pattern;

/**
 * A host file or directory that is bind-mounted for one container. For a process task this needs an agent that runs as
 * root. An absolute target need not exist on the host, and is never created there.
 *
 * <p>If the target is missing, a process task sees the entries that the nearest existing directory had at its start.
 * That directory must have at most 4,096 entries, must not be writable by everyone or belong to the task's user, and
 * must not be in {@code /dev}, {@code /proc} or {@code /sys}.
 *
 * @param hostPath an absolute path
 * @param containerPath an absolute path, or a path relative to the sandbox
 */
@Stable
public record Mount(String hostPath, String containerPath, boolean readOnly) {
    private static final Pattern SYSTEM =
            Pattern.compile("/(bin|sbin|lib(32|64|x32)?|usr|etc|proc|sys|dev|run)(/.*)?", Pattern.DOTALL);

    public Mount {
        if (!hostPath.startsWith("/") || containerPath.isEmpty()) {
            throw new IllegalArgumentException(
                    "Cannot mount '%s' at '%s': the host path must be absolute and the target must not be empty."
                            .formatted(hostPath, containerPath));
        }
    }

    /**
     * Returns whether a normalized path is closed to the volumes of a task without an image. Privileged wrappers run after
     * the mounts, so a task must not replace their programs or configuration.
     */
    public static boolean isSystemPath(String path) {
        return SYSTEM.matcher(path).matches();
    }

    /** Returns a mount that hides a host device or file from a process task. */
    public static Mount masking(String path) {
        return new Mount("/dev/null", path, false);
    }
}
