package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache's sharing, eviction and failures, with sources that the test controls. */
class FetchCacheTest {
    private final List<String> downloads = new CopyOnWriteArrayList<>();
    private final CountDownLatch gate = new CountDownLatch(1);
    private final CountDownLatch cancelled = new CountDownLatch(1);

    @TempDir
    private Path directory;

    private FetchCache cache;

    @BeforeEach
    void create() {
        cache = new FetchCache(directory.resolve("cache"), 10, 3);
    }

    /** Sends its name. With a name in upper case, it then waits for the gate. */
    private final class Source implements FetchSource {
        private final String name;
        private final long announced;

        Source(String name, long announced) {
            this.name = name;
            this.announced = announced;
        }

        @Override
        public void fetchTo(SandboxWriter writer, Path target) {
            throw new AssertionError("The cache never fetches directly.");
        }

        @Override
        public void fill(Slot slot) throws IOException, InterruptedException {
            try (var out = slot.open(announced, Map.of())) {
                out.write(name.getBytes(StandardCharsets.UTF_8));
                downloads.add(name);
                if (Character.isUpperCase(name.charAt(0))) {
                    gate.await();
                }
            } catch (InterruptedException e) {
                cancelled.countDown();
                throw e;
            }
        }
    }

    private String fetch(String name, long announced, FetchCache.Delivery delivery)
            throws IOException, InterruptedException {
        var key = new CacheScope("role", List.of()).nameOf(name);
        return cache.fetch(key, new Source(name, announced), delivery).note();
    }

    private String fetch(String name, long announced) throws IOException, InterruptedException {
        return fetch(name, announced, file -> assertThat(file).hasContent(name));
    }

    private void fetchAll(String... names) throws Exception {
        for (var name : names) {
            assertThat(fetch(name, name.length())).doesNotContain("without");
        }
    }

    private FutureTask<String> waiting(String name, long announced) {
        var task = new FutureTask<>(() -> fetch(name, announced));
        var thread = Thread.startVirtualThread(task);
        Await.until("a waiting task", () -> thread.getState() == Thread.State.WAITING && downloads.contains(name));
        return task;
    }

    private double metric(String name) {
        return cache.metrics().get("containerizer/fetcher/cache_" + name);
    }

    private void awaitEmpty() {
        Await.until("free space", () -> metric("size_used_bytes") == 0);
        assertThat(directory.resolve("cache")).isEmptyDirectory();
    }

    @Test
    void shouldDownloadInTheNextTaskIfTheFirstIsKilled() throws Exception {
        var first = waiting("SLOW", 4);
        var second = waiting("SLOW", 4);

        first.cancel(true);
        Await.until("the second download", () -> downloads.size() == 2);
        var third = waiting("SLOW", 4);
        gate.countDown();

        assertThat(second.get()).isEqualTo("downloaded into the cache");
        assertThat(third.get()).isEqualTo("copied from the cache");
        assertThat(downloads).containsExactly("SLOW", "SLOW");
        assertThat(metric("size_used_bytes")).isEqualTo(4);
    }

    @Test
    void shouldCancelADownloadThatNobodyWaitsFor() throws Exception {
        waiting("SLOW", 4).cancel(true);

        assertThat(cancelled.await(30, TimeUnit.SECONDS)).isTrue();
        awaitEmpty();
        gate.countDown();
        assertThat(fetch("SLOW", 4)).isEqualTo("downloaded into the cache");
    }

    @Test
    void shouldReleaseTheWaitersOfATruncatedDownloadAndKeepNothing() throws Exception {
        var tasks = List.of(waiting("CUT", 5), waiting("CUT", 5));

        gate.countDown();

        for (var task : tasks) {
            assertThat(task.get()).contains("without the cache", "shorter than the announced 5 bytes");
        }
        awaitEmpty();
        assertThat(fetch("CUT", 3)).isEqualTo("downloaded into the cache");
    }

    @Test
    void shouldBypassFilesOfWrongUnknownOrExcessiveSize() throws Exception {
        assertThat(fetch("long", 3)).contains("more than the expected 3 bytes");
        awaitEmpty();
        fetchAll("kept");

        assertThat(fetch("a", -1)).contains("size is unknown");
        assertThat(fetch("elevenbytes", 11)).contains("exceed the cache's size of 10");
        assertThat(fetch("kept", 4)).isEqualTo("copied from the cache");
        assertThat(metric("bypasses")).isEqualTo(3);
    }

    @Test
    void shouldEvictTheLeastRecentlyUsedBySizeAndByCount() throws Exception {
        fetchAll("aaaa", "bbbb", "aaaa", "cccc", "aaaa", "bbbb");
        assertThat(downloads).containsExactly("aaaa", "bbbb", "cccc", "bbbb");

        downloads.clear();
        fetchAll("x", "y", "z", "x", "w", "x", "y");
        assertThat(downloads).containsExactly("x", "y", "z", "w", "y");
        assertThat(metric("size_used_bytes")).isEqualTo(3);
        assertThat(directory.resolve("cache").toFile().list()).hasSize(3);
    }

    @Test
    void shouldSpareFilesInUseAndEvictNothingInVain() throws Exception {
        var slow = waiting("SLOW", 4);
        fetchAll("i");

        fetch("used", 4, file -> {
            assertThat(fetch("new", 3)).contains("full of files in use");
            assertThat(fetch("i", 1)).isEqualTo("copied from the cache");
            assertThat(cache.removeOne(Path.of("/proc"))).as("another disk").isFalse();
            assertThat(cache.removeOne(directory)).isTrue();
            assertThat(cache.removeOne(directory)).isFalse();
            assertThat(file).hasContent("used");
        });

        assertThat(metric("size_used_bytes")).isEqualTo(8);
        gate.countDown();
        assertThat(slow.get()).isEqualTo("downloaded into the cache");
    }

    @Test
    void shouldDownloadAgainIfTheFileWasChangedOrDeleted() throws Exception {
        fetch("abc", 3, file -> {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            Files.writeString(file, "changed");
        });
        fetch("abc", 3, Files::delete);
        fetchAll("abc", "abc");

        assertThat(downloads).hasSize(3);
        assertThat(metric("size_used_bytes")).isEqualTo(3);
    }

    @Test
    void shouldBypassAFileThatAnotherTaskReplacesBeforeItIsOpened() throws Exception {
        var note = fetch("abc", 3, file -> {
            Files.delete(file);
            assertThat(fetch("abc", -1)).contains("size is unknown");
            Files.readString(file);
        });

        assertThat(note).contains("without the cache", "newer version");
        awaitEmpty();
    }

    @Test
    void shouldClearAnEarlierRunButNeverUseAnOpenDirectory() throws Exception {
        fetchAll("abc");
        create();
        cache.clear();
        awaitEmpty();

        var foreign = Files.createFile(directory.resolve("cache/foreign"));
        Files.setPosixFilePermissions(foreign.getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
        cache.clear();

        assertThat(fetch("abc", 3)).contains("without the cache", "mode 0700");
        assertThat(foreign).exists();
    }
}
