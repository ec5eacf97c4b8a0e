package io.moorage.endtoend;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** One kind of churn in {@link SoakTest}, with the promises that it checks. A new feature adds an implementation. */
interface SoakActivity {
    /** Creates the long-lived workloads, before the first fault. */
    void start() throws IOException;

    /** Makes one change or request. Runs repeatedly on the activity's own thread, also during faults. */
    void step();

    /** Returns the time between steps. */
    Duration pace();

    /** Runs after each fault is repaired, while steps continue. Waits for progress, and fails on a broken promise. */
    void verify(SoakFault.Damage damage) throws IOException;

    /** Runs once after the last fault, for a promise that takes too long to check after each. */
    default void verifyAtEnd(Set<SoakFault> injected) {}

    /** Returns the amount of work that was checked. */
    String summary();
}
