package io.moorage.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Stable;
import io.moorage.api.store.ObjectStore;
import io.moorage.api.store.ObjectStore.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract tests that every object store must pass. Each test uses a new directory, and leaves its objects there. */
@Stable
public abstract class ObjectStoreContract {
    private static final int LARGE_BYTES = 1_000_003;

    private final String directory = UUID.randomUUID().toString();
    private final String key = directory + "/log";

    /** Creates the contract. */
    protected ObjectStoreContract() {}

    /** Returns a new, configured and opened store. All stores of a test must have the same location, like those of masters. */
    protected abstract ObjectStore open();

    @Test
    void shouldReplaceAnObjectAndReadItsParts() throws IOException {
        var store = open();
        var large = bytes(LARGE_BYTES);
        put(store, key, large);
        assertThat(open().read(key, 0, LARGE_BYTES)).isEqualTo(large);

        put(store, key, new byte[] {0, 1, 2, 3});

        assertThat(store.read(key, 1, 2)).containsExactly(1, 2);
        assertThat(store.read(key, 2, 100)).containsExactly(2, 3);
        assertThat(store.read(key, 1, 0)).isEmpty();
        assertThat(store.read(key, 4, 1)).as("a read at the end").isEmpty();
        assertThat(store.read(key, 1L << 32, 1)).as("a read past the end").isEmpty();
    }

    @Test
    void shouldStoreAndDeleteAnEmptyObject() throws IOException {
        var store = open();
        put(store, key, bytes(0));
        assertThat(store.read(key, 0, 10)).isEmpty();
        assertThat(store.list(directory)).containsExactly(new Entry(key, 0));

        store.delete(key);
        store.delete(key);

        assertThat(store.list(directory)).isEmpty();
        assertThatThrownBy(() -> store.read(key, 0, 1)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> store.read(key, 0, 0)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void shouldChangeNothingIfTheContentFailsOrEndsEarly() throws IOException {
        var store = open();
        put(store, key, bytes(3));
        var failing = InputStream.nullInputStream();
        failing.close();

        for (var target : List.of(key, directory + "/new")) {
            for (int sent : List.of(0, LARGE_BYTES - 1)) {
                var early = new ByteArrayInputStream(bytes(sent));
                var broken = new SequenceInputStream(new ByteArrayInputStream(bytes(sent)), failing);
                assertThatIOException().isThrownBy(() -> store.put(target, early, LARGE_BYTES));
                assertThatIOException().isThrownBy(() -> store.put(target, broken, LARGE_BYTES));
            }
        }

        assertThat(store.list(directory)).containsExactly(new Entry(key, 3));
        assertThat(store.read(key, 0, 10)).isEqualTo(bytes(3));
    }

    @Test
    void shouldListAllObjectsDirectlyInADirectory() throws Exception {
        var store = open();
        put(store, directory + "/nested/log", bytes(1));
        put(store, directory + "-sibling/log", bytes(1));
        var entries = IntStream.range(0, 1005)
                .mapToObj(i -> new Entry(key + i, i % 3))
                .toList();

        concurrently(entries.size(), i -> put(store, key + i, bytes(i % 3)));

        assertThat(store.list(directory)).containsExactlyInAnyOrderElementsOf(entries);
    }

    @Test
    void shouldPutWhileOtherObjectsOfTheDirectoryAreDeleted() throws Exception {
        var store = open();

        concurrently(100, i -> {
            put(store, key + i, bytes(1));
            assertThat(store.read(key + i, 0, 1)).isEqualTo(bytes(1));
            store.delete(key + i);
        });

        assertThat(store.list(directory)).isEmpty();
    }

    @Test
    void shouldRejectInvalidKeys() {
        var store = open();
        for (var invalid : List.of("", "a/../b", "a//b", "a/", ".a", "a b", "a".repeat(201), "a/".repeat(8) + "a")) {
            assertThatIllegalArgumentException().isThrownBy(() -> put(store, invalid, bytes(1)));
            assertThatIllegalArgumentException().isThrownBy(() -> store.read(invalid, 0, 1));
            assertThatIllegalArgumentException().isThrownBy(() -> store.list(invalid));
            assertThatIllegalArgumentException().isThrownBy(() -> store.delete(invalid));
        }
    }

    private interface Step {
        void run(int index) throws IOException;
    }

    private static void concurrently(int count, Step step) throws Exception {
        var calls = IntStream.range(0, count).<Callable<Integer>>mapToObj(index -> () -> {
            step.run(index);
            return index;
        });
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (var result : threads.invokeAll(calls.toList())) {
                result.get();
            }
        }
    }

    private static void put(ObjectStore store, String key, byte[] content) throws IOException {
        store.put(key, new ByteArrayInputStream(content), content.length);
    }

    private static byte[] bytes(int count) {
        var bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }
}
