package io.moorage.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scripts of the repository, as shellcheck sees them. */
@Tag("shellcheck")
class ScriptsTest {
    @Test
    void shouldBeClean() throws Exception {
        // given
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "shellcheck"))),
                "shellcheck is not installed; ./moor check installs it where it may.");
        Path root = Path.of("").toAbsolutePath().resolve("../..").normalize();
        var shellcheck = new ProcessBuilder(
                        "shellcheck",
                        "--external-sources",
                        "--check-sourced",
                        "moor",
                        ".ci/run",
                        "core/ui/src/main/build/build.sh",
                        "distribution/archive/build-archive.sh",
                        "distribution/archive/build-client.sh",
                        "distribution/archive/build-maven.sh",
                        "distribution/archive/build-release.sh",
                        "distribution/archive/build-wheel.sh",
                        "distribution/archive/client/moor",
                        "distribution/archive/describe-release.sh",
                        "distribution/archive/emulate.sh",
                        "distribution/archive/fetch-debian.sh",
                        "distribution/archive/fetch-restic.sh",
                        "distribution/archive/fetch-uv.sh",
                        "distribution/archive/install.sh",
                        "agent/runtime/src/main/resources/io/moorage/agent/runtime/python/moorage-python",
                        "agent/runtime/src/main/resources/io/moorage/agent/runtime/build/build.sh",
                        "agent/runtime/src/main/resources/io/moorage/agent/runtime/build/dockerfile.sh",
                        "agent/runtime/src/main/resources/io/moorage/agent/runtime/build/enter-namespaces.sh",
                        "distribution/archive/link-runtime.sh",
                        "distribution/archive/sign-release.sh",
                        "distribution/debian/build-package.sh",
                        "distribution/debian/maintainer-script",
                        "distribution/end-to-end/fresh-machine",
                        "distribution/images/build-image.sh",
                        "distribution/launcher/scripts/document-api.sh",
                        "distribution/launcher/scripts/split-api.sh",
                        "distribution/vm-tests/build-base-images",
                        "distribution/vm-tests/build-image",
                        "distribution/vm-tests/build-kernel",
                        "distribution/vm-tests/build-previous-package",
                        "distribution/vm-tests/site/first-cluster",
                        "distribution/vm-tests/site/postgres-entrypoint",
                        "distribution/vm-tests/site/upgrade",
                        "distribution/vm-tests/vm",
                        "distribution/vm-tests/guest/cgroups",
                        "distribution/vm-tests/guest/control",
                        "distribution/vm-tests/guest/package",
                        "distribution/vm-tests/guest/slurm",
                        "examples/build-web-image.sh",
                        "examples/pool/run.sh")
                .directory(root.toFile())
                .redirectErrorStream(true);
        try (var files = Files.walk(root.resolve("frameworks/engines/src/main/resources"))) {
            files.map(Path::toString)
                    .filter(path -> path.matches(".*(\\.sh|-install|/bin/[a-z-]+)"))
                    .forEach(shellcheck.command()::add);
        }

        // when
        Process process = shellcheck.start();
        var complaints = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        // then
        assertThat(complaints).isEmpty();
        assertThat(process.waitFor()).isZero();
    }
}
