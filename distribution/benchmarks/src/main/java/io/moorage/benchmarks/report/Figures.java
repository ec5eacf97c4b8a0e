package io.moorage.benchmarks.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Measured durations of one kind. */
public final class Figures {
    private final List<Double> millis = new ArrayList<>();

    public void add(long nanos) {
        millis.add(nanos / 1e6);
    }

    public void addAll(Figures others) {
        millis.addAll(others.millis);
    }

    public int count() {
        return millis.size();
    }

    /** The smallest value that this share of all is not above (nearest rank); 0 if there are none. */
    public double quantile(double share) {
        if (millis.isEmpty()) {
            return 0;
        }
        var sorted = new ArrayList<>(millis);
        Collections.sort(sorted);
        int rank = (int) Math.ceil(share * sorted.size());
        return sorted.get(Math.max(0, rank - 1));
    }
}
