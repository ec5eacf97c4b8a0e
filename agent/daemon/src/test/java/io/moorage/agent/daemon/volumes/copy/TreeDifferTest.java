package io.moorage.agent.daemon.volumes.copy;

import static io.moorage.agent.daemon.volumes.copy.FileCalls.terminated;
import static io.moorage.agent.daemon.volumes.copy.RandomTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TreeDifferTest {
    private final Path scratch;
    private final Path source;
    private final Path copy;
    private final TreeWriter writer;
    private final TreeDiffer differ;

    TreeDifferTest(@TempDir Path scratch) throws IOException {
        this.scratch = scratch;
        source = Files.createDirectory(scratch.resolve("source"));
        copy = Files.createDirectory(scratch.resolve("copy"));
        writer = new TreeWriter(copy);
        differ = new TreeDiffer(source, scratch, writer);
    }

    @AfterEach
    void close() throws IOException {
        differ.close();
        writer.close();
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("moorage.test.copySeeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldEqualTheSourceAfterEveryPass(int seed) throws IOException {
        var tree = new RandomTree(source, seed);
        for (int changes : List.of(30, 1, 3, 10, 0, 20, 5)) {
            tree.change(changes);
            assertEqualAfterPass();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRepairPassesDuringWhichFilesChangedOrVanished(int seed) throws Exception {
        var changing = new FutureTask<>(() -> {
            new RandomTree(source, seed).change(100);
            return true;
        });
        Thread.ofPlatform().start(changing);
        while (!changing.isDone()) {
            differ.pass();
        }
        changing.get();

        assertEqualAfterPass();
    }

    @Test
    void shouldSendOnlyTheBlockThatChangedThroughMmap() throws IOException {
        var file = Files.write(source.resolve("table"), RandomTree.bytes(40 * FileChunk.BYTES));
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
            mapped.putLong(5_000_000, 1);
            differ.pass();
            assertThat(differ.pass()).isZero();

            mapped.putLong(5_000_000, 2);

            assertThat(differ.pass()).isEqualTo(FileChunk.BLOCK_BYTES + 2 * FileChunk.PAGE_BYTES);
            assertThat(Files.mismatch(file, copy.resolve("table"))).isEqualTo(-1);
        }
    }

    @Test
    void shouldNeitherReadNorFillTheHolesOfAHugeFile() throws IOException {
        long middle = 1L << 40;
        try (var file = new RandomAccessFile(source.resolve("sparse").toFile(), "rw")) {
            file.setLength(2 * middle);
            file.seek(middle);
            file.write(7);
        }

        assertThat(differ.pass()).isEqualTo(3 * FileChunk.PAGE_BYTES);

        try (var file = new RandomAccessFile(copy.resolve("sparse").toFile(), "r")) {
            file.seek(middle);
            assertThat(file.read()).isEqualTo(7);
            assertThat(file.length()).isEqualTo(2 * middle);
        }
    }

    @Test
    void shouldUpdateAndDeleteInReadOnlyDirectories() throws IOException {
        var directory = Files.createDirectory(source.resolve("modules"));
        try (var out = Files.newOutputStream(directory.resolve("file"))) {
            Files.setAttribute(directory.resolve("file"), "unix:mode", 0444);
            Files.setAttribute(directory, "unix:mode", 0555);
            differ.pass();
            out.write(1);
        }
        assertEqualAfterPass();

        VolumeDirectories.delete(directory);
        assertEqualAfterPass();
    }

    @Test
    void shouldKeepTheAclOfADirectoryWithoutPassingItToOtherFiles() throws IOException {
        // Version 2, then the entries of the owner, user 1234, the group, the mask and others.
        var acl = HexFormat.of()
                .parseHex("02000000" + "01000700ffffffff" + "02000700d2040000" + "04000500ffffffff" + "10000700ffffffff"
                        + "20000000ffffffff");
        assertThat(FileCalls.setxattr(
                        terminated(source.toString()), terminated("system.posix_acl_default"), acl, acl.length, 0))
                .isZero();
        differ.pass();
        Files.createFile(source.resolve("shared"));
        Files.move(Files.createFile(scratch.resolve("private")), source.resolve("private"));

        assertEqualAfterPass();

        assertThat(acl(copy, "default")).isEqualTo(acl);
        assertThat(acl(copy.resolve("shared"), "access"))
                .isNotEmpty()
                .isEqualTo(acl(source.resolve("shared"), "access"));
        assertThat(acl(copy.resolve("private"), "access")).isEmpty();
    }

    @Test
    void shouldOmitSockets() throws IOException {
        var path = Files.createFile(source.resolve("s"));
        differ.pass();
        Files.delete(path);
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(path));
            differ.pass();
        }

        assertThat(copy).isEmptyDirectory();
    }

    @Test
    void shouldNotFollowALinkThatReplacesADirectoryDuringThePass() throws IOException {
        var outside = Files.createDirectory(scratch.resolve("outside"));
        Files.writeString(outside.resolve("b"), "outside");
        var before = describe(outside);
        var open = Files.createDirectory(source.resolve("first"));
        var listed = Files.createDirectory(source.resolve("second"));
        Files.writeString(open.resolve("a"), "inside");
        Files.writeString(open.resolve("b"), "inside");

        differ.pass(Optional.of(file -> {
            if (file.label().equals("first/a")) {
                for (var directory : List.of(open, listed)) {
                    Files.move(directory, Path.of(directory + ".old"));
                    Files.createSymbolicLink(directory, outside);
                }
            }
            return false;
        }));

        assertThat(copy.resolve("first/b")).hasContent("inside");
        assertThat(copy.resolve("second")).isSymbolicLink();
        assertThat(describe(outside)).isEqualTo(before);
    }

    @Test
    void shouldRejectATreeThatIsTooDeepAndStillDeleteIt() throws IOException {
        var deepest = Files.createDirectories(source.resolve("d/".repeat(TreeEntry.DEPTH_MAX - 1)));
        Files.createFile(deepest.resolve("file"));
        differ.pass();
        Files.createDirectory(deepest.resolve("d"));

        assertThatThrownBy(differ::pass).hasMessageContaining("more than 256 levels");
        assertThatThrownBy(differ::pass).hasMessageContaining("an earlier pass");

        VolumeDirectories.delete(source);
        VolumeDirectories.delete(copy);
        assertThat(scratch).isEmptyDirectory();
    }

    @Test
    void shouldLimitAndReturnTheMemoryForNames() throws IOException {
        Files.createFile(source.resolve("a"));
        Files.createFile(source.resolve("b"));
        var free = new Semaphore(100);
        try (var names = new HeldNames(free);
                var directory = FileHandle.directory(source)) {
            assertThatThrownBy(() -> names.list(directory)).hasMessageContaining("lacks the memory");
        }

        assertThat(free.availablePermits()).isEqualTo(100);
    }

    private void assertEqualAfterPass() throws IOException {
        differ.pass();
        assertThat(describe(copy)).containsExactlyElementsOf(describe(source));
    }

    private static byte[] acl(Path path, String kind) {
        var value = new byte[256];
        long length = FileCalls.getxattr(
                terminated(path.toString()), terminated("system.posix_acl_" + kind), value, value.length);
        return Arrays.copyOf(value, (int) Math.max(0, length));
    }
}
