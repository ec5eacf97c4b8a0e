package io.moorage.master.bundles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.master.server.HttpException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TarImportTest {
    private static final int MIB = 1 << 20;
    private static final Role TEAM = new Role("team");
    private static final String LONG = "n".repeat(120);

    private final Map<String, byte[]> objects = new HashMap<>();
    private BundleConfig config = new BundleConfig(12 * MIB, 100 * MIB);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tar -c .",
                "tar -cz --format=posix app ./app/run",
                "git init -q && git add . && git -c user.name=a -c user.email=a@b commit -qm a && git archive HEAD"
            })
    void shouldReadWhatTheUsualProgramsWrite(String command, @TempDir Path directory) throws Exception {
        var files = "mkdir app && printf hi >app/run && chmod +x app/run && ln app/run app/copy && ln -s ./run app/link"
                + " && printf attributes >app/._run && printf long >app/" + LONG;
        var process = new ProcessBuilder("sh", "-c", files + " && " + command)
                .directory(directory.toFile())
                .start();

        assertThat(entries(store(process.getInputStream().readAllBytes())))
                .containsExactlyInAnyOrder(
                        "DIRECTORY app ",
                        "EXECUTABLE app/run hi",
                        "EXECUTABLE app/copy hi",
                        "LINK app/link run",
                        "FILE app/" + LONG + " long");
    }

    @Test
    void shouldAddMissingDirectoriesAndCopyAHardLinkThatSpansParts() throws IOException {
        var stored = entries(store(tar(file("a/b/big", 5 * MIB), link(TarConstants.LF_LINK, "same", "a/b/big"))));

        var content = "x".repeat(5 * MIB);
        assertThat(stored.equals(
                        List.of("DIRECTORY a ", "DIRECTORY a/b ", "FILE a/b/big " + content, "FILE same " + content)))
                .isTrue();
    }

    @Test
    void shouldRejectEntriesThatLeaveTheArchiveOrAreNoFiles() throws IOException {
        assertRejected(tar(file("a/../../b", 1)), 400, "the path 'a/../../b' is absolute or has '..'");
        assertRejected(tar(file("/srv/app", 1)), 400, "the path '/srv/app' is absolute");
        assertRejected(tar(new TarArchiveEntry("tty", TarConstants.LF_CHR)), 400, "'tty' is a device");
        assertRejected(tar(link(TarConstants.LF_SYMLINK, "a/up", "../..")), 400, "the link 'a/up' leads out");
        assertRejected(tar(link(TarConstants.LF_SYMLINK, "python", "/bin/python")), 400, "the link 'python' leads out");
        assertRejected(tar(link(TarConstants.LF_LINK, "a", "b")), 400, "leads to no earlier file");
        assertRejected(tar(link(TarConstants.LF_SYMLINK, "a", "."), file("a/b", 1)), 400, "'a' is a link or file");
        assertRejected(tar(file("a", 1), file("./a", 2)), 400, "it has 'a' twice");
    }

    @Test
    void shouldRejectAnArchiveThatIsIncompleteOrNone() throws IOException {
        var whole = tar(file("a", 1), file("b", 1));
        var damaged = gzip(whole);
        damaged[damaged.length - 6]++;

        // With 'prune', the loss of the second file would remove its workload.
        assertRejected(Arrays.copyOf(whole, 1024), 400, "it is incomplete");
        assertRejected(damaged, 400, "it is damaged");
        assertRejected("moorage: 1\n".repeat(100).getBytes(UTF_8), 400, "not a tar archive");
        assertRejected(new byte[0], 400, "not a tar archive");
        assertRejected(tar(), 400, "it has no files");
    }

    @Test
    void shouldLimitWhatAnArchiveUnpacksTo() throws IOException {
        var attributes = file("a", 1);
        IntStream.rangeClosed(0, TarStream.ATTRIBUTES_MAX).forEach(i -> attributes.addPaxHeader("k" + i, "v"));
        var huge = file("a", 1);
        huge.addPaxHeader("comment", "n".repeat(TarStream.HEADER_BYTES_MAX));
        var links = IntStream.rangeClosed(0, BundleEntry.LINKS_MAX)
                .mapToObj(i -> link(TarConstants.LF_SYMLINK, "l" + i, "a"));
        var deep = IntStream.range(0, BundleEntry.ENTRIES_MAX / 10 + 1).mapToObj(i -> file(i + "/a".repeat(9), 0));

        assertRejected(gzip(tar(file("a", 7 * MIB), file("._a", 7 * MIB))), 413, "unpacks to more than 12.0 MiB");
        assertRejected(gzip(tar(huge)), 400, "a header");
        assertRejected(tar(attributes), 400, "too many attributes");
        assertRejected(tar(links.toArray(TarArchiveEntry[]::new)), 413, "more than 10000 links");
        assertRejected(tar(deep.toArray(TarArchiveEntry[]::new)), 413, "more than 200000 files");
        config = new BundleConfig(12 * MIB, MIB);
        objects.clear();
        assertRejected(tar(file("a", 2 * MIB)), 413, "of their quota");
    }

    private void assertRejected(byte[] archive, int status, String message) {
        assertThatThrownBy(() -> store(archive))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        HttpException.class, e -> assertThat(e.status()).isEqualTo(status));
        assertThat(objects.keySet()).noneMatch(key -> key.contains("manifests"));
    }

    private String store(byte[] archive) throws IOException {
        var catalog = new BundleCatalog(() -> config, new FakeStore(objects), Set::of, () -> Instant.EPOCH);
        var writer = new BundleWriter(catalog, new BundleCatalog.Account(TEAM, TEAM::equals));
        return new TarImport(writer, config.bundleBytesMax()).read(new ByteArrayInputStream(archive));
    }

    private List<String> entries(String id) throws IOException {
        var keys = BundleKeys.of(TEAM);
        var content = new ByteArrayOutputStream();
        BundleManifest.decode(objects.get(keys.manifest(BundleManifest.digestOf(id))))
                .parts()
                .forEach(part -> content.writeBytes(objects.get(keys.part(part.sha256()))));
        var in = new DataInputStream(new ByteArrayInputStream(content.toByteArray()));
        var entries = new ArrayList<String>();
        for (var next = BundleEntry.read(in); next.isPresent(); next = BundleEntry.read(in)) {
            var entry = next.get();
            entries.add(entry.type() + " " + entry.path() + " " + new String(in.readNBytes((int) entry.size()), UTF_8));
        }
        return entries;
    }

    private static TarArchiveEntry file(String path, int size) {
        var entry = new TarArchiveEntry(path, true);
        entry.setSize(size);
        return entry;
    }

    private static TarArchiveEntry link(byte type, String path, String target) {
        var entry = new TarArchiveEntry(path, type);
        entry.setLinkName(target);
        return entry;
    }

    private static byte[] tar(TarArchiveEntry... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (var entry : entries) {
                tar.putArchiveEntry(entry);
                if (entry.getSize() > 0) {
                    tar.write("x".repeat((int) entry.getSize()).getBytes(UTF_8));
                }
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }
}
