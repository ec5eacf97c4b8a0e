package io.moorage.master.usage;

/** A sum of quantities that changes in steps, integrated over time in milliseconds. Changes allocate nothing. */
final class Integral {
    private double cpus;
    private double mem;
    private double disk;
    private double gpus;
    private int count;

    private double cpuSeconds;
    private double memSeconds;
    private double diskSeconds;
    private double gpuSeconds;
    private double countSeconds;
    private long updatedAt;

    /** The area under the sum, and under the number of its terms. */
    record Area(Quantities quantities, double seconds) {}

    /** Adds a term if the sign is 1, and removes it if the sign is -1. */
    void change(Quantities term, int sign, long now) {
        advance(now);
        count += sign;
        cpus = sum(cpus, sign * term.cpus());
        mem = sum(mem, sign * term.mem());
        disk = sum(disk, sign * term.disk());
        gpus = sum(gpus, sign * term.gpus());
    }

    /** Replaces the sum, for a level that has no terms. */
    void set(Quantities level, long now) {
        advance(now);
        cpus = level.cpus();
        mem = level.mem();
        disk = level.disk();
        gpus = level.gpus();
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Returns the area since the last call. */
    Area take(long now) {
        advance(now);
        var area = new Area(new Quantities(cpuSeconds, memSeconds, diskSeconds, gpuSeconds), countSeconds);
        cpuSeconds = 0;
        memSeconds = 0;
        diskSeconds = 0;
        gpuSeconds = 0;
        countSeconds = 0;
        return area;
    }

    private void advance(long now) {
        double seconds = (now - updatedAt) / 1000.0;
        cpuSeconds += cpus * seconds;
        memSeconds += mem * seconds;
        diskSeconds += disk * seconds;
        gpuSeconds += gpus * seconds;
        countSeconds += count * seconds;
        updatedAt = now;
    }

    /** Adds in whole millionths, so that removing a term leaves no rounding error behind. */
    private static double sum(double level, double change) {
        return Math.max(0, Math.rint(level * 1e6) + Math.rint(change * 1e6)) / 1e6;
    }
}
