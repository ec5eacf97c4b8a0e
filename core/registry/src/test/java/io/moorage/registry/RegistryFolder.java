package io.moorage.registry;

import io.moorage.testing.Ports;
import io.moorage.testing.RatisShutdown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** What tests on real files need: free ports, copies of a folder, and the segments in it. */
final class RegistryFolder {
    static {
        RatisShutdown.shorten();
    }

    private RegistryFolder() {}

    static RegistryConfig alone(Path dir) {
        return RegistryConfig.alone(dir, "m1", "127.0.0.1", Ports.free());
    }

    static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                var target = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    /** The log's segments, oldest first. */
    static List<Path> segments(Path dir) throws IOException {
        try (var files = Files.walk(dir)) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .sorted(Comparator.comparing(RegistryFolder::startIndex))
                    .toList();
        }
    }

    private static long startIndex(Path segment) {
        var name = segment.getFileName().toString();
        return Long.parseLong(name.replaceAll("^log_(inprogress_)?(\\d+).*", "$2"));
    }
}
