package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "moor is a bash script")
class ClientCacheTest {
    private static final Map<String, String> NOTHING = Map.of();
    private static final String ALL_JARS = "\n-jar\n";

    @TempDir
    private Path folder;

    @Test
    void shouldRunClientCommandsWithTheirCacheAndJarsOnceItExists() throws Exception {
        // given
        var moor = MoorFolder.archive(folder).write("lib/picocli-4.jar", "").write("lib/hazelcast-5.jar", "");
        var old = Map.of("MOOR_JAVA_HOME", moor.jdk("21.0.8").toString());
        var young = Map.of("MOOR_JAVA_HOME", moor.jdk("25.0.3").toString());
        var caches = moor.home().resolve(".moor/cache");

        // when
        var before = moor.run(young, "ps");
        moor.run(young, "cache");
        moor.run(old, "cache", "client");

        // then
        assertThat(before.output()).contains(ALL_JARS, "-Dmoorage.cache.client=" + caches);
        assertThat(moor.run(young, "logs", "a b", "-f").output())
                .contains("-XX:AOTCache=" + caches.resolve("client-25-"), "/lib/picocli-4.jar", "Moor\nlogs\na b\n")
                .contains("--enable-native-access=ALL-UNNAMED")
                .doesNotContain("hazelcast");
        assertThat(moor.run(old, "ps").output())
                .contains("-XX:SharedArchiveFile=" + caches.resolve("short-21-"))
                .doesNotContain(ALL_JARS, "UserThreadWaitAttemptsAtExit", "AOTReplayTraining");
        assertThat(moor.startCaches()).hasSize(1);
    }

    @Test
    void shouldGiveOnlyTheUsualReadingCommandsTheShortPath() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // when
        moor.run(NOTHING, "cache", "client");

        // then
        for (var line : List.of("ps", "ps -o json -m a:1", "describe web", "explain -m a:1 web", "logs web")) {
            assertThat(moor.run(NOTHING, line.split(" ")).output()).as(line).contains("/short-25", "cli.ShortPath\n");
        }
        for (var line : List.of("ps web", "ps --tasks", "ps -o text", "describe -h", "logs web -f", "rm web")) {
            assertThat(moor.run(NOTHING, line.split(" ")).output()).as(line).contains("/client-25", "cli.Moor\n");
        }
    }

    @Test
    void shouldUseAllJarsWhereTheClientsOwnMayNotSuffice() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // when
        moor.run(NOTHING, "cache", "client");

        // then
        for (var line : List.of("down", "pz", "ps --master=zk://a/b", "ps @flags")) {
            assertThat(moor.run(NOTHING, line.split(" ")).output()).as(line).contains(ALL_JARS);
        }
        for (var variable : List.of(
                Map.of("MOOR_MASTER", "zk://a/b"),
                Map.of("MOOR_NO_CACHE", "1"),
                Map.of("MOOR_JAVA_OPTS", "-Xshare:off"))) {
            assertThat(moor.run(variable, "ps").output()).as("%s", variable).contains(ALL_JARS);
        }
    }

    @Test
    void shouldNotUseTheCacheOfOtherJars() throws Exception {
        // given
        var moor = MoorFolder.archive(folder).write("lib/moorage-cli-1.jar", "old");
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache", "client");
        assertThat(moor.run(NOTHING, "ps").output()).contains("AOTCache");

        // when
        moor.write("lib/moorage-cli-1.jar", "upgraded");
        postdate(moor.root().resolve("lib/moorage-cli-1.jar"));

        // then
        assertThat(moor.run(NOTHING, "ps").output()).doesNotContain("AOTCache").contains("-Dmoorage.cache.client=");
    }

    @Test
    void shouldStillRunCommandsAfterTheTrainingFailed() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");

        // when
        var failed = moor.run(Map.of("FAKE_EXIT", "1"), "cache", "client");

        // then
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.errors()).contains("Cannot create the cache for client commands.");
        assertThat(moor.home().resolve(".moor/cache/making-client")).doesNotExist();
        assertThat(moor.run(NOTHING, "ps").output()).contains(ALL_JARS);
    }

    @Test
    void shouldLeaveTheDirectoryOfATrainingThatHasJustBegun() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        var making = Files.createDirectories(moor.home().resolve(".moor/cache/making-client"));

        // when
        var second = moor.run(NOTHING, "cache", "client");

        // then the directory expires even if its owner was killed
        assertThat(second.errors()).contains("another process is creating");
        assertThat(making.resolve("since")).isNotEmptyFile();
    }

    @Test
    @Tag("root")
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can give away a file")
    void shouldNotUseTheCachesOfAnotherUser() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache");
        var caches = moor.home().resolve(".moor/cache");

        // when
        Files.setAttribute(caches, "unix:uid", 65534);

        // then
        for (var command : List.of("ps", "down", "master")) {
            assertThat(moor.run(NOTHING, command).output()).contains(ALL_JARS).doesNotContain(caches.toString());
        }
    }

    @Test
    void shouldNotUseTheCacheOfAnotherBuildWithTheSameFileTimes() throws Exception {
        // given
        var moor = MoorFolder.archive(folder).write("libexec/jars.sum", "1 100\n");
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache", "client");
        assertThat(moor.run(NOTHING, "ps").output()).contains("AOTCache");

        // when
        moor.write("libexec/jars.sum", "2 100\n");

        // then
        assertThat(moor.run(NOTHING, "ps").output()).doesNotContain("AOTCache").contains("-Dmoorage.cache.client=");
    }

    @Test
    void shouldKeepTheCacheOfJarsFromTheFuture() throws Exception {
        // given
        var moor = MoorFolder.archive(folder).write("lib/moorage-cli-1.jar", "");
        moor.bundledRuntime("25.0.3");
        postdate(moor.root().resolve("lib/moorage-cli-1.jar"));

        // when
        moor.run(NOTHING, "cache", "client");

        // then
        assertThat(moor.run(NOTHING, "ps").output()).contains("AOTCache");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldStartNoProcessOrSubshellBeforeAClientCommand() throws Exception {
        // given
        var checkout = MoorFolder.checkout(folder.resolve("checkout"));
        var archive = MoorFolder.archive(folder.resolve("prefix/lib/moorage"));
        archive.bundledRuntime("25.0.3");
        var jdk = checkout.jdk("99.0.1");
        checkout.run(NOTHING, "cache", "client");
        archive.run(NOTHING, "cache", "client");
        var link = Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("prefix/bin")).resolve("moor"),
                Files.createSymbolicLink(folder.resolve("prefix/lib/moorage/current"), archive.root())
                        .resolve("moor"));
        // This field counts the page faults of the children that the process has waited for, and survives an exec.
        var java =
                "#!/bin/sh\nread -r stat </proc/$$/stat\necho \"$*\"\nset -- ${stat##*) }\necho \"faults of children: $9\"\n";
        Files.writeString(jdk.resolve("bin/java"), java);
        archive.write("runtime/bin/java", java);

        for (var locale : List.of("C", "C.UTF-8")) {
            // when
            var environment = Map.of("LC_ALL", locale, "PATH", jdk + "/bin:/usr/bin:/bin");
            var runs = List.of(checkout.run(environment, "ps"), archive.run(link, environment, "ps"));

            // then
            assertThat(runs)
                    .allSatisfy(run -> assertThat(run.output()).contains("-XX:AOTCache=", "faults of children: 0\n"));
        }
    }

    /** The clock of a file system may not advance between two steps of a test. */
    private static void postdate(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(3_600)));
    }
}
