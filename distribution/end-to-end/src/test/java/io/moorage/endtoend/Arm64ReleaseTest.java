package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The archive and the package for ARM64, built with Debian 13's JDK and run under QEMU. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "it emulates ARM64 on x86-64")
@Tag("full")
@Tag("packaging")
@Tag("arm64")
class Arm64ReleaseTest {
    @TempDir
    private static Path scratch;

    @BeforeAll
    static void buildAndUnpack() throws Exception {
        assumeTrue(UnpackedArchive.buildable(), "distribution/launcher is not packaged.");
        succeed("""
                export MOOR_ARCH=arm64
                MOOR_RUNTIME_JDK=$("$SCRIPTS/fetch-debian.sh" jdk) "$SCRIPTS/build-archive.sh" "$LAUNCHER" "$PWD/files"
                mkdir release home
                tar -xzf files/moorage-*-linux-arm64.tar.gz --strip-components 1 -C release""");
    }

    @Test
    void shouldStartAClusterAndRunATask() throws Exception {
        var output = emulated("""
                trap "tail -n 40 home/.moor/data/up.log >&2" ERR
                release/moor version
                release/moor up --detach --http 127.0.0.1:0
                release/moor batch run --cpus 0.1 -- sh -c "$PWD/release/libexec/restic version"
                release/moor down""");

        assertThat(output).containsSubsequence("Moorage ", "Debian", "Moorage is ready", "restic 0.", "linux/arm64");
    }

    @Test
    void shouldLoadEveryNativeLibraryAndRunUv() throws Exception {
        var output = emulated(
                """
                release/runtime/bin/java -XX:TieredStopAtLevel=1 -cp "release/moor.jar:%s" %s
                release/libexec/uv --version""".formatted(Path.of("target/test-classes").toAbsolutePath(), NativeLibraries.class.getName()));

        assertThat(output).contains("loaded on aarch64", "aarch64-unknown-linux");
    }

    @Test
    void shouldDescribeItsOwnRuntimeAndHaveNoLinksToTheHost() throws Exception {
        var runtime = new ObjectMapper()
                .readTree(scratch.resolve("release/sbom.cdx.json").toFile())
                .path("components")
                .valueStream()
                .filter(component -> component.path("bom-ref").asText().equals("runtime"))
                .findFirst()
                .orElseThrow();

        assertThat(runtime.path("publisher").asText()).isEqualTo("Debian");
        assertThat(runtime.path("properties").findValuesAsText("value")).containsExactly("aarch64");
        assertThat(succeed("find release -type l \\( -lname '/*' -o -xtype l \\)"))
                .isEmpty();
        assertThat(scratch.resolve("release/THIRD-PARTY-NOTICES.txt"))
                .content()
                .contains("golang.org/x/crypto/LICENSE");
    }

    @Test
    void shouldBuildAPackageThatRequiresTheGlibcOfItsRuntime() throws Exception {
        var fields = succeed("""
                package=$(MOOR_MAINTAINER='A & B <a/b@example.com>' "$SCRIPTS/../debian/build-package.sh" files/*.tar.gz)
                dpkg-deb --field "$package\"""");

        assertThat(fields).contains("Architecture: arm64", "libc6 (>= 2.38)", "Maintainer: A & B <a/b@example.com>");
    }

    @Test
    void shouldRejectAJdkAProgramAndALibraryForAnotherCpu() throws Exception {
        var describe = "; \"$SCRIPTS/describe-release.sh\" mixed 1 2026-01-01T00:00:00Z";
        succeed(
                "mkdir -p mixed/lib mixed/runtime/bin; cp release/lib/jackson-* mixed/lib; cp release/runtime/bin/java mixed/runtime/bin");

        assertThat(run("MOOR_ARCH=arm64 \"$SCRIPTS/link-runtime.sh\" wrong").errors())
                .contains("Use a JDK for Linux aarch64");
        assertThat(run("cp /bin/true mixed" + describe).errors()).contains("Cannot ship 'true' for ARM64");
        assertThat(run("rm mixed/true; cp release/lib/*linux-x86_64.jar mixed/lib" + describe)
                        .errors())
                .contains("Cannot ship 'lib/netty-tcnative", "only for x86-64");
    }

    private static String emulated(String script) throws Exception {
        return succeed("HOME=$PWD/home MOOR_NO_CACHE=1 \"$SCRIPTS/emulate.sh\" env -u MOOR_JAVA_HOME bash -ec '%s'"
                .formatted(script));
    }

    private static String succeed(String script) throws Exception {
        var run = run(script);
        assertThat(run.exitCode()).as(run.output() + run.errors()).isZero();
        return run.output();
    }

    private static UnpackedArchive.Run run(String script) throws Exception {
        var environment = BuiltRelease.environment();
        environment.put("SCRIPTS", BuiltRelease.SCRIPTS.toString());
        environment.put("LAUNCHER", BuiltRelease.LAUNCHER.toString());
        return UnpackedArchive.execute(BuiltRelease.BUILD_TIME_MAX, environment, scratch, "bash", "-ec", script);
    }
}
