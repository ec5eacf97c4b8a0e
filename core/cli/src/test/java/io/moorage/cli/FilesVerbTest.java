package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesVerbTest {
    private static final String ID = "web.aaaaaaaa";
    private static final String TASK =
            "GET /moorage/v1/tasks/fw-1/web.instance-aaaaaaaa-1111-2222-3333-444455556666._app.1";

    @TempDir
    Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldSuggestAListingForAMissingFile() {
        master.answer(TASK + "/file", 404, "{\"message\":\"Cannot read 'typo': no such file.\"}");

        assertThat(terminal.run("files", ID, "typo").errors()).contains("no such file", "List the sandbox with");
    }

    @Test
    void shouldListTheFirstTaskWithoutControlCharacters() {
        listing("logs/", "a\u001b[2J\nb  c");

        var result = terminal.run("files", "/web");

        assertThat(result.output().lines().skip(1).map(String::strip))
                .containsExactly("-   1970-01-01T00:00:00Z   logs/", "3   1970-01-01T00:00:00Z   a\\u001B[2J\\nb  c");
        assertThat(result.errors()).contains("has 2 tasks; using 'web.instance-aaaaaaaa");
    }

    @Test
    void shouldCopyEveryByteAndNeverOverwrite() throws IOException {
        var bytes = new byte[1_000];
        IntStream.range(0, bytes.length).forEach(i -> bytes[i] = (byte) i);
        master.answer(TASK + "/file", bytes);

        var first = terminal.run("files", ID, "out/data.bin", "--to", home.toString());
        var second = terminal.run("files", ID, "out/data.bin", "--to", home.toString());

        assertThat(first.output()).startsWith("Copied 1 file (1000 bytes)");
        assertThat(second.exitCode()).isEqualTo(1);
        assertThat(second.errors()).contains("already exists");
        assertThat(home.resolve("data.bin")).hasBinaryContent(bytes);
    }

    @Test
    void shouldCopyOnlyNamesInsideTheirDirectory() throws IOException {
        listing("../up", home + "/absolute", "../", "./", "nul\0", "sub/");
        listing("sub/../../up", "other/file", "sub/good");
        master.answer(TASK + "/file", 200, "text/plain", "abc");

        var result = terminal.run("files", ID, "--to", home.toString(), "-o", "json");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.json().path("failed").asInt()).isEqualTo(7);
        try (var all = Files.walk(home)) {
            assertThat(all.filter(Files::isRegularFile)).containsExactly(home.resolve("sandbox/sub/good"));
        }
    }

    @Test
    void shouldSkipLinksInADirectory() {
        master.answer(TASK + "/file", 404, "{\"message\":\"Cannot read 'd': is a directory.\"}")
                .answer(TASK + "/file", 404, "{\"message\":\"Cannot read 'd/link': not a regular file.\"}");
        listing("d/link");

        var result = terminal.run("files", ID, "./d/", "--to", home + "/copy");

        assertThat(result.exitCode()).isZero();
        assertThat(result.errors()).contains("Skipped 'd/link'");
        assertThat(home.resolve("copy")).isEmptyDirectory();
    }

    @Test
    void shouldRejectTooManyEntries() {
        listing(IntStream.rangeClosed(0, 100_000).mapToObj(Integer::toString).toArray(String[]::new));

        assertThat(terminal.run("files", ID, "--to", home.toString()).errors()).contains("more than 100000 entries");
    }

    @Test
    void shouldRejectAPathOutsideTheSandbox() {
        assertThat(terminal.run("files", ID, "a/../..").exitCode()).isEqualTo(2);
    }

    /** Adds the response to the next listing. A directory's path ends with a slash. */
    private void listing(String... paths) {
        var json = Json.object();
        var files = json.putArray("files");
        for (var path : paths) {
            files.addObject()
                    .put("path", path.endsWith("/") ? path.substring(0, path.length() - 1) : path)
                    .put("directory", path.endsWith("/"))
                    .put("size", 3)
                    .put("modifiedMillis", 0);
        }
        master.answer(TASK + "/files", 200, json.toString());
    }
}
