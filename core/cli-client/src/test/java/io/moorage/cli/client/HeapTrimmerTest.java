package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private static final long MIB = 1 << 20;

    private long live = 50 * MIB;
    private long heap = live;
    private int collections;
    private final HeapTrimmer trimmer = new HeapTrimmer(() -> heap, () -> {
        heap = live;
        collections++;
    });

    @Test
    void shouldBoundAHeapThatGrowsByGarbage() {
        for (int i = 0; i < 1_000; i++) {
            heap += MIB;
            trimmer.check();
            assertThat(heap).isLessThan(100 * MIB);
        }
    }

    @Test
    void shouldRarelyCollectAHeapThatGrowsByLiveObjects() {
        while (live < 4_000 * MIB) {
            live += MIB;
            heap = live;
            trimmer.check();
        }
        assertThat(collections).isBetween(1, 12);
    }
}
