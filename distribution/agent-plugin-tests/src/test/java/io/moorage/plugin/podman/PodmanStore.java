package io.moorage.plugin.podman;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A storage of Podman for one test class, with an image of busybox. */
public final class PodmanStore implements AutoCloseable {
    public static final String IMAGE = "moorage-test/busybox:1";

    /** Podman refuses a long path, such as that of {@code @TempDir}. */
    private final Path home = Files.createTempDirectory("podman");

    public PodmanStore() throws IOException {
        run("""
                mkdir -p image/bin; cp /bin/busybox image/bin
                for name in $(/bin/busybox --list); do test -e image/bin/$name || ln -s busybox image/bin/$name; done
                tar -cC image . | $PODMAN import - %s
                """.formatted(IMAGE));
    }

    /** Returns the plugin's setting {@code options}. */
    public String options() {
        return "--root=%s/root,--runroot=%1$s/run,--storage-driver=vfs,--runtime=runc,--cgroup-manager=cgroupfs"
                .formatted(home);
    }

    /** Runs a script that must succeed, in which {@code $PODMAN} uses this storage. */
    public String run(String script) throws IOException {
        var builder =
                new ProcessBuilder("sh", "-ec", script).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().put("PODMAN", "podman " + options().replace(',', ' '));
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s%n%s", script, output)
                .isZero();
        return output.strip();
    }

    @Override
    public void close() throws IOException {
        run("$PODMAN rm --all --force --time 0 || true; rm -rf --one-file-system " + home);
    }
}
