package io.moorage.api.isolation;

import io.moorage.api.Stable;

/**
 * A device node that a container may read and write. A process task already sees the host's devices, so it gets a
 * {@link Mount} only if the two absolute paths differ; {@link Mount#masking} hides a device from it.
 */
@Stable
public record Device(String hostPath, String containerPath) {
    public Device {
        if (!hostPath.startsWith("/") || !containerPath.startsWith("/")) {
            throw new IllegalArgumentException(
                    "Cannot add device '%s' as '%s': both paths must be absolute.".formatted(hostPath, containerPath));
        }
    }

    public static Device of(String path) {
        return new Device(path, path);
    }
}
