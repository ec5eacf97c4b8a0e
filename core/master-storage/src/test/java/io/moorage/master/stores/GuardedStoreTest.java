package io.moorage.master.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.store.ObjectStore;
import io.moorage.master.backup.FakeObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuardedStoreTest implements StoreRegistry {
    private final FakeObjectStore objects = new FakeObjectStore();
    private final StoreSite site = new StoreSite.Configured("memory://store", () -> objects);
    private Optional<StoreRecord> recorded = Optional.empty();
    private boolean leading = true;
    private boolean mustHaveContent;

    /** Each call stands for a master that has just started. */
    private GuardedStore start() {
        return new GuardedStore(
                () -> site,
                this,
                store -> mustHaveContent && store.list("volumes").isEmpty());
    }

    @Override
    public Optional<StoreRecord> read() {
        return recorded;
    }

    @Override
    public boolean leads() {
        return leading;
    }

    @Override
    public void write(String id, String directory) {
        recorded = Optional.of(new StoreRecord(id, "cluster", directory));
    }

    @Test
    void shouldRefuseEveryUseOfAnEmptiedStoreUntilItReturns() throws IOException {
        put(start(), "volumes/a");
        var unmounted = Map.copyOf(objects.objects);
        objects.objects.clear();

        assertRefused();
        assertThat(objects.objects).isEmpty();

        objects.objects.putAll(unmounted);
        assertThat(start().list("volumes")).hasSize(1);
    }

    @Test
    void shouldRefuseTheFormerStoreOnceAnotherIsAdopted() throws IOException {
        put(start(), "volumes/a");
        var former = Map.copyOf(objects.objects);
        objects.objects.clear();

        start().adopt();
        put(start(), "volumes/b");

        objects.objects.clear();
        objects.objects.putAll(former);
        assertRefused();
    }

    @Test
    void shouldRecordAStoreOfAnEarlierReleaseOnlyIfItHasItsContent() throws IOException {
        mustHaveContent = true;
        assertRefused();
        assertThat(recorded).isEmpty();

        objects.objects.put("volumes/a", new byte[1]);
        start().check();
        assertThat(recorded).isPresent();
    }

    @Test
    void shouldLetOnlyTheLeaderChooseAStore() {
        leading = false;

        assertThatThrownBy(() -> put(start(), "volumes/a")).hasMessageContaining("has not opened");
        assertThat(objects.objects).isEmpty();
    }

    @Test
    void shouldRepeatAWriteAfterATransientError() throws IOException {
        var store = start();
        store.check();
        var failed = new HashSet<String>();
        objects.afterPut = key -> {
            if (failed.add(key)) {
                throw new IOException("Slow down.");
            }
        };

        put(store, "volumes/a");

        assertThat(objects.objects.get("volumes/a")).containsExactly(7);
    }

    @ParameterizedTest
    @CsvSource({"No space left on device,full", "Disk quota exceeded,full", "Read-only file system,read-only"})
    void shouldNameALastingCauseWithoutTheLocationUntilItIsFixed(String reason, String word) throws IOException {
        var store = start();
        store.check();
        objects.beforePut = key -> {
            throw new FileSystemException("/secret/path", null, reason);
        };

        assertThatThrownBy(() -> put(store, "volumes/a"))
                .hasMessageContaining("store is " + word)
                .hasMessageNotContaining("secret");
        assertThatThrownBy(store::check).hasMessageContaining("store is " + word);

        objects.beforePut = key -> {};
        store.check();
    }

    private void assertRefused() {
        List<ThrowingCallable> uses = List.of(
                () -> put(start(), "volumes/c"),
                () -> start().read("volumes/c", 0, 1),
                () -> start().list("volumes"),
                () -> start().delete("volumes/a"),
                () -> start().check());
        uses.forEach(use -> assertThatThrownBy(use)
                .isInstanceOf(UnusableStoreException.class)
                .hasMessageContaining("unmounted")
                .hasMessageContaining("moor store accept"));
    }

    private static void put(ObjectStore store, String key) throws IOException {
        store.put(key, new ByteArrayInputStream(new byte[] {7}), 1);
    }
}
