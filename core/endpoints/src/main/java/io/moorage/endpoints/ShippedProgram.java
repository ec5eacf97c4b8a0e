package io.moorage.endpoints;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the third-party programs that a release carries in {@code libexec}, and a checkout in {@code .build}. */
public final class ShippedProgram {
    private ShippedProgram() {}

    /** Returns where the program belongs; it may be missing. */
    public static Path path(String name) {
        var code = Path.of(URI.create(ShippedProgram.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        var released = code.resolve("../../libexec/" + name).normalize();
        for (var root = code; root != null && !Files.exists(released); root = root.getParent()) {
            // The nearest launcher ends the search, because other users may write to the directories above it.
            if (Files.isRegularFile(root.resolve("moor"))) {
                return Files.exists(root.resolve("pom.xml")) ? root.resolve(".build/" + name + "/" + name) : released;
            }
        }
        return released;
    }
}
