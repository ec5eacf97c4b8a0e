package io.moorage.simulation;

/** A group of workloads in a {@link MixedWorld}. Its constructor adds plugins and checks to the cluster before that boots. */
interface MixedPart {
    /** Submits the workloads, before any fault. */
    void start();

    /** Changes the workloads during faults, without relying on a response. */
    default void change() {}

    /** Called when the faults end. Frees the resources that the other parts need to finish. */
    default void calm() {}

    /** Waits until the workloads are in the state that was requested, and checks their results. */
    default void verify() {}

    /** Removes the workloads, once all parts are verified, and checks that nothing of them is left. */
    default void remove() {}
}
