package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.api.FetchUri;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fetches through the cache from a real server. */
class CachedFetchTest {
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private HttpServer server;
    private Fetcher fetcher;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var path = exchange.getRequestURI().getPath();
            requests.add(path);
            var body = (path.equals("/large") ? "x".repeat(20_000) : "content").getBytes(StandardCharsets.UTF_8);
            long announced = switch (path) {
                case "/chunked" -> 0;
                case "/cut" -> body.length + 1;
                default -> body.length;
            };
            exchange.sendResponseHeaders(path.equals("/none") ? 404 : 200, announced);
            try (var out = exchange.getResponseBody()) {
                out.write(body);
                out.flush();
            }
        });
        server.start();
        fetcher = fetcher(16_000);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Fetcher fetcher(long cacheBytes) {
        var limit = Duration.ofSeconds(30);
        return Fetchers.connected(
                new FetchSettings(limit, directory.resolve("cache"), cacheBytes, Optional.empty(), limit), Map.of());
    }

    private FetchUri uri(String path) {
        return Fetchers.cached(
                "http://127.0.0.1:%d%s".formatted(server.getAddress().getPort(), path));
    }

    private Path fetch(FetchUri uri) throws Exception {
        return Fetchers.fetch(fetcher, directory, "red", Optional.empty(), uri);
    }

    @Test
    void shouldDownloadOnceForAHundredTasksAndGiveEachItsOwnCopy() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Path> task = () -> fetch(uri("/file?token=secret"));
            for (var sandbox : threads.invokeAll(Collections.nCopies(100, task))) {
                assertThat(sandbox.get().resolve("file")).hasContent("content");
                Files.writeString(sandbox.get().resolve("file"), "changed");
            }
        }

        var later = fetch(uri("/file?token=secret"));

        assertThat(later.resolve("file")).hasContent("content");
        assertThat(later.resolve("stderr"))
                .hasContent("[moorage: '%s' was copied from the cache]"
                        .formatted(uri("/file").value()));
        assertThat(requests).hasSize(1);
        assertThat(fetcher.metrics())
                .containsEntry("containerizer/fetcher/cache_size_total_bytes", 16_000.0)
                .containsEntry("containerizer/fetcher/cache_size_used_bytes", 7.0)
                .containsEntry("containerizer/fetcher/cache_hits", 100.0)
                .containsEntry("containerizer/fetcher/cache_misses", 1.0);
    }

    @Test
    void shouldShareNothingBetweenRolesOrWithUncachedUris() throws Exception {
        fetch(uri("/file"));
        Fetchers.fetch(fetcher, directory, "blue", Optional.empty(), uri("/file"));
        var uncached = fetch(FetchUri.of(uri("/file").value()));

        assertThat(requests).hasSize(3);
        assertThat(uncached.resolve("stderr")).doesNotExist();
    }

    @Test
    @Tag("root")
    void shouldShareNothingBetweenUsersAndReadWithTheirRights() throws Exception {
        assumeThat(ProcessHandle.current().info().user()).contains("root");
        var secret = Fetchers.cached(
                Files.writeString(directory.resolve("secret"), "x").toString());
        fetch(uri("/file"));
        fetch(secret);

        for (var user : List.of("nobody", "daemon", "nobody")) {
            var sandbox = Fetchers.fetch(fetcher, directory, "red", Optional.of(user), uri("/file"));
            assertThat(sandbox.resolve("file")).hasContent("content");
            assertThat(Files.getOwner(sandbox.resolve("file")).getName()).isEqualTo(user);
        }

        assertThat(requests).hasSize(3);
        assertThatThrownBy(() -> Fetchers.fetch(fetcher, directory, "red", Optional.of("nobody"), secret))
                .hasMessageContaining("Permission denied");
    }

    @Test
    void shouldDeliverWhatCannotBeCached() throws Exception {
        assertThat(fetch(uri("/large")).resolve("large")).hasSize(20_000);
        var chunked = fetch(uri("/chunked"));
        assertThat(chunked.resolve("chunked")).hasContent("content");
        assertThat(chunked.resolve("stderr")).content().contains("without the cache: its size is unknown");

        fetcher = fetcher(0);
        assertThat(fetch(uri("/file")).resolve("stderr")).content().contains("turned off");
    }

    @Test
    void shouldFailWithTheServersErrorAndCacheNothing() {
        assertThatThrownBy(() -> fetch(uri("/none"))).hasMessageContaining("status 404");
        assertThatThrownBy(() -> fetch(uri("/cut"))).hasMessageContaining("truncated");
        assertThat(fetcher.metrics()).containsEntry("containerizer/fetcher/cache_size_used_bytes", 0.0);
    }

    @Test
    void shouldLeaveACachedArchiveBesideItsContent() throws Exception {
        Files.writeString(directory.resolve("tool"), "packed");
        var tar = new ProcessBuilder("tar", "-czf", "a.tgz", "tool").directory(directory.toFile());
        assertThat(tar.start().waitFor()).isZero();
        var archive = directory.resolve("a.tgz");
        fetch(Fetchers.cached(archive.toString()));
        Files.delete(archive);

        var extracted = fetch(Fetchers.cached(archive.toString()));
        var program = fetch(new FetchUri(archive.toString(), true, true, Optional.of("bin/a.tgz"), true));

        assertThat(extracted.toFile().list()).containsExactlyInAnyOrder("tool", "a.tgz", "stderr");
        assertThat(program.resolve("bin/a.tgz")).isExecutable();
    }

    @Test
    void shouldRecordALaterLaunchFailureAfterTheNotes() throws Exception {
        var sandbox = fetch(uri("/file"));
        var notes = Files.readString(sandbox.resolve("stderr"));

        Sandbox.recordFailure(sandbox, notes, "No image.");

        assertThat(sandbox.resolve("stderr")).hasContent(notes + "No image.");
    }

    @ParameterizedTest
    @CsvSource({"ETag, If-None-Match", "Last-Modified, If-Modified-Since", "ETag, Ignored"})
    void shouldDownloadAgainOnlyAfterTheServersFileHasChanged(String validator, String condition) throws Exception {
        var content = new AtomicReference<>("one");
        server.createContext("/app", exchange -> {
            exchange.getResponseHeaders().set(validator, content.get());
            var known = exchange.getRequestHeaders().getFirst(condition);
            // By its date, the second version is the older one.
            if (content.get().equals(known) || (known != null && validator.equals("Last-Modified"))) {
                exchange.sendResponseHeaders(304, -1);
            } else {
                exchange.sendResponseHeaders(200, 3);
                exchange.getResponseBody().write(content.get().getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        fetch(uri("/app"));
        assertThat(fetch(uri("/app")).resolve("stderr")).content().contains("copied from the cache");

        content.set("two");

        assertThat(fetch(uri("/app")).resolve("app")).hasContent("two");
        server.stop(0);
        assertThat(fetch(uri("/app")).resolve("app"))
                .as("while the server is down")
                .hasContent("two");
    }

    @ParameterizedTest
    @CsvSource({"401", "403", "404", "410"})
    void shouldUseACachedFileInAnOutageButNotOnceTheServerDeniesIt(int denial) throws Exception {
        var status = new AtomicReference<>(200);
        server.createContext("/app", exchange -> {
            exchange.getResponseHeaders().set("ETag", "one");
            exchange.sendResponseHeaders(status.get(), 3);
            exchange.getResponseBody().write("one".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        fetch(uri("/app"));

        status.set(503);
        assertThat(fetch(uri("/app")).resolve("app")).hasContent("one");
        status.set(denial);
        assertThatThrownBy(() -> fetch(uri("/app"))).hasMessageContaining("status " + denial);
        status.set(503);
        assertThatThrownBy(() -> fetch(uri("/app"))).hasMessageContaining("status 503");
    }

    @Test
    void shouldNoticeAChangedLocalFile() throws Exception {
        var file = Files.writeString(directory.resolve("local"), "one");
        fetch(Fetchers.cached(file.toString()));
        Files.writeString(file, "three");

        assertThat(fetch(Fetchers.cached(file.toString())).resolve("local")).hasContent("three");
    }
}
