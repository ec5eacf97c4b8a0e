package io.moorage.master.stores;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.store.ObjectStore;
import io.moorage.api.store.ObjectStore.Entry;
import io.moorage.master.backup.FakeObjectStore;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedStoreTest {
    private static final int BLOCK = ObjectCipher.CONTENT_BYTES;
    private static final int SEGMENT = ObjectCipher.SEGMENT_BYTES;

    private final FakeObjectStore raw = new FakeObjectStore();

    @TempDir
    private Path home;

    private Keyring keys;
    private EncryptedStore store;

    @BeforeEach
    void open() throws IOException {
        store = withNewSecret("keys");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK, 3 * BLOCK + 7})
    void shouldReadEveryRangeAndListTheSizeOfTheContent(int size) throws IOException {
        var content = random(size);

        put(store, "a/b", content);

        assertThat(store.list("a")).containsExactly(new Entry("a/b", size));
        var bounds = List.of(0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 2 * BLOCK, size, size + 1, 9 * BLOCK);
        for (int offset : bounds) {
            for (int length : bounds) {
                assertThat(store.read("a/b", offset, length))
                        .isEqualTo(
                                Arrays.copyOfRange(content, Math.min(size, offset), Math.min(size, offset + length)));
            }
        }
        assertThat(store.read("a/b", 0, Integer.MAX_VALUE)).isEqualTo(content);
    }

    @Test
    void shouldStoreNoContentAndUseANewKeyEachTime() throws IOException {
        put(store, "a/b", "hunter2".getBytes(ISO_8859_1));
        var first = raw.objects.get(storedKey());
        put(store, "a/b", "hunter2".getBytes(ISO_8859_1));

        assertThat(new String(first, ISO_8859_1)).doesNotContain("hunter2");
        assertThat(raw.objects.get(storedKey())).isNotEqualTo(first);
    }

    @Test
    void shouldRejectChangedTruncatedReorderedAndRenamedObjects() throws IOException {
        put(store, "a/b", random(4 * BLOCK + 9));
        var key = storedKey();
        var whole = raw.objects.get(key);
        var changed = whole.clone();
        changed[SEGMENT + 99] ^= 1;
        var reordered = whole.clone();
        System.arraycopy(whole, 0, reordered, SEGMENT, SEGMENT);

        for (var damaged : List.of(
                changed,
                reordered,
                new byte[0],
                Arrays.copyOf(whole, SEGMENT),
                Arrays.copyOf(whole, 2 * SEGMENT),
                Arrays.copyOf(whole, 4 * SEGMENT + 5),
                Arrays.copyOf(whole, whole.length - 1))) {
            raw.objects.put(key, damaged);
            assertThatThrownBy(() -> {
                        for (int block = 0; block <= 4; block++) {
                            store.read("a/b", (long) block * BLOCK, BLOCK);
                        }
                    })
                    .hasMessageContaining("damaged");
        }
        raw.objects.put(key.replace("a/b", "a/c"), whole);
        assertThatThrownBy(() -> store.read("a/c", 0, 1)).hasMessageContaining("damaged");
    }

    @Test
    void shouldReadReplaceAndDeleteUnencryptedObjects() throws IOException {
        var longest = "a/" + "n".repeat(200);
        put(raw, "a/b", random(5));
        put(raw, longest, random(6));

        assertThat(store.list("a")).containsExactlyInAnyOrder(new Entry("a/b", 5), new Entry(longest, 6));
        assertThat(store.read(longest, 0, 9)).isEqualTo(random(6));

        store.delete(longest);
        put(store, "a/b", random(7));

        assertThat(storedKey()).endsWith(".enc");
        assertThat(store.read("a/b", 0, 9)).isEqualTo(random(7));
    }

    @Test
    void shouldWriteWhatThePreviousReleaseReadsWhileItCanLead() throws IOException {
        put(store, "a/b", random(5));

        put(new EncryptedStore(raw, keys, () -> false, () -> {}), "a/b", random(6));

        assertThat(raw.read("a/b", 0, 9)).isEqualTo(random(6));
        assertThat(store.read("a/b", 0, 9)).isEqualTo(random(6));
    }

    @Test
    void shouldKeepObjectsReadableUnderAnotherClusterSecret() throws IOException {
        put(store, "a/b", random(5));

        var later = withNewSecret("keys");

        assertThat(later.read("a/b", 0, 9)).isEqualTo(random(5));
        later.delete("a/b");
        assertThat(raw.objects).isEmpty();
    }

    @Test
    void shouldNeitherListNorTouchTheObjectsOfAnotherCluster() throws IOException {
        put(store, "a/b", random(5));
        var other = withNewSecret("other");

        assertThat(other.list("a")).isEmpty();
        assertThatThrownBy(() -> other.read("a/b", 0, 9)).isInstanceOf(NoSuchFileException.class);
        put(other, "a/b", random(6));
        other.delete("a/b");
        other.delete(storedKey());

        assertThat(store.read("a/b", 0, 9)).isEqualTo(random(5));
    }

    @Test
    void shouldStoreNothingOfAShortContentOrUnderAnAmbiguousName() {
        assertThatThrownBy(() -> store.put("a/b", new ByteArrayInputStream(random(5)), 6))
                .isInstanceOf(EOFException.class);
        for (var key : List.of("a/b.0123abcd.enc", "a/" + "n".repeat(201))) {
            assertThatThrownBy(() -> put(store, key, random(1))).hasMessageContaining("200 characters");
        }
        assertThat(raw.objects).isEmpty();
    }

    @Test
    void shouldConvertOlderObjectsAndLoseNoneToAnInterruption() throws Exception {
        var longest = "a/" + "x".repeat(200);
        put(raw, "a/big", random(3 * BLOCK + 7));
        put(raw, "a/empty", random(0));
        put(raw, longest, random(1));
        raw.afterPut = key -> {
            throw new IOException("The master has crashed.");
        };

        assertThatThrownBy(() -> store.convert("a", () -> true)).hasMessageContaining("crashed");
        raw.afterPut = key -> {};
        assertThat(store.list("a")).hasSize(3);
        assertThat(store.convert("a", () -> false)).isFalse();
        assertThat(store.convert("a", () -> true)).isTrue();

        assertThat(raw.objects.keySet()).hasSize(3).allMatch(key -> key.endsWith(".enc"));
        assertThat(store.read("a/big", 0, 4 * BLOCK)).isEqualTo(random(3 * BLOCK + 7));
        assertThat(store.read("a/empty", 0, 1)).isEmpty();
        assertThat(store.read(longest, 0, 9)).isEqualTo(random(1));
    }

    @Test
    void shouldNotConvertAnObjectThatIsBeingReplaced() throws IOException {
        put(raw, "a/b", random(5));
        raw.afterPut = key -> assertThatCode(
                        () -> assertThat(store.convert("a", () -> true)).isFalse())
                .doesNotThrowAnyException();

        put(store, "a/b", random(6));

        assertThat(store.read("a/b", 0, 9)).isEqualTo(random(6));
        assertThat(storedKey()).endsWith(".enc");
    }

    private EncryptedStore withNewSecret(String directory) throws IOException {
        keys = Keyring.ofStore(RecoveryKey.of(ClusterSecret.random()), home.resolve(directory));
        return new EncryptedStore(raw, keys);
    }

    private String storedKey() {
        assertThat(raw.objects).hasSize(1);
        return raw.objects.keySet().iterator().next();
    }

    private static void put(ObjectStore target, String key, byte[] content) throws IOException {
        target.put(key, new ByteArrayInputStream(content), content.length);
    }

    private static byte[] random(int size) {
        var content = new byte[size];
        new Random(size).nextBytes(content);
        return content;
    }
}
