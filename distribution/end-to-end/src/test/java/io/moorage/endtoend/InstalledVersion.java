package io.moorage.endtoend;

import io.moorage.testing.ReleaseBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Chooses the version that {@code moor} starts on the hosts of a test. Running processes keep theirs. */
final class InstalledVersion {
    private final Path directory;
    private final Path build;

    /** Takes the directory with the hosts' homes, in which {@code moorage} is this version, and selects the previous release. */
    InstalledVersion(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        build = ReleaseBuild.directory().toRealPath();
        Files.move(directory.resolve("moorage"), directory.resolve("current"));
        var launcher = Files.createDirectory(directory.resolve("release")).resolve("moor");
        // Runs the release with the start-up caches of its build.
        Files.writeString(launcher, """
            #!/bin/sh
            mkdir -p ~/.moor && ln -sfT '%1$s/home/.moor/cache' ~/.moor/cache
            MOOR_NO_CACHE= exec '%1$s/moor' "$@"
            """.formatted(build));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        selectRelease();
    }

    void selectRelease() throws IOException {
        select("release");
    }

    void selectCurrent() throws IOException {
        select("current");
    }

    /** Returns whether a server runs the code of the release. */
    boolean isRelease(long pid) throws IOException {
        return Files.readString(Path.of("/proc/" + pid, "cmdline")).contains(build + "/moor.jar");
    }

    private void select(String installation) throws IOException {
        try (var homes = Files.newDirectoryStream(directory, Files::isDirectory)) {
            for (var home : homes) {
                Files.deleteIfExists(home.resolve(".moor/cache"));
            }
        }
        Files.deleteIfExists(directory.resolve(".moor/cache"));
        Files.deleteIfExists(directory.resolve("moorage"));
        Files.createSymbolicLink(directory.resolve("moorage"), Path.of(installation));
    }
}
