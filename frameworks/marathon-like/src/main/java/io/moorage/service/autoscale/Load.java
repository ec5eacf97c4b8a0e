package io.moorage.service.autoscale;

/**
 * The requests or connections of a service at one proxy or agent, or at all of them.
 *
 * @param peak the most that were running or waiting together since the previous report
 */
public record Load(int running, int waiting, int peak) {
    static final Load NONE = new Load(0, 0, 0);

    private static final int COUNT_MAX = 100_000_000;

    public Load {
        running = Math.clamp(running, 0, COUNT_MAX);
        waiting = Math.clamp(waiting, 0, COUNT_MAX);
        peak = Math.clamp(Math.max(peak, running + waiting), 0, COUNT_MAX);
    }

    int current() {
        return running + waiting;
    }

    Load plus(Load other) {
        return new Load(running + other.running, waiting + other.waiting, peak + other.peak);
    }
}
