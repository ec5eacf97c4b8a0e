package io.moorage.endpoints.restic;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the restic program. */
public final class ResticProgram {
    private ResticProgram() {}

    /** Returns {@code MOORAGE_RESTIC}, or else the program of this release or checkout. */
    public static Path find() throws IOException {
        var named = System.getenv("MOORAGE_RESTIC");
        var path = named == null || named.isEmpty() ? shipped() : Path.of(named);
        if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
            throw new IOException(
                    "Cannot run restic: '%s' is not a program. Set MOORAGE_RESTIC to a static restic 0.18 or newer, or in a checkout run distribution/archive/fetch-restic.sh."
                            .formatted(path));
        }
        return path.toRealPath();
    }

    private static Path shipped() {
        var code = Path.of(URI.create(ResticProgram.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        var released = code.resolve("../../libexec/restic").normalize();
        for (var root = code; root != null && !Files.exists(released); root = root.getParent()) {
            // The nearest launcher ends the search, because other users may write to the directories above it.
            if (Files.isRegularFile(root.resolve("moor"))) {
                return Files.exists(root.resolve("pom.xml")) ? root.resolve(".build/restic/restic") : released;
            }
        }
        return released;
    }
}
