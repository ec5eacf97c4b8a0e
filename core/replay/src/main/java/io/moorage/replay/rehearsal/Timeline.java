package io.moorage.replay.rehearsal;

import io.moorage.replay.cluster.ReplayClock;
import io.moorage.replay.history.PastTask;

/** The time of a replay in the seconds of its history, and how many tasks wait in it. */
final class Timeline {
    /** When the agents and schedulers have registered. */
    static final double SETUP = -9;

    /** When the work that ran at the start is submitted, so that it runs before other work arrives. */
    static final double HEAD_START = -5;

    private static final long START_MILLIS = 10_000;

    private final ReplayClock clock;
    private int waiting;
    private double waited;
    private double countedUntil;
    private double lastLaunch;

    Timeline(ReplayClock clock) {
        this.clock = clock;
    }

    double now() {
        return seconds(clock.millis());
    }

    static double seconds(long millis) {
        return (millis - START_MILLIS) / 1000.0;
    }

    void at(double seconds, Runnable action) {
        clock.at(START_MILLIS + Math.round(seconds * 1000), action);
    }

    /** Returns when to submit a task. */
    static double arrival(PastTask task) {
        return task.start() == 0 && (task.launched().isPresent() || task.isService()) ? HEAD_START : task.submitted();
    }

    void addWaiting(int tasks) {
        waited = waited();
        countedUntil = Math.max(0, now());
        waiting += tasks;
        lastLaunch = tasks < 0 ? now() : lastLaunch;
    }

    int waiting() {
        return waiting;
    }

    /** Returns the seconds that all tasks have waited so far. */
    double waited() {
        return waited + waiting * Math.max(0, now() - countedUntil);
    }

    double lastLaunch() {
        return lastLaunch;
    }
}
