package io.moorage.agent.daemon.volumes.copy;

import static io.moorage.agent.daemon.volumes.copy.RandomTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.daemon.volumes.copy.TreeEntry.FileType;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.MoveProtocol.Side;
import io.moorage.link.volume.NamedVolume;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sender and a receiver at the two ends of a real WebSocket. */
class MoveTest {
    private static final NamedVolume ORDER =
            NamedVolume.create("0".repeat(32), new Role("shop"), "orders", Instant.EPOCH, 1, VolumeSettings.DEFAULT);
    private static final FileMetadata.Time EPOCH = new FileMetadata.Time(0, 0);

    private final Vertx vertx = Vertx.vertx();
    private final WebSocketClient client = vertx.createWebSocketClient();
    private final Path scratch;
    private final Path source;
    private final Path target;
    private final Path outside;
    private final RelayConnection connection;
    private final FutureTask<Boolean> received;
    private final Thread receiver;

    MoveTest(@TempDir Path scratch) throws IOException {
        this.scratch = scratch;
        source = Files.createDirectory(scratch.resolve("source"));
        target = Files.createDirectory(scratch.resolve("target"));
        outside = Files.writeString(scratch.resolve("outside"), "untouched");
        var accepted = new CompletableFuture<RelayConnection>();
        connection = connect(
                socket -> accepted.complete(new RelayConnection(socket, Side.TARGET, MoveProtocol.HEARTBEAT_INTERVAL)),
                MoveProtocol.HEARTBEAT_INTERVAL);
        received = new FutureTask<>(() -> {
            MoveReceiver.receive((order, side) -> accepted.join(), ORDER, target, bytes -> {});
            return true;
        });
        receiver = Thread.ofPlatform().start(received);
    }

    @AfterEach
    void close() throws InterruptedException {
        receiver.interrupt();
        receiver.join();
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldFinishOnlyWithTheLastPass(int seed) throws Exception {
        var tree = new RandomTree(source, seed);
        tree.change(40);
        Files.write(
                source.resolve("table"), RandomTree.bytes(2 * MoveProtocol.WINDOW * MoveProtocol.PAYLOAD_BYTES_MAX));
        try (var sender = sender()) {
            sender.copyAhead();
            tree.change(40);
            assertThat(received).isNotDone();

            sender.sendLast();
        }

        received.get();
        assertThat(describe(target)).containsExactlyElementsOf(describe(source));
    }

    @Test
    void shouldClearSetIdBitsExceptOnDirectories() throws Exception {
        Files.setAttribute(Files.createFile(source.resolve("program")), "unix:mode", 06755);
        Files.setAttribute(source, "unix:mode", 03770);
        try (var sender = sender()) {
            sender.sendLast();
        }

        assertThat(Files.getAttribute(target.resolve("program"), "unix:mode")).isEqualTo(0100755);
        assertThat(Files.getAttribute(target, "unix:mode")).isEqualTo(0043770);
    }

    @Test
    void shouldFailIfTheSourceLeavesBeforeTheLastPass() throws Exception {
        try (var sender = sender()) {
            sender.copyAhead();
        }

        assertThatThrownBy(received::get).hasMessageContaining("closed");
    }

    @Test
    void shouldNotTakeAMissingSourceForAnEmptyOne() throws Exception {
        Files.delete(source);
        try (var sender = sender()) {
            assertThatThrownBy(sender::sendLast).hasMessageContaining("cannot open");
        }

        assertThatThrownBy(received::get).hasMessageContaining("the source failed: cannot open");
    }

    @Test
    void shouldGiveTheSourceTheCauseOfTheTargetsFailure() throws Exception {
        try (var sender = sender()) {
            sender.copyAhead();
            receiver.interrupt();
            assertThatThrownBy(received::get).hasCauseInstanceOf(InterruptedIOException.class);

            assertThatThrownBy(sender::sendLast).hasMessage("the target failed: the copy was cancelled");
        }
    }

    @Test
    void shouldGiveUpOnASilentLeader() {
        try (var silent = connect(socket -> {}, Duration.ofMillis(2))) {
            assertThatThrownBy(silent::awaitPeer).hasMessage("the leader stopped responding");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "FILE, ../outside, '', invalid file name",
        "DIRECTORY, .., '', invalid file name",
        "FILE, toFile, '', type has changed",
        "DIRECTORY, toParent, '', type has changed",
        "HARD_LINK, new, ../outside, invalid file name",
        "HARD_LINK, new, toParent/outside, type has changed",
        "OMITTED, device, '', not copied",
        "FILE, unfinished, '', out of order"
    })
    void shouldRejectAnInvalidEntryAndChangeNothingOutside(FileType type, String name, String link, String cause)
            throws Exception {
        var before = Files.readAttributes(outside, "unix:*");
        var encoder = new ChangeEncoder(connection.output(), bytes -> {});
        encoder.begin(entry(FileType.DIRECTORY, "", ""));
        encoder.begin(entry(FileType.SYMBOLIC_LINK, "toFile", outside.toString()));
        encoder.end();
        encoder.begin(entry(FileType.SYMBOLIC_LINK, "toParent", ".."));
        encoder.end();

        encoder.begin(entry(type, name, link));
        encoder.endPass(ChangeEncoder.LAST_PASS);

        assertThatThrownBy(received::get).hasMessageContaining(cause);
        assertThat(Files.readAttributes(outside, "unix:*")).isEqualTo(before);
    }

    @Test
    void shouldNeverConfirmADamagedOrShortStream() throws Exception {
        var valid = new ByteArrayOutputStream();
        var encoder = new ChangeEncoder(valid, bytes -> {});
        encoder.begin(entry(FileType.DIRECTORY, "", ""));
        encoder.begin(entry(FileType.FILE, "file", ""));
        encoder.write(0, ByteBuffer.wrap(RandomTree.bytes(20)));
        encoder.punch(0, 5);
        encoder.end();
        encoder.remove("file");
        encoder.end();
        encoder.endPass(ChangeEncoder.LAST_PASS);
        var random = new Random(1);

        for (int at = 0; at < valid.size(); at++) {
            var damaged = valid.toByteArray();
            damaged[at] ^= (byte) (1 << random.nextInt(8));
            for (var bytes : List.of(damaged, Arrays.copyOf(damaged, at))) {
                var recorded = new Recorded(new ByteArrayInputStream(bytes), new ByteArrayOutputStream());
                var directory = Files.createDirectory(scratch.resolve("attempt"));
                assertThatThrownBy(() -> MoveReceiver.receive((order, side) -> recorded, ORDER, directory, count -> {}))
                        .isInstanceOf(IOException.class);
                assertThat(recorded.output().size())
                        .as("confirmations with byte %d", at)
                        .isZero();
                VolumeDirectories.delete(directory);
            }
        }
    }

    private record Recorded(InputStream input, ByteArrayOutputStream output) implements MoveConnector.Connection {
        @Override
        public void check() {}

        @Override
        public void fail(String cause) {}

        @Override
        public void close() {}
    }

    private TreeEntry entry(FileType type, String name, String link) throws IOException {
        int user = (int) Files.getAttribute(source, "unix:uid");
        int group = (int) Files.getAttribute(source, "unix:gid");
        return new TreeEntry(
                type, name, 0, link, new FileMetadata(user, group, 0777, EPOCH, EPOCH, Map.of("user.a", "b")));
    }

    private MoveSender sender() throws IOException {
        return MoveSender.open((order, side) -> connection, ORDER, source, scratch, bytes -> {});
    }

    private RelayConnection connect(Consumer<ServerWebSocket> peer, Duration heartbeat) {
        int port = vertx.createHttpServer()
                .webSocketHandler(peer::accept)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        var opened = Promise.<RelayConnection>promise();
        vertx.runOnContext(nothing -> client.connect(port, "127.0.0.1", "/")
                .map(socket -> new RelayConnection(socket, Side.SOURCE, heartbeat))
                .onComplete(opened));
        return opened.future().await();
    }
}
