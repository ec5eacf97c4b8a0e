package io.moorage.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/** The last release: its committed fixtures and its build. */
final class Release {
    static final Path FIXTURES = Path.of("release");

    private Release() {}

    /** The directory with the release's {@code moor.jar}; the first call builds it from the git history. */
    static Path installation() throws IOException, InterruptedException {
        var build =
                new ProcessBuilder("./build-release").redirectErrorStream(true).start();
        var output = new String(build.getInputStream().readAllBytes(), UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
        return Path.of(output.lines().toList().getLast());
    }
}
