package io.moorage.plugin.mesh;

/** What the probes of one path to one peer have shown. */
final class PathHealth {
    /** The probes that are lost in a row before a path counts as broken. */
    static final int MISSES_MAX = 3;

    private boolean responded;
    private int misses;
    private int largeMisses;

    void record(boolean small, boolean large) {
        responded |= small || large;
        misses = small || large ? 0 : Math.min(MISSES_MAX, misses + 1);
        largeMisses = large ? 0 : Math.min(MISSES_MAX, largeMisses + (small ? 1 : 0));
    }

    boolean works() {
        return responded && !broken();
    }

    boolean broken() {
        return misses >= MISSES_MAX;
    }

    boolean losesLargePackets() {
        return largeMisses >= MISSES_MAX;
    }

    /** Returns whether the last probes of both sizes arrived. */
    boolean flawless() {
        return responded && misses == 0 && largeMisses == 0;
    }

    /** Returns whether the next probes may change the verdict. */
    boolean undecided() {
        return !flawless() && !broken() && (misses > 0 || !losesLargePackets());
    }
}
