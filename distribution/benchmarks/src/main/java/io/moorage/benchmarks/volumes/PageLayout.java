package io.moorage.benchmarks.volumes;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** The data of the benchmark's service. A page's content follows from its number and the round that wrote it. */
public record PageLayout(long pages, int randomPercent) {
    public static final int PAGE_BYTES = 8 << 10;

    /** Each round after the first rewrites every hundredth page. */
    static final int STRIDE = 100;

    /** Leaves room for a file system that keeps overwritten extents. */
    public long volumeMib() {
        return ((pages * PAGE_BYTES) >> 20) * 5 / 4 + 1024;
    }

    ByteBuffer fill(ByteBuffer buffer, long page, long round) {
        var random = new SplittableRandom(round * pages + page);
        int randomBytes = PAGE_BYTES * randomPercent / 100;
        buffer.clear().putLong(round);
        while (buffer.hasRemaining()) {
            // Zeros would become holes.
            buffer.putLong(buffer.position() < randomBytes ? random.nextLong() : -1);
        }
        return buffer.flip();
    }
}
