package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The release archive as an operator has it: no JDK, no JAVA_HOME, a path with spaces, an installation that nobody writes to. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the archive is one for Linux")
@Tag("full")
@Tag("packaging")
class ArchiveTest {
    private static final Pattern URL = Pattern.compile("http://127\\.0\\.0\\.1:[0-9]+");

    @TempDir
    private static Path scratch;

    private static Path archive = Path.of("");

    private static UnpackedArchive moorage;

    @BeforeAll
    static void buildAndUnpack() throws Exception {
        archive = BuiltRelease.only(BuiltRelease.directory(scratch), "-linux-.*\\.tar\\.gz");
        moorage = new UnpackedArchive(archive);
    }

    @AfterEach
    void end() throws Exception {
        moorage.end();
    }

    @AfterAll
    static void remove() throws Exception {
        if (moorage != null) {
            moorage.close();
        }
    }

    @Test
    void shouldServeTheWebExampleByItsOwnRuntimeAndWriteNothingBesideItself() throws Exception {
        // given
        var before = moorage.content();

        // when
        var up = moorage.moor("up", "--detach", "--http", "127.0.0.1:0");
        var run =
                moorage.moor("run", moorage.root().resolve("examples/web.json").toString());
        var ps = moorage.moor("ps");

        // then
        assertThat(up.errors()).isEmpty();
        assertThat(up.output()).contains("Moorage is ready at http://127.0.0.1:");
        assertThat(run.errors()).isEmpty();
        assertThat(run.exitCode()).isZero();
        assertThat(ps.output()).containsPattern("/web +running +2/2");
        assertThat(page(run.output(), "/")).contains("stdout");
        assertThat(page(up.output(), "/metrics")).contains("jvm_threads_current", "process_open_fds");
        assertThat(moorage.root().resolve("examples/monitoring/alerts.yml")).isNotEmptyFile();

        // when
        var down = moorage.moor("down", "--purge");

        // then
        assertThat(down.output()).contains("Killed 2 tasks.");
        assertThat(moorage.content()).isEqualTo(before);
    }

    @Test
    void shouldCreateEllipticCurveKeysWithItsOwnRuntime() throws Exception {
        var init = moorage.moor("cluster", "init", "--cluster-secret", scratch + "/cluster.secret");
        var authority = moorage.moor("cluster", "authority", "--cluster-secret", scratch + "/cluster.secret");

        assertThat(init.exitCode()).as(init.errors()).isZero();
        assertThat(authority.output()).as(authority.errors()).contains("BEGIN CERTIFICATE");
    }

    @Test
    void shouldScheduleByTheTimeZonesOfTheHost(@TempDir Path zones) throws Exception {
        // given a host on which Berlin has Kolkata's offset
        Files.copy(
                Path.of("/usr/share/zoneinfo/Asia/Kolkata"),
                Files.createDirectory(zones.resolve("Europe")).resolve("Berlin"));
        var job = Files.writeString(zones.resolve("job.json"), """
                {"name": "noon", "command": "true", "schedule": "0 12 * * *", "scheduleTimeZone": "Europe/Berlin"}
                """);

        // when
        moorage.moor(
                Map.of("MOOR_NO_CACHE", "1", "TZDIR", zones.toString()), "up", "--detach", "--http", "127.0.0.1:0");
        moorage.moor("run", job.toString());

        // then
        assertThat(moorage.moor("describe", "noon", "--output", "json").output())
                .contains("T06:30:00");
    }

    @Test
    void shouldContainTheManualWithoutBrokenLinks() throws IOException {
        assertThat(moorage.root().resolve("docs/workloads/services.md")).isNotEmptyFile();
        assertThat(moorage.root().resolve("plugins/example-scheduler/src"))
                .isDirectoryRecursivelyContaining("glob:**/EverywhereScheduler.java");
        assertThat(MarkdownLinks.broken(moorage.root())).isEmpty();
    }

    @Test
    void shouldContainTheLaunchersScriptsButNotThoseOfACheckout() {
        assertThat(moorage.root().resolve("libexec"))
                .isDirectoryContaining("glob:**/run.sh")
                .isDirectoryNotContaining("glob:**/{build,check,test}*.sh");
    }

    @Test
    void shouldContainTheClientJars() throws Exception {
        assertThat(Path.of(moorage.moor("classpath", "mesos").output().strip())).isNotEmptyFile();
        assertThat(Path.of(moorage.moor("classpath", "spark").output().strip())).isNotEmptyFile();
        assertThat(moorage.root().resolve("clients/python"))
                .isDirectoryContaining("glob:**/pyproject.toml")
                .isDirectoryRecursivelyContaining("glob:**/src/moorage/py.typed");
    }

    @Test
    void shouldRunBenchmarksThatAreNotOnTheClassPathOfServers() throws Exception {
        // when
        var bench = moorage.moor("bench", "simulate", "--seeds", "1");
        var help = moorage.moor("help", "bench");

        // then
        assertThat(bench.exitCode()).as(bench.errors()).isZero();
        assertThat(help.output()).contains("Usage: moor bench", "simulate");
        try (var jar = new JarFile(moorage.root().resolve("moor.jar").toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Class-Path"))
                    .contains("lib/moorage-server")
                    .doesNotContain("bench", "simulation", "quartz");
        }
    }

    @Test
    void shouldSayItsVersionAndItsVerbs() throws Exception {
        // when
        var version = moorage.moor("version");
        var help = moorage.moor("help", "--all");
        var test = moorage.moor("test");

        // then
        assertThat(version.output())
                .startsWith("Moorage ")
                .contains(Runtime.version().toString());
        // Only a build by the launcher knows its commit.
        Optional.ofNullable(System.getProperty("moorage.commit"))
                .ifPresent(commit -> assertThat(version.output()).contains("Built from commit " + commit));
        assertThat(moorage.root().getFileName().toString())
                .isEqualTo("moorage-" + version.output().split(" ", -1)[1]);
        assertThat(help.output()).contains("Usage: moor", "up ", "describe ", "bench ");
        assertThat(test.errors()).contains("works in a source checkout only");
    }

    @Test
    void shouldStartFromACacheTheSecondTimeAndReplaceOneThatIsBroken() throws Exception {
        // given a first start
        moorage.moorWithCache("up", "--detach", "--http", "127.0.0.1:0");
        assertThat(moorage.commandOfUp()).doesNotContain("AOTCache", "SharedArchiveFile");

        // when it has made a cache
        Path cache = moorage.startCacheAfter(Optional.empty());
        moorage.moor("down");
        moorage.moorWithCache("up", "--detach", "--http", "127.0.0.1:0");

        // then
        assertThat(moorage.commandOfUp()).contains("=" + cache);

        // when the cache, an old one, is broken
        moorage.moor("down");
        var broken = UnpackedArchive.file(cache);
        damage(cache);
        var up = moorage.moorWithCache("up", "--detach", "--http", "127.0.0.1:0");

        // then
        assertThat(up.exitCode()).isZero();
        assertThat(moorage.startCacheAfter(broken)).isEqualTo(cache);
    }

    @Test
    void shouldBeTheSameBytesWhenItIsBuiltAgain() throws Exception {
        assertThat(Files.mismatch(UnpackedArchive.build(scratch), archive)).isEqualTo(-1);
    }

    /** The page at the address that {@code run} printed. */
    private static String page(String output, String path) throws IOException {
        var address = URL.matcher(output);
        assertThat(address.find()).as(output).isTrue();
        try (var stream = URI.create(address.group() + path).toURL().openStream()) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void damage(Path cache) throws IOException {
        try (var file = new RandomAccessFile(cache.toFile(), "rw")) {
            file.seek(file.length() / 2);
            file.write("broken".getBytes(StandardCharsets.UTF_8));
        }
        Files.setLastModifiedTime(cache, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
    }
}
