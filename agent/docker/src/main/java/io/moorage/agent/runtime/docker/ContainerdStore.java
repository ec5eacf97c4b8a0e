package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The image store of new installations since Docker 29. It keeps images and writable layers in containerd's directory. */
final class ContainerdStore {
    static final Path CONFIG = Path.of("/etc/containerd/config.toml");

    private static final Pattern ROOT = Pattern.compile("(?m)^\\s*root\\s*=\\s*[\"'](/[^\"'\\p{Cntrl}]*)[\"']");
    private static final Pattern FIRST_TABLE = Pattern.compile("(?m)^\\s*\\[");

    private ContainerdStore() {}

    static boolean isUsed(JsonNode info) {
        return info.path("DriverStatus").toString().contains("io.containerd.snapshotter.v1");
    }

    /** Returns the directory of the host's containerd. One that Docker starts itself is in Docker's directory. */
    static Optional<Path> root(JsonNode info, Path config) {
        if (!isUsed(info)) {
            return Optional.empty();
        }
        var text = read(config);
        var address = info.at("/Containerd/Address").asText();
        if (!address.endsWith("/run/containerd/containerd.sock") && !text.contains(address)) {
            return Optional.empty();
        }
        var root = ROOT.matcher(FIRST_TABLE.split(text, 2)[0]);
        return Optional.of(Path.of(root.find() ? root.group(1) : "/var/lib/containerd"));
    }

    private static String read(Path config) {
        try {
            return Files.readString(config);
        } catch (IOException missing) {
            return "";
        }
    }
}
