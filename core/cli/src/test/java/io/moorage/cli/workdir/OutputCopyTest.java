package io.moorage.cli.workdir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutputCopyTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path outside;

    private Path directory;

    @BeforeEach
    void createDirectory() throws IOException {
        directory = Files.createDirectory(outside.resolve("work"));
    }

    @Test
    void shouldCopyFilesAndInnerLinksAndSkipLinksThatLeadOut() throws IOException {
        assertThat(
                        copy(
                                false,
                                tar(
                                        "out/a, out/hard => out/a, out/in -> a, out/up -> ../../x, out/root -> /, out/back -> in/../..")))
                .containsExactly("out");

        assertThat(directory.toFile().list()).containsExactly("out");
        assertThat(directory.resolve("out").toFile().list()).containsExactlyInAnyOrder("a", "hard", "in");
        assertThat(directory.resolve("out/in")).isSymbolicLink().hasContent("new");
        assertThat(directory.resolve("out/hard")).hasContent("new");
        assertThat(warnings).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../x", "out/../../x", "outer", "out/a, .bashrc", "out/l -> .., out/l/x", "out/h => ../secret"})
    void shouldRejectAnArchiveThatLeavesTheOutputsAndKeepNothing(String entries) throws IOException {
        Files.writeString(outside.resolve("secret"), "");

        assertThatThrownBy(() -> copy(true, tar(entries)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("output");

        assertThat(directory).isEmptyDirectory();
        assertThat(outside.toFile().list()).containsExactlyInAnyOrder("work", "secret");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 513, 1024, 1100, 2048})
    void shouldRejectATruncatedArchive(int length) {
        assertThatThrownBy(() -> copy(false, Arrays.copyOf(tar("out/a, out/b"), length)))
                .isInstanceOf(IOException.class);

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldReplaceALocalFileOnlyOnRequestAndOtherwiseKeepBoth() throws IOException {
        var model = Files.writeString(directory.resolve("model"), "old");

        assertThatThrownBy(outputs(false)::checkFree)
                .isInstanceOfSatisfying(
                        FailedException.class,
                        failed -> assertThat(failed.why()).contains("already exists"));
        assertThatThrownBy(() -> copy(false, tar("out/a, model"))).hasMessageContaining("is in the way");
        assertThat(model).hasContent("old");
        assertThat(directory.toFile().listFiles(file -> file.isDirectory()))
                .singleElement()
                .satisfies(kept -> assertThat(kept.toPath().resolve("model")).hasContent("new"));

        assertThat(copy(true, tar("model"))).containsExactly("model");
        assertThat(model).hasContent("new");
        assertThat(copy(false, tar("model"))).as("an equal file").containsExactly("model");
    }

    @Test
    void shouldNotWriteThroughALocalLink() throws IOException {
        Files.createSymbolicLink(directory.resolve("out"), outside);

        assertThatThrownBy(outputs(true)::checkFree).isInstanceOf(FailedException.class);
        assertThatThrownBy(() -> copy(true, tar("out/a"))).hasMessageContaining("is in the way");
        assertThat(outside.resolve("a")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            out/index, out/d/0        | out/d/1            | out/d/0=new out/d/1=new out/index=new |
            model, out/a              | model, out/b       | model=new out/a=new out/b=new         |
            model, out/log            | out/log=x, out/b   | model=new out/b=new out/log=new       | out/log=x
            out/x                     | out/x/y            | out/x=new                             | out/x/y=new
            out/x/y                   | out/x=file         | out/x/y=new                           | out/x=file
            out/d/a, out/l -> d       | out/l/a=x          | out/d/a=new                           | out/l/a=x
            """)
    void shouldMergeTheTasksAndKeepEveryVersion(String first, String second, String merged, String kept)
            throws IOException {
        copy(true, tar(first), tar(second));

        var versions = directory.toFile().listFiles(file -> file.getName().startsWith("moor-outputs-"));
        assertThat(versions).hasSize(kept == null ? 0 : 1);
        assertThat(warnings).hasSameSizeAs(versions);
        assertThat(files(directory)).isEqualTo(merged);
        for (var version : versions) {
            assertThat(files(version.toPath().resolve("1"))).isEqualTo(kept);
            assertThat(warnings.getFirst()).contains("Task 1", version.getName());
        }
    }

    @Test
    void shouldSaveNothingIfTheArchiveOfOneTaskIsTruncated() {
        assertThatThrownBy(() -> copy(false, tar("out/0"), Arrays.copyOf(tar("out/1"), 600)))
                .isInstanceOf(IOException.class);

        assertThat(directory).isEmptyDirectory();
    }

    private static String files(Path root) throws IOException {
        var found = new TreeSet<String>();
        try (var all = Files.walk(root)) {
            for (var file : all.filter(Files::isRegularFile).toList()) {
                found.add(root.relativize(file) + "=" + Files.readString(file));
            }
        }
        found.removeIf(file -> file.startsWith("moor-outputs-"));
        return String.join(" ", found);
    }

    private OutputCopy outputs(boolean overwrite) {
        return new OutputCopy(directory, List.of("out", "model"), overwrite, warnings::add);
    }

    @Test
    void shouldLimitWhatHardLinksExpandTo() throws IOException {
        var archive = tar("out/a, out/b => out/a, out/c => out/a");
        var archives = new TreeMap<Integer, Supplier<InputStream>>();
        archives.put(0, () -> new ByteArrayInputStream(archive));

        assertThatThrownBy(() -> outputs(false).copy(archives, 5)).hasMessageContaining("more than the limit");
        assertThat(directory).isEmptyDirectory();
        assertThat(outputs(false).copy(archives, 6)).containsExactly("out");
    }

    private List<String> copy(boolean overwrite, byte[]... archives) throws IOException {
        var byTask = new TreeMap<Integer, Supplier<InputStream>>();
        for (var archive : archives) {
            byTask.put(byTask.size(), () -> new ByteArrayInputStream(archive));
        }
        return outputs(overwrite).copy(byTask);
    }

    /** Takes files with an optional =TEXT, symbolic links with a thin arrow and hard links with a thick one. */
    private static byte[] tar(String entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            for (var text : entries.split(", ", -1)) {
                var words = text.split(" ", -1);
                var file = (words[0] + "=new").split("=", -1);
                var content = (words.length == 1 ? file[1] : "").getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry(
                        file[0],
                        words.length == 1
                                ? TarConstants.LF_NORMAL
                                : words[1].equals("->") ? TarConstants.LF_SYMLINK : TarConstants.LF_LINK);
                entry.setLinkName(words.length == 1 ? "" : words[2]);
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }
}
