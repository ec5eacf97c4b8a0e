package io.moorage.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;

/** Runs the actions of one run of a master process: late while it is paused, and never after it was killed. */
final class SimProcess {
    private final SimWorld world;
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();
    private Instant lastArrival = Instant.MIN;
    private boolean alive = true;
    private boolean paused;

    SimProcess(SimWorld world) {
        this.world = world;
    }

    boolean alive() {
        return alive;
    }

    boolean running() {
        return alive && !paused;
    }

    void run(Runnable action) {
        if (running()) {
            action.run();
        } else if (alive) {
            deferred.add(action);
        }
    }

    /** The mailbox of the loop: each message is delayed, and none overtakes another. */
    void post(Runnable action) {
        var arrival = world.now().plus(world.skewed(Duration.ofNanos(10_000), Duration.ofMillis(1)));
        lastArrival = arrival.isBefore(lastArrival) ? lastArrival : arrival;
        world.at(lastArrival, () -> run(action));
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        while (running() && !deferred.isEmpty()) {
            deferred.remove().run();
        }
    }

    void kill() {
        alive = false;
        deferred.clear();
    }
}
