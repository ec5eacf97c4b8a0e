package io.moorage.master.usage.history;

import static io.moorage.master.usage.UsageFixture.MIDNIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.UsageFixture;
import io.moorage.master.usage.UsageSums;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every block holds one CPU, so that CPU-seconds equal the time counted. Times are seconds after midnight. */
class UsageStoreTest {
    private static final long DAY = 86_400;

    @TempDir
    private Path directory;

    private UsageStore store;

    @BeforeEach
    void open() throws IOException {
        store = new UsageStore(directory);
        store.open();
    }

    @Test
    void shouldKeepTotalsThroughEveryResolutionAndThenExpire() throws IOException {
        for (long start : List.of(0L, 10L, 70L, 4_000L, DAY)) {
            record(start, start + 10);
        }
        for (long now : List.of(DAY + 10, DAY + 100, DAY + 9_000, 3 * DAY, 399 * DAY)) {
            store.compact(millis(now));
            open();

            assertThat(counted(0, now, now)).isEqualTo(50);
            assertThat(counted(0, 3_700, now) + counted(3_700, now, now)).isEqualTo(50);
        }
        assertThat(store.blocks()).map(Block::resolution).containsExactly(Resolution.DAY, Resolution.DAY);

        store.compact(millis(402 * DAY));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldKeepRecentBlocksInMemoryUntilTheDiskWorksAgain() throws IOException {
        var obstacle = Files.createDirectory(directory.resolve("block.tmp"));
        var unwritten = new UnwrittenBlocks();
        var expired = new Block(Resolution.TEN_SECONDS, millis(0), millis(10), 10_000);
        var recent = new Block(Resolution.TEN_SECONDS, millis(3_600), millis(3_610), 10_000);
        unwritten.add(expired, new UsageSums());
        unwritten.add(recent, new UsageSums());

        assertThatThrownBy(() -> unwritten.writeTo(store, millis(3_610))).isInstanceOf(IOException.class);
        assertThat(unwritten.all()).containsOnlyKeys(recent);

        Files.delete(obstacle);
        unwritten.writeTo(store, millis(3_620));
        assertThat(store.blocks()).containsExactly(recent);
        assertThat(unwritten.all()).isEmpty();
    }

    @Test
    void shouldCountTimeOnceThatTwoLeadersRecorded() throws IOException {
        record(0, 10);
        record(7, 10);
        record(10, 13);
        record(15, 20);

        assertThat(counted(0, 20, 20)).isEqualTo(18);
        store.compact(millis(2 * DAY));
        assertThat(counted(0, DAY, 2 * DAY)).isEqualTo(18);
    }

    @Test
    void shouldSumAgainWhenABlockArrivesLate() throws IOException {
        record(0, 10);
        record(20, 30);
        store.compact(millis(700));

        record(10, 14);
        store.compact(millis(710));

        assertThat(counted(0, 710, 710)).isEqualTo(24);
        assertThat(store.blocks()).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void shouldRebuildADamagedSum(int offset) throws IOException {
        record(0, 10);
        store.compact(millis(100));
        var file = store.file(new Block(Resolution.MINUTE, millis(0), millis(10), 10_000));
        var bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);

        assertThat(counted(0, 100, 100)).isEqualTo(10);
        assertThat(file).doesNotExist();
        store.compact(millis(110));

        assertThat(file).exists();
        assertThat(counted(0, 110, 110)).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "block.tmp",
                "../10s-0-9-9.zip",
                "10s-0-9-10.zip",
                "10s-0-10001-5.zip",
                "7s-0-9-9.zip",
                "10s-00-9-9.zip"
            })
    void shouldIgnoreOtherFileNames(String name) {
        assertThat(Block.parse(name)).isEmpty();
    }

    private void record(long from, long to) throws IOException {
        var sums = new UsageSums();
        sums.add(
                UsageFixture.key("*", "job"),
                UsageFixture.usage(new Quantities(1, 0, 0, 0), (double) (to - from), Quantities.NONE, 0));
        store.write(new Block(Resolution.TEN_SECONDS, millis(from), millis(to), (to - from) * 1000), sums);
    }

    private double counted(long from, long to, long now) {
        return store
                .query(
                        millis(from),
                        millis(to),
                        millis(now),
                        Resolution.DAY,
                        blocks -> store.sum(blocks, BlockSection.SUMMARY::equals))
                .sums()
                .workloads()
                .values()
                .stream()
                .mapToDouble(usage -> usage.allocated().cpus())
                .sum();
    }

    private static long millis(long seconds) {
        return MIDNIGHT + seconds * 1000;
    }
}
