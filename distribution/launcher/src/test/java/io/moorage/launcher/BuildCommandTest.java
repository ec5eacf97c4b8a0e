package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When and how the launcher builds a checkout. */
class BuildCommandTest {
    private static final Map<String, String> NOTHING = Map.of();

    @TempDir
    private Path folder;

    @Test
    void shouldBuildOnceAndAgainOnlyWhenWhatRunsChanged() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");

        // when
        moor.run(NOTHING, "up");
        moor.run(NOTHING, "up");
        moor.write("core/cli/src/test/java/MoorTest.java", "class MoorTest { }\n");
        moor.write("README.md", "changed\n");
        moor.run(NOTHING, "up");

        // then
        assertThat(moor.callsOfMaven()).hasSize(1);

        // when
        moor.write("core/cli/src/main/java/Other.java", "class Other {}\n");
        moor.run(NOTHING, "up");
        moor.delete("core/cli/src/main/java/Other.java");
        moor.run(NOTHING, "up");
        moor.write("core/cli/pom.xml", "<project></project>\n");
        var last = moor.run(NOTHING, "up");

        // then
        assertThat(moor.callsOfMaven()).hasSize(4);
        assertThat(last.exitCode()).isZero();
    }

    @Test
    void shouldKeepTheLastThreeBuilds() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");

        // when
        for (int i = 0; i < 5; i++) {
            moor.write("core/cli/pom.xml", "<project>%d</project>\n".formatted(i));
            moor.run(NOTHING, "up");
        }

        // then
        try (var builds = Files.newDirectoryStream(moor.root().resolve(".build"), "app-*")) {
            assertThat(builds).hasSize(3);
        }
    }

    @Test
    void shouldPublishWhatPluginsAreBuiltAgainstButNotMavensNotesOfIt() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.write("maven/io/moorage/api/1/api-1.jar", "jar").write("maven/io/moorage/api/1/api-1.pom", "pom");
        moor.write("maven/io/moorage/api/1/_remote.repositories", "note");

        // when
        var first = moor.run(NOTHING, "publish");
        moor.write("maven/io/moorage/api/1/api-1.jar", "newer jar");
        moor.run(NOTHING, "publish");
        moor.run(NOTHING, "publish", folder.resolve("other place").toString());

        // then
        Path published = moor.home().resolve(".m2/repository/io/moorage/api/1");
        assertThat(first.errors()).contains("jars to " + moor.home().resolve(".m2/repository"));
        assertThat(published.resolve("api-1.jar")).hasContent("newer jar");
        assertThat(published.resolve("api-1.pom")).hasContent("pom");
        assertThat(published.resolve("_remote.repositories")).doesNotExist();
        assertThat(folder.resolve("other place/io/moorage/api/1/api-1.jar")).hasContent("newer jar");
    }

    @Test
    void shouldPublishWhatItHasBuiltInACheckout() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                mkdir -p distribution/launcher/target/lib distribution/launcher/target/maven/io
                touch distribution/launcher/target/moor.jar distribution/launcher/target/maven/io/a.jar""");
        moor.write("distribution/launcher/scripts/split-api.sh", "touch \"$1/maven/io/internal.jar\"");
        moor.jdk("98.0.1");

        // when
        var run = moor.run(NOTHING, "publish");

        // then
        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(moor.home().resolve(".m2/repository/io/a.jar")).exists();
        assertThat(moor.home().resolve(".m2/repository/io/internal.jar")).exists();
    }

    @Test
    void shouldShowTheEndOfTheLogWhenTheBuildFailsAndTryAgainNextTime() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("echo 'ERROR: no semicolon'; exit 1");
        moor.jdk("98.0.1");

        // when
        var first = moor.run(NOTHING, "up");
        moor.run(NOTHING, "up");

        // then
        assertThat(first.exitCode()).isEqualTo(1);
        assertThat(first.errors()).contains("ERROR: no semicolon", ".build/build.log", "What to do:");
        assertThat(first.output()).isEmpty();
        assertThat(moor.callsOfMaven()).hasSize(2);
    }

    @Test
    void shouldNotRebuildForClientCommands() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");
        moor.run(NOTHING, "up");
        moor.write("core/cli/src/main/java/Other.java", "class Other {}\n");

        // when
        for (String command : new String[] {"down", "ps", "run", "init", "version"}) {
            assertThat(moor.run(NOTHING, command).output()).contains("moor.jar\n" + command);
        }

        // then
        assertThat(moor.callsOfMaven()).hasSize(1);
    }

    @Test
    void shouldBuildBenchmarksOnlyOnDemand() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");

        // when
        for (String command : new String[] {"up", "bench", "bench", "up"}) {
            moor.run(NOTHING, command);
        }

        // then
        assertThat(moor.callsOfMaven())
                .satisfiesExactly(
                        up -> assertThat(up).contains("skipBenchmarks", "skipAnalysis", "test.skipCompile"),
                        bench -> assertThat(bench).doesNotContain("skipBenchmarks"));
    }

    @Test
    void shouldShowProgress() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                echo '[INFO] Building Moorage :: Agent engine 1.2.3        [3/26]'
                mkdir -p distribution/launcher/target/lib && touch distribution/launcher/target/moor.jar""");
        moor.jdk("98.0.1");

        // when
        var run = moor.run(NOTHING, "build");

        // then
        assertThat(run.errors()).contains("  [3/26] Agent engine\n");
    }

    @ParameterizedTest
    @CsvSource({
        "Darwin, exit 1, macOS",
        "Linux, exit 1, Linux with musl",
        "Linux, echo glibc 2.28, Linux with glibc 2.28"
    })
    void shouldRejectAnAgentOnAnUnsupportedSystemBeforeBuilding(String kernel, String getconf, String name)
            throws Exception {
        // given
        var moor = MoorFolder.checkout(folder)
                .tool("uname", "echo " + kernel)
                .tool("getconf", getconf)
                .tool("ldd", "echo 'musl libc (x86_64)' >&2; exit 1");
        moor.jdk("98.0.1");

        // when
        var up = moor.run(NOTHING, "up");

        // then
        assertThat(up.exitCode()).isEqualTo(1);
        assertThat(up.errors()).contains("Cannot run an agent on this system (" + name + ")", "glibc 2.29");
        assertThat(moor.callsOfMaven()).isEmpty();
        assertThat(moor.run(NOTHING, "ps").exitCode()).isZero();
    }
}
