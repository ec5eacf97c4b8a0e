package io.moorage.cli.workload.prepare;

import io.moorage.api.bundle.BundleManifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The Python locks of recent commands, which have no stored workload to keep them. Losing one costs only time. */
record RecentLocks(Path directory, Instant now) {
    /** After this time, unpinned requirements get new versions. */
    static final Duration KEPT_FOR = Duration.ofDays(1);

    /** The {@code inputs} are everything that decides the versions. */
    Optional<String> find(String inputs) {
        var file = file(inputs);
        try {
            return isRecent(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    /** Stores a lock, and deletes the expired ones. */
    void put(String inputs, String lock) {
        try {
            var next = Files.writeString(Files.createTempFile(Files.createDirectories(directory), "next", ""), lock);
            Files.setLastModifiedTime(next, FileTime.from(now));
            Files.move(next, file(inputs), StandardCopyOption.ATOMIC_MOVE);
            try (var files = Files.newDirectoryStream(directory)) {
                for (var file : files) {
                    if (!isRecent(file)) {
                        Files.delete(file);
                    }
                }
            }
        } catch (IOException readOnlyHome) {
            // The next command resolves again.
        }
    }

    private boolean isRecent(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toInstant().isAfter(now.minus(KEPT_FOR));
    }

    private Path file(String inputs) {
        return directory.resolve(BundleManifest.digest(inputs.getBytes(StandardCharsets.UTF_8)));
    }
}
