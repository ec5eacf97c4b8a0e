package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.ConfigFileContent;
import io.moorage.agent.runtime.HostUser;
import io.moorage.api.ConfigFile;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the configuration files that belong in a container's sandbox. They replace fetched files of the same name. */
record SandboxConfigFiles(ContainerConfig config) {
    Map<String, ConfigFile> files() {
        var files = new TreeMap<>(config.task().configFiles());
        files.entrySet().removeIf(file -> ConfigFileContent.isMounted(file.getKey(), file.getValue()));
        return files;
    }

    void write(Optional<HostUser> user) throws IOException, InterruptedException {
        var sandbox = Path.of(config.sandbox());
        var writer = new SandboxWriter(sandbox, user);
        for (var file : files().entrySet()) {
            var target = sandbox.resolve(file.getKey());
            for (var parent = target.getParent();
                    parent != null && !parent.equals(sandbox);
                    parent = parent.getParent()) {
                if (Files.isSymbolicLink(parent)) {
                    throw new IOException(
                            "cannot write the file '%s': its directory is a link".formatted(file.getKey()));
                }
            }
            var content = ConfigFileContent.render(config, file.getKey(), file.getValue(), Map.of());
            writer.write(new ByteArrayInputStream(content.toBytes()), target);
            if (file.getValue().executable()) {
                writer.makeExecutable(target);
            }
        }
    }
}
