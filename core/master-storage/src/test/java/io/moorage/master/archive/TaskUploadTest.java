package io.moorage.master.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.api.store.ObjectStore;
import io.moorage.endpoints.LogMarks;
import io.moorage.link.ToMaster;
import io.moorage.master.taskhistory.UploadState;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads a sandbox and reads it back. */
class TaskUploadTest {
    private static final int CHUNK_BYTES = 700;
    private static final String NOTICE = "\n[moorage: the rest of this log is not in the archive]\n";
    private static final String LONG_NAME = "dist/" + "größe".repeat(40);

    private final FakeStore store = new FakeStore();
    private final Map<String, byte[]> files = new HashMap<>(Map.of("stdout", bytes("out\n"), "stderr", bytes("")));
    private TaskRun run = run("shop", Optional.empty());
    private long trimmed;
    private int readsLeft = Integer.MAX_VALUE;

    static IntStream seeds() {
        return IntStream.range(0, 50);
    }

    @Test
    void shouldServeLogsAndEachOutputLikeASandbox() throws IOException {
        files.put(TaskFiles.ARCHIVE, tar());

        assertThat(upload().finish()).isEqualTo(UploadState.STORED);

        assertThat(List.of(read("stdout"), read("stderr"), read("dist/a.txt"), read("dist/same"), read(LONG_NAME)))
                .containsExactly("out\n", "", "a".repeat(2_000), "a".repeat(2_000), "long");
        assertThat(sandbox().list("").entries())
                .map(ToMaster.FileEntry::path)
                .containsExactly(TaskFiles.ARCHIVE, "dist", "stderr", "stdout");
        assertThat(sandbox().list("dist").entries())
                .map(ToMaster.FileEntry::path)
                .containsExactly("dist/a.txt", "dist/b\\c", LONG_NAME, "dist/link", "dist/same");
        assertThat(read("dist/link")).endsWith(": not a regular file.");
        assertThat(read("dist")).isEqualTo("Cannot read 'dist': is a directory.");
        assertThat(List.of(read("../escape"), read("other")))
                .allMatch(error -> error.contains("no such file in the archive"));
    }

    @Test
    void shouldReadATeamsTaskWhileAnotherTeamFillsTheQueue() throws IOException {
        // given a store that stalls
        upload().finish();
        var resumed = new CompletableFuture<Void>();
        var stalling = (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    resumed.join();
                    return method.invoke(store, arguments);
                });
        var vertx = Vertx.vertx();
        try (var reader = new ArchiveReader(vertx, stalling)) {
            var ofBig = IntStream.range(0, 300)
                    .mapToObj(i -> reader.list(run("big/" + i, Optional.empty()), ""))
                    .toList();

            // when
            var ofShop = reader.list(run, "").toCompletionStage();
            resumed.complete(null);

            // then
            assertThat(ofBig.getLast().failed()).isTrue();
            assertThat(ofShop.toCompletableFuture().join()).isPresent();
        } finally {
            vertx.close().await();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverServeAnInterruptedUploadAsWholeAndFinishItLater(int seed) throws IOException {
        var log = IntStream.range(0, 500).mapToObj(line -> line + "\n").collect(Collectors.joining());
        files.putAll(Map.of("stdout", bytes(log), "stderr", bytes(log), TaskFiles.ARCHIVE, tar()));
        if (seed % 2 == 0) {
            store.putsLeft = seed / 2 % 4;
        } else {
            readsLeft = seed / 2 % 18;
        }

        assertThatThrownBy(upload()::finish).isInstanceOf(IOException.class);
        assertThat(sandbox().isWhole()).isFalse();
        assertThat(read("stdout")).matches(text -> text.equals(log) || text.contains("incomplete"));
        assertThat(read("dist/a.txt")).matches(text -> text.equals("a".repeat(2_000)) || text.contains("incomplete"));

        store.putsLeft = Integer.MAX_VALUE;
        readsLeft = Integer.MAX_VALUE;
        assertThat(upload().finish()).isEqualTo(UploadState.STORED);
        assertThat(List.of(read("stdout"), read("stderr"), read(LONG_NAME))).containsExactly(log, log, "long");
    }

    @Test
    void shouldJoinRotatedPartsAndMarkWhatIsMissing() throws IOException {
        assertThat(upload().rotate("stdout")).isEqualTo(4);
        assertThat(read("stdout")).isEqualTo("out\n\n[moorage: the rest of this log is not in the archive]\n");

        files.put("stdout", bytes("out\nlost\nend\n"));
        trimmed = 9;
        upload().finish();

        assertThat(read("stdout")).isEqualTo("out\n<5 missing>end\n");
    }

    @Test
    void shouldReportADeletedSandboxAsLostUnlessItWasUploaded() throws IOException {
        var sandbox = Map.copyOf(files);
        files.clear();
        assertThat(upload().finish()).isEqualTo(UploadState.LOST);
        assertThat(store.objects).isEmpty();

        files.putAll(sandbox);
        upload().finish();
        files.clear();
        assertThat(upload().finish()).isEqualTo(UploadState.STORED);
    }

    @Test
    void shouldNotServeAnUnreadableLogAsEmpty() throws IOException {
        var upload = new TaskUpload(
                store,
                run,
                (path, offset, length) -> new ToMaster.FileContent(
                        0, 0, -1, Blob.EMPTY, path.equals("stdout") ? "a second hard link" : "No such file"));

        assertThat(upload.finish()).isEqualTo(UploadState.LOST);
        assertThat(read("stdout")).contains("incomplete");
        assertThat(read("stderr")).isEmpty();
    }

    @Test
    void shouldKeepOnlyTheEndOfASharedLog() throws IOException {
        run = run("shop", Optional.of("executor"));
        files.put("stdout", new byte[(int) TaskUpload.SHARED_LOG_BYTES_MAX + 10]);

        assertThat(upload().rotate("stdout")).isEqualTo(Long.MAX_VALUE);
        upload().finish();

        assertThat(StoredTask.list(store, run).parts("stdout"))
                .map(StoredTask.Part::offset)
                .containsExactly(10L);
    }

    @Test
    void shouldKeepTheSameIdApartInAnotherRole() throws IOException {
        upload().finish();
        assertThat(store.objects.keySet())
                .allMatch(key -> key.matches("tasks/2026-01-01/_._a_b-\\p{XDigit}{32}/std(out|err)\\.0{15}\\.end"));

        run = run("other", Optional.empty());
        assertThat(sandbox().isEmpty()).isTrue();
    }

    @Test
    void shouldOfferOnlyTheTarFileOfTooManyOutputs() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            for (int i = 0; i <= OutputIndex.ENTRIES_MAX; i++) {
                add(tar, new TarArchiveEntry("dist/" + i), "");
            }
        }
        files.put(TaskFiles.ARCHIVE, bytes.toByteArray());
        upload().finish();

        assertThat(sandbox().list("dist").error()).contains("too many files", TaskFiles.ARCHIVE);
        assertThat(sandbox().read(TaskFiles.ARCHIVE, 0, 0).size()).isEqualTo(bytes.size());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldArchiveTheLogsWhateverTheTarFileContains(int seed) throws IOException {
        var random = new Random(seed);
        var tar = tar();
        for (int i = 0; i < 30; i++) {
            tar[random.nextInt(tar.length)] = (byte) "07/ .x\0".charAt(random.nextInt(7));
        }
        files.put(TaskFiles.ARCHIVE, Arrays.copyOf(tar, tar.length - random.nextInt(tar.length) * (seed % 2)));

        assertThat(upload().finish()).isEqualTo(UploadState.STORED);
        assertThat(sandbox().list("").entries()).allMatch(entry -> !entry.path().matches("\\.{0,2}|.*/.*"));
        assertThat(read("stdout")).isEqualTo("out\n");
    }

    @Test
    void shouldKeepFewObjectsAndRewriteLittleOfALongRunningLog() throws IOException {
        var random = new Random(1);
        var log = new StringBuilder();
        for (int minute = 0; minute < 1_000; minute++) {
            log.append((minute + "\n").repeat(1 + random.nextInt(5)));
            checkpoint(log.toString());
            assertThat(store.objects).hasSizeLessThan(40);
        }

        assertThat(store.written).isLessThan(5L * log.length());
        assertThat(List.of(read("stdout"), read("stderr"))).containsExactly(log + NOTICE, "");
        assertThat(sandbox().read("stdout", log.length() + 100L, 10).error()).contains("not in the archive");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldStoreEachLineOnceThroughCheckpointsTrimsAndFailures(int seed) throws IOException {
        var random = new Random(seed);
        var log = new StringBuilder();
        for (int line = 0; line < 40; line++) {
            files.put("stdout", bytes(log.append(line).append('\n').toString()));
            store.putsLeft = random.nextInt(4);
            try {
                if (random.nextInt(4) == 0) {
                    trimmed = upload().rotate("stdout");
                } else {
                    upload().checkpoint();
                }
                assertThat(read("stdout")).isEqualTo(log + NOTICE);
            } catch (IOException e) {
                assertThat(e).hasMessage("full");
            }
        }

        store.putsLeft = Integer.MAX_VALUE;
        assertThat(upload().finish()).isEqualTo(UploadState.STORED);
        upload().checkpoint();

        assertThat(read("stdout")).isEqualTo(log.toString());
        assertThat(storedBytes()).isEqualTo(log.length());
    }

    @Test
    void shouldMergeNeitherAcrossAGapNorAwayFromAReader() throws IOException {
        checkpoint("a");
        trimmed = 2;
        for (int size = 1; size < 8; size++) {
            checkpoint("a-" + "b".repeat(size));
        }
        var reader = sandbox();

        checkpoint("a-bbbbbbbb");

        assertThat(StoredTask.list(store, run).parts("stdout")).hasSize(2);
        assertThat(read("stdout")).isEqualTo("a<1 missing>bbbbbbbb" + NOTICE);
        assertThat(reader.read("stdout", 3, 1).data().toBytes()).isEqualTo(bytes("b"));
    }

    @Test
    void shouldAppendWhatATaskWritesAfterItTruncatesItsLog() throws IOException {
        checkpoint("first\n");
        checkpoint("second, longer\n");
        checkpoint("second, longer\nthird\n");
        assertThat(sandbox().rotated("stdout", 0, 6).orElseThrow().data().toBytes())
                .isEqualTo(bytes("second"));

        files.put("stdout", bytes("error\n"));
        upload().finish();

        assertThat(read("stdout")).isEqualTo("first\nsecond, longer\nthird\nerror\n");
        assertThat(store.objects.keySet())
                .filteredOn(key -> key.contains("start"))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "one\n", "one\n\0\0\0\0"})
    void shouldKeepWhatAPowerFailureTookFromTheSandbox(String left) throws IOException {
        checkpoint("one\ntwo\n");

        files.put("stdout", bytes(left));
        upload().finish();

        assertThat(read("stdout")).isEqualTo("one\ntwo\n");
    }

    @Test
    void shouldStoreOnlyTheRecentLogTimesOfARunningTask() throws IOException {
        var line = "1767225600000 4 0\n";
        files.put(LogMarks.FILE, bytes("1 0 0\n" + line.repeat(TaskUpload.RECENT_TIMES_BYTES / line.length() + 1)));

        upload().checkpoint();
        assertThat(read(LogMarks.FILE)).startsWith(line);

        upload().finish();
        assertThat(read(LogMarks.FILE)).startsWith("1 0 0\n");
    }

    @Test
    void shouldKeepATimeForEveryLineOfALostMachine() throws IOException {
        var times = new StringBuilder("1000 0 0\n");
        for (long size = 1; size <= 2_000; size++) {
            times.append(new LogMarks.Mark(1_000 * (size + 1), size, 0, 1_000).line());
            if (size % 50 == 0) {
                files.put(LogMarks.FILE, bytes(times.toString()));
                upload().checkpoint();
            }
        }

        assertThat(read(LogMarks.FILE)).hasSizeLessThanOrEqualTo(TaskUpload.RECENT_TIMES_BYTES);
        var marks = LogMarks.parse(read(LogMarks.FILE));
        for (long size = 1; size <= 2_000; size++) {
            var time = marks.timeOf("stdout", size).orElseThrow();
            assertThat(Instant.ofEpochSecond(size + 1)).isBetween(time.at().minus(time.precision()), time.at());
        }
    }

    @Test
    void shouldMoveTheTimesOfATruncatedLog() throws IOException {
        checkpoint("first\n");
        files.put("stdout", bytes("new\n"));
        files.put(LogMarks.FILE, bytes("1 0 0\n+1\n2 6 0\n+1\n3 4 0\n"));
        upload().finish();

        var marks = LogMarks.parse(read(LogMarks.FILE));
        assertThat(marks.timeOf("stdout", 6)).isEmpty();
        assertThat(marks.timeOf("stdout", 10).orElseThrow().at()).isEqualTo(Instant.ofEpochMilli(3));
    }

    @Test
    void shouldDeleteTheOldCheckpointsOfASharedLog() throws IOException {
        run = run("shop", Optional.of("executor"));
        checkpoint("x");
        checkpoint("x".repeat((int) TaskUpload.SHARED_LOG_BYTES_MAX + 10));

        upload().finish();

        assertThat(storedBytes()).isEqualTo(TaskUpload.SHARED_LOG_BYTES_MAX);
    }

    private void checkpoint(String stdout) throws IOException {
        files.put("stdout", bytes(stdout));
        upload().checkpoint();
    }

    private long storedBytes() {
        return store.objects.values().stream()
                .mapToLong(object -> object.length)
                .sum();
    }

    private TaskUpload upload() {
        return new TaskUpload(store, run, (path, offset, length) -> {
            var file = files.get(path);
            var error = readsLeft-- <= 0
                    ? ToMaster.FileContent.BUSY
                    : files.isEmpty() ? ToMaster.FileContent.NO_SANDBOX : file == null ? "no such file" : "";
            if (!error.isEmpty()) {
                return new ToMaster.FileContent(0, offset, -1, Blob.EMPTY, error);
            }
            int from = (int) Math.min(file.length, Math.max(offset, path.equals("stdout") ? trimmed : 0));
            return new ToMaster.FileContent(
                    0,
                    from,
                    file.length,
                    Blob.of(Arrays.copyOfRange(
                            file,
                            from,
                            Math.min(
                                    file.length,
                                    from
                                            + Math.min(
                                                    length,
                                                    path.equals(LogMarks.FILE) ? LogMarks.BYTES_MAX : CHUNK_BYTES)))),
                    "");
        });
    }

    private ArchivedSandbox sandbox() throws IOException {
        return new ArchivedSandbox(store, run);
    }

    /** Returns the content, or the error. */
    private String read(String path) throws IOException {
        var sandbox = sandbox();
        var text = new StringBuilder();
        for (long offset = 0; ; ) {
            var part = sandbox.read(path, offset, 50);
            if (part.data().length() == 0) {
                return text + part.error();
            }
            text.append(part.offset() > offset ? "<%d missing>".formatted(part.offset() - offset) : "")
                    .append(new String(part.data().toBytes(), UTF_8));
            offset = part.offset() + part.data().length();
        }
    }

    private static byte[] tar() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes, "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            add(tar, new TarArchiveEntry("./dist/a.txt"), "a".repeat(2_000));
            add(tar, new TarArchiveEntry(LONG_NAME), "long");
            add(tar, new TarArchiveEntry("dist/b\\c"), "x");
            add(tar, new TarArchiveEntry("../escape"), "x");
            for (var link : Map.of("dist/same", TarConstants.LF_LINK, "dist/link", TarConstants.LF_SYMLINK)
                    .entrySet()) {
                var entry = new TarArchiveEntry(link.getKey(), link.getValue());
                entry.setLinkName("./dist/a.txt");
                add(tar, entry, "");
            }
        }
        return bytes.toByteArray();
    }

    private static void add(TarArchiveOutputStream tar, TarArchiveEntry entry, String content) throws IOException {
        entry.setSize(content.length());
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        tar.write(bytes(content));
        tar.closeArchiveEntry();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static TaskRun run(String role, Optional<String> executor) {
        var request = new HistoryApi.TaskRequest(
                Map.of(),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of("dist"),
                executor,
                Optional.empty(),
                Optional.empty());
        return new TaskRun(
                "..:a b",
                "f",
                new HistoryApi.TaskWorkload("batch", "job", Optional.empty()),
                role,
                "a",
                "host",
                request,
                Instant.parse("2026-01-01T00:00:00Z"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static final class FakeStore implements ObjectStore {
        private final Map<String, byte[]> objects = new HashMap<>();
        private long written;
        private int putsLeft = Integer.MAX_VALUE;

        @Override
        public String scheme() {
            return "memory";
        }

        @Override
        public void open(String location) {}

        @Override
        public void put(String key, InputStream content, long length) throws IOException {
            var bytes = content.readAllBytes();
            assertThat(bytes).hasSize((int) length);
            if (putsLeft-- <= 0) {
                throw new IOException("full");
            }
            written += length;
            objects.put(key, bytes);
        }

        @Override
        public byte[] read(String key, long offset, int length) {
            return Arrays.copyOfRange(
                    objects.get(key), (int) offset, (int) Math.min(objects.get(key).length, offset + length));
        }

        @Override
        public List<Entry> list(String directory) {
            return objects.keySet().stream()
                    .filter(key -> key.startsWith(directory + "/"))
                    .map(key -> new Entry(key, objects.get(key).length))
                    .toList();
        }

        @Override
        public void delete(String key) {
            objects.remove(key);
        }
    }
}
