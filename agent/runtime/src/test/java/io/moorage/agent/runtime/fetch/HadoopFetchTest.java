package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.moorage.api.FetchUri;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetches with a script in place of the Hadoop client. */
class HadoopFetchTest {
    /** The last segment of the URI selects the behavior. Like Hadoop, it decodes the destination. */
    private static final String CLIENT = """
            #!/bin/sh
            home=${0%/bin/hadoop}
            echo "$1 $2 $3" >>"$home/calls"
            to=$(echo "$4" | sed 's/%20/ /g; s/%25/%/g')
            case $2:$3 in
              *none) echo "WARN util.NativeCodeLoader: no library" >&2; echo "${2#-}: '$3': No such file" >&2; exit 1 ;;
              *hang) sleep 600 & echo $! >"$home/child.part"; mv "$home/child.part" "$home/child"; wait ;;
              -du:*dir) echo "1  3  $3/a"; echo "1  3  $3/b" ;;
              -du:*) echo "2026-01-01 INFO starting"; echo "8  24  $3" ;;
              -cat:*) echo content ;;
              *dir) mkdir "$to" && touch "$to/a" ;;
              *who) { id -un; pwd; env; } >"$to" ;;
              *) echo content >"$to" ;;
            esac
            """;

    private final Map<String, String> environment = new HashMap<>(Map.of("PATH", "/usr/sbin:/usr/bin:/bin"));

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        var client =
                Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("hadoop"), CLIENT);
        for (var path : List.of(home, client.getParent(), client, Files.createFile(home.resolve("calls")))) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxrwxrwx"));
        }
    }

    private Fetcher fetcher(Optional<Path> flag, Duration timeout) {
        return Fetchers.connected(new FetchSettings(timeout, home.resolve("cache"), 100, flag, timeout), environment);
    }

    private Fetcher fetcher(Optional<Path> flag) {
        return fetcher(flag, Duration.ofSeconds(60));
    }

    private Path fetch(Fetcher fetcher, FetchUri uri) throws Exception {
        return Fetchers.fetch(fetcher, home, "red", Optional.empty(), uri);
    }

    private Path fetch(String uri) throws Exception {
        return fetch(fetcher(Optional.of(home)), FetchUri.of(uri));
    }

    @Test
    void shouldPassTheUriAsOneArgumentAndFetchFilesAndDirectories() throws Exception {
        var odd = "s3a://bucket/$(exit 1); a b";

        assertThat(fetch(odd).resolve("$(exit 1); a b")).hasContent("content");
        assertThat(fetch("hdfs:///dir").resolve("dir/a")).exists();
        var renamed = fetch(fetcher(Optional.of(home)), new FetchUri("gs://b/x", true, true, Optional.of("bin/y")));
        assertThat(renamed.resolve("bin/y")).isExecutable();
        assertThat(renamed.toFile().list()).containsExactly("bin");
        assertThat(Files.readAllLines(home.resolve("calls"))).first().isEqualTo("fs -copyToLocal " + odd);
    }

    @Test
    void shouldFindTheClientByFlagThenHadoopHomeThenPath() throws Exception {
        var uri = FetchUri.of("hdfs://nn/file");
        environment.put("PATH", home + "/bin:/usr/bin:/bin");
        assertThat(fetch(fetcher(Optional.empty()), uri).resolve("file")).exists();

        environment.put("HADOOP_HOME", "/nonexistent");
        assertThatThrownBy(() -> fetch(fetcher(Optional.empty()), uri))
                .hasMessageContainingAll("'/nonexistent' has no executable bin/hadoop", "--hadoop-home");
        assertThat(fetch(fetcher(Optional.of(home)), uri).resolve("file")).exists();
    }

    @Test
    void shouldReportTheClientsMessageWithoutCredentials() {
        assertThatThrownBy(() -> fetch("s3a://key:sec/ret@bucket/none"))
                .hasMessage("failed to fetch 's3a://bucket/none': 'hadoop fs -copyToLocal' exited with code 1: "
                        + "copyToLocal: 's3a://bucket/none': No such file");
    }

    @Test
    void shouldCacheFilesButNotDirectories() throws Exception {
        var fetcher = fetcher(Optional.of(home));
        for (int task = 0; task < 3; task++) {
            assertThat(fetch(fetcher, Fetchers.cached("hdfs://nn/file")).resolve("file"))
                    .hasContent("content");
        }
        assertThat(fetch(fetcher, Fetchers.cached("hdfs://nn/dir")).resolve("dir/a"))
                .exists();

        assertThat(Files.readAllLines(home.resolve("calls")))
                .containsExactly(
                        "fs -du hdfs://nn/file",
                        "fs -cat hdfs://nn/file",
                        "fs -du hdfs://nn/dir",
                        "fs -copyToLocal hdfs://nn/dir");
    }

    @Test
    void shouldFailAtTheTimeLimit() throws IOException {
        Files.writeString(home.resolve("bin/hadoop"), "#!/bin/sh\nexec sleep 600\n");
        assertThatThrownBy(() -> fetch(fetcher(Optional.of(home), Duration.ofMillis(50)), FetchUri.of("hdfs://nn/x")))
                .hasMessageContaining("'hadoop fs -copyToLocal' did not finish within");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKillTheClientWithItsTask(boolean cache) throws Exception {
        var task = new FutureTask<>(() -> fetch(
                fetcher(Optional.of(home)), new FetchUri("hdfs://nn/hang", false, true, Optional.empty(), cache)));
        Thread.startVirtualThread(task);
        Await.until("the client", () -> Files.exists(home.resolve("child")));
        var child = ProcessHandle.of(
                        Long.parseLong(Files.readString(home.resolve("child")).strip()))
                .orElseThrow();

        task.cancel(true);

        // A killed process that nobody has reaped yet has no command.
        Await.until(
                "the exit of the client's child", () -> child.info().command().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "1900000001:1900000001"})
    @Tag("root")
    void shouldRunAsTheTasksUserWithoutTheAgentsCredentials(String user) throws Exception {
        assumeThat(ProcessHandle.current().info().user()).contains("root");
        environment.putAll(
                Map.of("AWS_SECRET_ACCESS_KEY", "k", "HADOOP_USER_NAME", "hdfs", "HADOOP_CONF_DIR", "/conf"));

        var sandbox = Fetchers.fetch(
                fetcher(Optional.of(home)), home, "red", Optional.of(user), FetchUri.of("hdfs://nn/who"));

        assertThat(Files.readAllLines(sandbox.resolve("who")))
                .startsWith(user.equals("nobody") ? user : "role1900000001", "/")
                .contains("HADOOP_CONF_DIR=/conf", "HADOOP_HOME=" + home)
                .noneMatch(line -> line.matches("(AWS_|HADOOP_USER_NAME|HADOOP_OPTS).*"));
        assertThat(fetch("hdfs://nn/who").resolve("who"))
                .content()
                .contains("HADOOP_USER_NAME=hdfs")
                .doesNotContain("HADOOP_OPTS");
    }
}
