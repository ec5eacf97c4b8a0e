package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** One signed release for this host, which the test classes share, also across JVMs. It is built again when a source changes. */
final class BuiltRelease {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    static final Path SCRIPTS = ROOT.resolve("distribution/archive");
    static final Path LAUNCHER = ROOT.resolve("distribution/launcher/target");
    static final Duration BUILD_TIME_MAX = Duration.ofMinutes(30);

    private static final Path HOME = Path.of("target/release").toAbsolutePath();
    private static final String BUILD = """
            mkdir -p "$0"; exec 9>"$0/lock"; flock 9
            inputs=$({
              echo "$JAVA_HOME"; git rev-parse HEAD; git status --porcelain | head -c 1
              find . \\( -name target -o -name node_modules -o -name '.?*' -o -path '*/src/test' \\) -prune -o -type f -printf '%p %T@\\n'
              find distribution/launcher/target/{moor.jar,lib,plugins,bench,maven} -type f \\( -name '*.jar' -o -name '*.zip' \\) -exec cksum {} +
            } | sort | cksum)
            [ "$(cat "$0/inputs" 2>/dev/null)" != "$inputs" ] || exit 0
            rm -rf "$0/inputs" "$0/files"
            openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$0/key.pem"
            MOOR_SIGNING_KEY=$0/key.pem distribution/archive/build-release.sh "$PWD/distribution/launcher/target" "$0/files"
            echo "$inputs" >"$0/inputs"
            """;

    private BuiltRelease() {}

    /** Returns the directory of the release's files, which no test may change. */
    static Path directory(Path scratch) throws IOException, InterruptedException {
        assumeTrue(UnpackedArchive.buildable(), "distribution/launcher is not packaged.");
        var run = UnpackedArchive.execute(
                BUILD_TIME_MAX,
                environment(),
                scratch,
                "env",
                "-C",
                ROOT.toString(),
                "bash",
                "-ec",
                BUILD,
                HOME.toString());
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return HOME.resolve("files");
    }

    /** Returns this process's environment, with its JDK. */
    static Map<String, String> environment() {
        var environment = new HashMap<>(System.getenv());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("LC_ALL", "C");
        return environment;
    }

    static Path only(Path directory, String suffixPattern) throws IOException {
        try (var files = Files.list(directory)) {
            var matches = files.filter(file -> file.getFileName().toString().matches(".*" + suffixPattern))
                    .toList();
            assertThat(matches).hasSize(1);
            return matches.getFirst();
        }
    }
}
