package io.moorage.workload;

import io.moorage.api.Stable;
import java.util.HexFormat;
import java.util.UUID;

/**
 * A deterministic random generator seeded with the 64 bits delivered with an event (SplitMix64, Steele et al. 2014).
 * Replaying the event produces the same values. Not suitable for secrets.
 */
@Stable
public final class Entropy {
    private long state;

    public Entropy(long seed) {
        state = seed;
    }

    public long next() {
        state += 0x9E3779B97F4A7C15L;
        long z = state;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /** Returns a value from 0 (inclusive) to {@code bound} (exclusive). The bound must be positive. */
    public long below(long bound) {
        return Math.floorMod(next(), bound);
    }

    /** Returns eight hexadecimal digits, for distinguishing IDs that share a name and a timestamp. */
    public String hex() {
        return HexFormat.of().toHexDigits((int) next());
    }

    /** Returns a well-formed version 4 UUID, so that clients that validate UUIDs accept it. */
    public String uuid() {
        long high = (next() & ~0xF000L) | 0x4000L;
        long low = (next() & 0x3FFFFFFFFFFFFFFFL) | 0x8000000000000000L;
        return new UUID(high, low).toString();
    }
}
