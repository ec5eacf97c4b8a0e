package io.moorage.simulation;

import io.moorage.api.Role;
import io.moorage.engine.command.Command;
import io.moorage.engine.registry.PauseWatch;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A client that sets a role's weight to ever higher values through a standby, which pauses at random. When a write gets no
 * response, the client sends the next one to the leader. A write that waited through a pause must not undo that one.
 */
final class SimLateWrites {
    private static final Role REGISTER = new Role("register");
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final SimCluster cluster;
    private final SimWorld world;
    private final SimProcess standby;
    private final PauseWatch watch;
    private final Set<Double> unanswered = new HashSet<>();
    private boolean forwardsLate;
    private double written = 1;
    private double confirmed = 1;

    SimLateWrites(SimCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        standby = new SimProcess(world);
        watch = new PauseWatch(() -> world.lived().toNanos());
    }

    SimLateWrites seed(Bug bug) {
        forwardsLate |= bug == Bug.FORWARDS_LATE_WRITES;
        return this;
    }

    SimLateWrites start() {
        cluster.observe((epoch, turn) -> {
            var role = turn.after().decided().roles().get(REGISTER);
            if (role != null && role.weight() < confirmed) {
                throw world.broken("The late write of %s undid the confirmed %s.".formatted(role.weight(), confirmed));
            }
        });
        tick();
        pauseLater();
        writeLater();
        return this;
    }

    private void tick() {
        watch.tick();
        world.after(PauseWatch.TICK, () -> standby.run(this::tick));
    }

    private void pauseLater() {
        world.after(world.between(Duration.ofSeconds(1), Duration.ofSeconds(20)), () -> {
            world.reach("fault standby paused");
            standby.pause();
            world.after(world.skewed(Duration.ofMillis(100), Duration.ofSeconds(60)), () -> {
                standby.resume();
                pauseLater();
            });
        });
    }

    private void writeLater() {
        world.after(world.between(Duration.ofMillis(100), Duration.ofSeconds(3)), () -> {
            double value = ++written;
            unanswered.add(value);
            standby.post(() -> forward(value));
            world.after(PATIENCE, () -> {
                if (unanswered.remove(value)) {
                    send(++written);
                }
                writeLater();
            });
        });
    }

    private void forward(double value) {
        if (watch.justResumed() && !forwardsLate) {
            world.reach("late write rejected");
        } else {
            world.reach("write forwarded");
            send(value);
        }
    }

    private void send(double value) {
        cluster.master().operate(ticket -> new Command.SetWeights(ticket, Map.of(REGISTER, value)), () -> {
            unanswered.remove(value);
            confirmed = Math.max(confirmed, value);
        });
    }
}
