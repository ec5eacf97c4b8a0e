package io.moorage.agent.runtime;

import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Renders the configuration files of a container. */
public final class ConfigFileContent {
    /** Where a container with an image sees its sandbox; Mesos' default. */
    public static final String IMAGE_SANDBOX = "/mnt/mesos/sandbox";

    private ConfigFileContent() {}

    /** Returns whether the file is kept in memory and mounted, instead of being written into the sandbox. */
    public static boolean isMounted(String path, ConfigFile file) {
        return path.startsWith("/") || !file.secrets().isEmpty();
    }

    public static Blob render(ContainerConfig config, String path, ConfigFile file, Map<String, Blob> secrets)
            throws IOException {
        var variables = new HashMap<>(config.environment());
        if (config.hasImage()) {
            variables.put("MESOS_SANDBOX", IMAGE_SANDBOX);
        }
        try {
            return file.parse().render(variables, secrets);
        } catch (IllegalArgumentException e) {
            throw new IOException("cannot write the file '%s': %s".formatted(path, e.getMessage()), e);
        }
    }
}
