package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.FetchUri;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetcherTest {
    private final Fetcher fetcher = Fetchers.withoutCache(Duration.ofSeconds(10), Map.of());

    @TempDir
    private Path directory;

    private Path sandbox;
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        sandbox = Files.createDirectory(directory.resolve("sandbox"));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var path = exchange.getRequestURI().getPath();
            int status = switch (path) {
                case "/moved", "/trap" -> 302;
                case "/run.sh", "/secret" -> 200;
                default -> 404;
            };
            if (status == 302) {
                exchange.getResponseHeaders()
                        .add("Location", path.equals("/trap") ? "file:///etc/hostname" : "/run.sh");
            }
            var body = path.equals("/secret")
                    ? String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))
                    : "echo here\n";
            exchange.sendResponseHeaders(status, 0);
            try (var out = exchange.getResponseBody()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String address(String path) {
        return "http://127.0.0.1:%d%s".formatted(server.getAddress().getPort(), path);
    }

    private void fetch(FetchUri... uris) throws IOException, InterruptedException {
        fetcher.fetch(Fetchers.container(sandbox, List.of(uris)), Optional.empty());
    }

    /** Packs a file of that name below a folder. */
    private Path pack(String archive, String packer) throws Exception {
        var content = Files.createDirectories(directory.resolve("content/tool"));
        Files.writeString(content.resolve("run.sh"), "echo packed\n");
        var packed = directory.resolve(archive);
        var process = new ProcessBuilder((packer + " " + packed + " tool").split(" "))
                .directory(directory.resolve("content").toFile());
        assertThat(process.start().waitFor()).isZero();
        return packed;
    }

    @Test
    void shouldFetchOverHttpWhereverItLeads() throws Exception {
        // when
        fetch(
                new FetchUri(address("/run.sh?token=x"), true, true, Optional.empty()),
                new FetchUri(address("/moved"), false, false, Optional.of("bin/other.sh")),
                FetchUri.of(address("/secret").replace("//", "//ann:p%40ss@")));

        // then
        assertThat(sandbox.resolve("run.sh")).hasContent("echo here").isExecutable();
        assertThat(sandbox.resolve("bin/other.sh")).hasContent("echo here");
        assertThat(Files.isExecutable(sandbox.resolve("bin/other.sh"))).isFalse();
        assertThat(sandbox.resolve("secret")).hasContent("Basic YW5uOnBAc3M=");
        assertThat(fetcher.metrics())
                .containsEntry("containerizer/fetcher/task_fetches_succeeded", 1.0)
                .containsEntry("containerizer/fetcher/task_fetches_failed", 0.0);
    }

    @ParameterizedTest
    @CsvSource({"a.tar.gz, tar -czf", "a.tgz, tar -czf", "a.tar, tar -cf"})
    void shouldUnpackArchivesOfThisHost(String name, String packer) throws Exception {
        // given
        var archive = pack(name, packer);

        // when
        fetch(FetchUri.of(archive.toString()));

        // then
        assertThat(sandbox.resolve("tool/run.sh")).hasContent("echo packed");
        assertThat(sandbox.resolve(name)).exists();

        // when
        fetch(new FetchUri(archive.toUri().toString(), false, false, Optional.of("kept")));

        // then
        assertThat(sandbox.resolve("kept")).hasSameBinaryContentAs(archive);
    }

    @Test
    @Tag("root")
    void shouldFetchWithTheRightsOfTheUserWhoseTaskItIs() throws Exception {
        // given
        assumeThat(ProcessHandle.current().info().user()).contains("root");
        var command = CommandInfo.shell("true", Map.of()).as(Optional.of("nobody"));
        var task = TaskInfo.process(new TaskId("t"), "t", new AgentId("a"), Resources.NONE, command);
        var nobody = HostUsers.named().of(task);
        nobody.orElseThrow().own(sandbox);
        var secret = Files.writeString(directory.resolve("secret.txt"), "secret");
        Files.createSymbolicLink(sandbox.resolve("link"), directory);

        // when
        fetcher.fetch(
                Fetchers.container(
                        sandbox, List.of(new FetchUri(address("/run.sh"), true, true, Optional.of("bin/run.sh")))),
                nobody);

        // then
        assertThat(sandbox.resolve("bin/run.sh")).hasContent("echo here").isExecutable();
        assertThat(Files.getOwner(sandbox.resolve("bin/run.sh")).getName()).isEqualTo("nobody");
        assertThatThrownBy(() ->
                        fetcher.fetch(Fetchers.container(sandbox, List.of(FetchUri.of(secret.toString()))), nobody))
                .hasMessageContaining("Permission denied");
        var hidden = Files.createDirectory(
                directory.resolve("hidden"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        assertThatThrownBy(() ->
                        fetcher.fetch(Fetchers.container(sandbox, List.of(FetchUri.of(hidden + "/none"))), nobody))
                .as("what there is in a folder that it may not enter")
                .hasMessageContaining("Permission denied");
        var through = new FetchUri(address("/run.sh"), false, false, Optional.of("link/secret.txt"));
        assertThatThrownBy(() -> fetcher.fetch(Fetchers.container(sandbox, List.of(through)), nobody))
                .hasMessageContaining("cannot write the file to the sandbox");
        assertThat(secret).hasContent("secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP/none              | none    | status 404",
                "HTTP/trap | x | redirects to scheme",
                "HTTP/run.sh | ../../x | no valid output file name",
                "/no/such/file          | x       | no such file on this host",
                "hdfs://host/x | x | needs the Hadoop client",
                "hdfs:/x | x | is not supported",
                "ftps://host/x | x | is not supported",
                "relative/x | x | is not supported",
                "HTTP/run.sh?secret=1 | x.tgz | cannot extract the archive"
            })
    void shouldSayWhatCannotBeHad(String uri, String output, String why) {
        var whole = uri.replace("HTTP", address(""));
        assertThatThrownBy(() -> fetch(new FetchUri(whole, false, true, Optional.of(output))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why)
                .hasMessageNotContaining("secret");
        assertThat(fetcher.metrics()).containsEntry("containerizer/fetcher/task_fetches_failed", 1.0);
    }
}
