package io.moorage.master.server;

/** A part of the master that serves HTTP operations. */
public interface Feature {
    /** Adds a handler for each of its operations. Called once, before the server listens. */
    void mount(Routes routes);

    /** Returns whether it receives so many requests that its paths should be tried first. */
    default boolean isBusy() {
        return false;
    }
}
