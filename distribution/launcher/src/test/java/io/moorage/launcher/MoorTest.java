package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "moor is a bash script")
class MoorTest {
    private static final String UNSAFE = "--sun-misc-unsafe-memory-access=allow";
    private static final Map<String, String> NOTHING = Map.of();

    @TempDir
    private Path folder;

    @Test
    void shouldGiveUpItsOwnFlagsAndEachJdkOnlyFlagsItKnows() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        Path old = moor.jdk("21.0.8");
        Path young = moor.jdk("25.0.3");

        // when
        var on21 = moor.run(Map.of("MOOR_JAVA_HOME", old.toString()), "up", "--agents", "2");
        var on25 = moor.run(Map.of("MOOR_JAVA_HOME", young.toString()), "up");

        // then
        assertThat(on21.output())
                .contains(
                        "java 21.0.8",
                        "-XX:+UseSerialGC",
                        "-Xms32m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:MaxRAMPercentage=50",
                        "parallelism=4",
                        "up\n--agents\n2\n")
                .doesNotContain(UNSAFE, "SharedArchiveFile");
        assertThat(on25.output()).contains("java 25.0.3", UNSAFE);
    }

    @Test
    void shouldRunShortVerbsWithAClassArchiveBelowTheHomeFolder() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // when
        var run = moor.run(NOTHING, "ps");

        // then
        assertThat(run.output())
                .contains(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:SharedArchiveFile=" + moor.home().resolve(".moor/cache"))
                .doesNotContain("-XX:MaxRAMPercentage=50");
    }

    @Test
    void shouldRunWithoutAClassArchiveWhenItsFolderCannotBeMade() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        Files.writeString(moor.home().resolve(".moor"), "a file where the folder should be");

        // when
        var run = moor.run(NOTHING, "ps");

        // then
        assertThat(run.exitCode()).isZero();
        assertThat(run.output()).doesNotContain("SharedArchiveFile");
        assertThat(run.errors()).isEmpty();
    }

    @Test
    void shouldMapTheStartCacheOnceItIsThereByTheFlagOfEachJdk() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        var old = Map.of("MOOR_JAVA_HOME", moor.jdk("21.0.8").toString());
        var young = Map.of("MOOR_JAVA_HOME", moor.jdk("25.0.3").toString());

        // when
        var before = moor.run(old, "up");
        var made = moor.run(old, "cache");
        var after = moor.run(old, "master");
        var other = moor.run(young, "up");
        moor.run(young, "cache");
        var otherAfter = moor.run(young, "agent");

        // then
        assertThat(before.output())
                .contains("-Dmoorage.cache.maker=" + moor.root().resolve("moor"))
                .doesNotContain("SharedArchiveFile");
        assertThat(made.errors()).contains("created " + moor.home().resolve(".moor/cache/start-21-"));
        assertThat(after.output())
                .contains("-XX:SharedArchiveFile=" + moor.home().resolve(".moor/cache/start-21-"));
        assertThat(other.output()).doesNotContain("AOTCache");
        assertThat(otherAfter.output()).contains("-XX:AOTCache=" + moor.home().resolve(".moor/cache/start-25-"));
    }

    @Test
    void shouldNotMapAStartCacheOfOtherJarsNorOneThatIsEmptyOrUnwanted() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache");
        assertThat(moor.run(NOTHING, "up").output()).contains("-XX:AOTCache=");

        // when
        var unwanted = moor.run(Map.of("MOOR_NO_CACHE", "1"), "up");
        moor.write("lib/moorage-engine.jar", "of another size");
        var changed = moor.run(NOTHING, "up");
        moor.run(NOTHING, "cache");
        for (Path cache : moor.startCaches()) {
            Files.writeString(cache, "");
        }
        var empty = moor.run(NOTHING, "up");

        // then
        assertThat(unwanted.output()).doesNotContain("-XX:AOTCache=", "-Dmoorage.cache.maker=");
        assertThat(changed.output()).doesNotContain("-XX:AOTCache=").contains("-Dmoorage.cache.maker=");
        assertThat(empty.output()).doesNotContain("-XX:AOTCache=").contains("-Dmoorage.cache.maker=");
    }

    @Test
    void shouldNotMapAStartCacheWithOneDamagedByte() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache");
        assertThat(moor.run(NOTHING, "up").output()).contains("-XX:AOTCache=");
        Path cache = moor.startCaches().getFirst();
        var modified = Files.getLastModifiedTime(cache);

        // when
        Files.writeString(cache, Files.readString(cache).replace('c', 'd'));
        Files.setLastModifiedTime(cache, modified);

        // then
        assertThat(moor.run(NOTHING, "up").output()).doesNotContain("-XX:AOTCache=");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldReturnFromADetachedStartWhenTheServerIsReadyOrHasExited() throws Exception {
        // given a server that prints its arguments
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        var failing = Map.of("FAKE_EXIT", "2");

        // when
        var ready = moor.run(failing, "up", "--detach", "before", "moor: detached", "after");
        var failed = moor.run(failing, "up", "--detach");
        var killed = moor.run(Map.of("FAKE_EXIT", "137"), "up", "--detach");

        // then
        assertThat(ready.exitCode()).isZero();
        assertThat(ready.output()).contains("-Dmoorage.detaching=true").endsWith("before\n");
        assertThat(failed.exitCode()).isEqualTo(2);
        assertThat(failed.errors()).isEmpty();
        assertThat(killed.exitCode()).isEqualTo(1);
        assertThat(killed.errors()).contains("Moorage did not start.", "exited with code 137");
    }

    @Test
    void shouldKeepTheLastThreeStartCachesAndNothingOfOneThatFailed() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // when
        for (int i = 0; i < 5; i++) {
            moor.write("moor.jar", "x".repeat(i));
            moor.run(NOTHING, "cache");
        }
        moor.write("moor.jar", "another");
        var failed = moor.run(Map.of("FAKE_EXIT", "1"), "cache");

        // then
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.errors()).contains("Cannot create the start-up cache.");
        assertThat(moor.startCaches()).hasSize(3);
        assertThat(moor.home().resolve(".moor/cache/making")).doesNotExist();
    }

    @Test
    void shouldMakeOneStartCacheAtATimeAndNotWaitForOneThatWasKilled() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        Path making = Files.createDirectories(moor.home().resolve(".moor/cache/making"));
        Files.writeString(making.resolve("since"), Long.toString(Instant.now().getEpochSecond()));

        // when
        var beside = moor.run(NOTHING, "cache");
        Files.writeString(making.resolve("since"), "1000000000");
        var later = moor.run(NOTHING, "cache");

        // then
        assertThat(beside.exitCode()).isZero();
        assertThat(beside.errors()).contains("another process is creating");
        assertThat(later.errors()).contains("created ");
        assertThat(making).doesNotExist();
    }

    @Test
    void shouldGiveAMasterTheC2CompilerOnlyWithMoreThanTwoCpus() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // when
        var small = moor.tool("nproc", "echo 2").run(NOTHING, "master");
        var large = moor.tool("nproc", "echo ${OMP_NUM_THREADS:-3}").run(Map.of("OMP_NUM_THREADS", "1"), "master");

        // then
        assertThat(small.output()).contains("-XX:+UseG1GC", "-XX:TieredStopAtLevel=1");
        assertThat(large.output()).contains("-XX:+UseG1GC").doesNotContain("Tier");
        assertThat(moor.tool("nproc", "echo 2")
                        .run(Map.of("MOOR_JAVA_OPTS", "-Xmx12g"), "master")
                        .output())
                .contains("-Xmx12g")
                .doesNotContain("Tier");
    }

    @Test
    void shouldLetPluginsFindTheSystemsNativeLibraries() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // then
        assertThat(moor.run(NOTHING, "master").output())
                .containsPattern("-Djna.platform.library.path=/usr/lib/\\w+-linux-gnu:.*:/usr/lib64:");
    }

    @Test
    void shouldMeasureWithTheFlagsOfUpAndProxy() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache");

        // when
        var run = moor.run(Map.of("MOOR_JAVA_OPTS", "-Done=1 -Dtwo=2"), "bench", "launch");

        // then
        assertThat(run.output().lines())
                .containsSubsequence(
                        "-Dmoorage.up.flags=-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                        "-XX:MaxRAMPercentage=50")
                .containsSubsequence("-XX:MaxRAMPercentage=50", "-Done=1", "-Dtwo=2", "-jar");
        assertThat(run.output().substring(run.output().indexOf("-Dmoorage.proxy.flags=")))
                .contains("-XX:MaxRAMPercentage=50", "-Xms32m", "-Done=1")
                .doesNotContain("TieredStopAtLevel");
    }

    @Test
    void shouldPreferTheBundledRuntimeOfAnArchive() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.jdk("99.0.1");
        moor.bundledRuntime("25.0.3");

        // when
        var run = moor.run(NOTHING, "version");

        // then
        assertThat(run.output()).contains("java 25.0.3", "moor.jar\nversion\n");
    }

    @Test
    void shouldChooseTheNewestJdkThatHasACompiler() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("97.0.1");
        moor.jdk("98.0.1");
        moor.jre("99.0.1");

        // when
        var run = moor.run(NOTHING, "ps");

        // then
        assertThat(run.output()).contains("java 98.0.1");
    }

    @Test
    void shouldSayWhyMoorJavaHomeWillNotDo() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        Path old = moor.jdk("17.0.15");
        Path bare = moor.jre("25.0.3");

        // when
        var onOld = moor.run(Map.of("MOOR_JAVA_HOME", old.toString()), "ps");
        var onBare = moor.run(Map.of("MOOR_JAVA_HOME", bare.toString()), "ps");
        var onNone = moor.run(Map.of("MOOR_JAVA_HOME", "/nowhere"), "ps");

        // then
        assertThat(onOld.exitCode()).isEqualTo(1);
        assertThat(onOld.errors()).contains("found version 17", "What to do:");
        assertThat(onBare.errors()).contains("version 25 without javac");
        assertThat(onNone.errors()).contains("no such directory");
    }

    @Test
    void shouldPassTheExitCodeOn() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // when
        var run = moor.run(Map.of("FAKE_EXIT", "3"), "ps");

        // then
        assertThat(run.exitCode()).isEqualTo(3);
    }
}
