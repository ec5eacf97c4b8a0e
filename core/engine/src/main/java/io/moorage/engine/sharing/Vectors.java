package io.moorage.engine.sharing;

/** Arithmetic on the vectors of {@link Axes}. No method changes its arguments. */
final class Vectors {
    /** Far above any cluster, and low enough that sums do not overflow. */
    private static final long AMOUNT_MAX = Long.MAX_VALUE >> 8;

    private Vectors() {}

    static long[] plus(long[] one, long[] other) {
        var sum = one.clone();
        for (int i = 0; i < sum.length; i++) {
            sum[i] += other[i];
        }
        return sum;
    }

    /** Subtracts, stopping at zero. */
    static long[] minus(long[] one, long[] other) {
        var rest = one.clone();
        for (int i = 0; i < rest.length; i++) {
            rest[i] = Math.max(0, rest[i] - other[i]);
        }
        return rest;
    }

    static long[] min(long[] one, long[] other) {
        return minus(one, minus(one, other));
    }

    static long[] times(long[] one, long count) {
        var product = one.clone();
        for (int i = 0; i < product.length; i++) {
            product[i] = count > 0 && product[i] > AMOUNT_MAX / count ? AMOUNT_MAX : product[i] * count;
        }
        return product;
    }

    static boolean covers(long[] room, long[] need) {
        return howMany(room, need) > 0;
    }

    /** Returns how many times the size fits. */
    static long howMany(long[] room, long[] size) {
        long count = Integer.MAX_VALUE;
        for (int i = 0; i < size.length && count > 0; i++) {
            count = size[i] == 0 ? count : Math.min(count, room[i] / size[i]);
        }
        return count;
    }

    /** Returns whether both have some of the same resource. */
    static boolean overlap(long[] one, long[] other) {
        for (int i = 0; i < one.length; i++) {
            if (one[i] > 0 && other[i] > 0) {
                return true;
            }
        }
        return false;
    }
}
