package io.moorage.endtoend;

import io.moorage.testing.ReleaseBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Chooses the version that {@code moor} starts on the hosts of a test. Running processes keep theirs. */
final class InstalledVersion {
    private final Path link;
    private final Path current;
    private final Path release;

    /** Takes the directory in which {@code moorage} is this version's build, and selects the previous release. */
    InstalledVersion(Path directory) throws IOException, InterruptedException {
        link = directory.resolve("moorage");
        current = Files.move(link, directory.resolve("current"));
        release = ReleaseBuild.directory();
        selectRelease();
    }

    void selectRelease() throws IOException {
        select(release);
    }

    void selectCurrent() throws IOException {
        select(current);
    }

    /** Returns whether a server has loaded the code of the release. */
    boolean isRelease(long pid) throws IOException {
        return Files.readString(Path.of("/proc/" + pid, "cmdline")).contains(release.toRealPath() + "/");
    }

    private void select(Path installation) throws IOException {
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, installation);
    }
}
