package io.moorage.simulation;

import io.moorage.api.PluginId;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.util.Optional;

/** Faults at random times: what can happen to a cluster, in the proportions of a bad day. */
public final class Weather {
    private final SimCluster cluster;
    private final SimWorld world;
    private boolean blowing;

    public Weather(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        cluster.observe((epoch, turn) -> drainDuringPreemption(turn));
    }

    /** Blows from now on, one fault every few seconds, until {@link #calm}. */
    public void blow(Duration least, Duration most) {
        blowing = true;
        if (world.chance(0.5)) {
            cluster.network().faults(new SimLink.Faults(0.002, 0.01, 0.002));
        }
        next(least, most);
        cluster.grid().ifPresent(grid -> nextOfGrid(grid, cluster.follower().orElseThrow()));
        if (cluster.masters().all().size() > 1) {
            nextOfMasters();
        }
        cluster.operator().ifPresent(this::nextOfOperator);
        cluster.agentOperator().ifPresent(this::nextOfAgentOperator);
        cluster.http().ifPresent(this::nextOfStream);
    }

    public void calm() {
        blowing = false;
        cluster.heal();
        cluster.agentOperator().ifPresent(AgentOperator::calm);
    }

    private void next(Duration least, Duration most) {
        world.after(world.between(least, most), () -> {
            if (blowing) {
                strike();
                next(least, most);
            }
        });
    }

    private void strike() {
        var master = cluster.master();
        var agent = cluster.agents().get(world.below(cluster.agents().size()));
        switch (world.below(15)) {
            case 0 -> restart(master);
            case 1 -> {
                master.losePower();
                later(master::boot, Duration.ofSeconds(20));
            }
            case 2 -> master.depose();
            case 3, 4 -> {
                agent.kill();
                later(agent::boot, Duration.ofSeconds(20));
            }
            case 5 -> {
                agent.losePower();
                later(agent::boot, Duration.ofSeconds(150));
            }
            case 6 -> agent.host().killKeeper();
            case 7 -> cluster.network().partition(agent.name(), away());
            case 8 -> {
                if (world.chance(0.5)) {
                    master.stallSync(Duration.ofSeconds(30));
                } else {
                    master.lapseLease(world.skewed(Duration.ofMillis(10), Duration.ofSeconds(10)));
                }
            }
            case 9, 10 -> agent.host().killSomeTask();
            case 11 -> somePlugin().ifPresent(id -> master.restartPlugin(id, pause()));
            case 12 -> somePlugin().ifPresent(id -> master.loseHost(id, pause()));
            case 13 -> somePlugin().ifPresent(master::tearDown);
            default -> {
                master.losePower();
                agent.losePower();
                later(master::boot, Duration.ofSeconds(5));
                later(agent::boot, Duration.ofSeconds(5));
            }
        }
    }

    private void nextOfMasters() {
        world.after(world.between(Duration.ofSeconds(1), Duration.ofSeconds(60)), () -> {
            if (blowing) {
                switch (world.below(4)) {
                    case 0 -> cluster.master().pause(world.skewed(Duration.ofSeconds(1), Duration.ofSeconds(120)));
                    case 1 -> cluster.grid().ifPresent(SimGrid::loseEverything);
                    case 2 -> cluster.masters().all().forEach(this::restart);
                    default -> {
                        var standbys = cluster.masters().standbys();
                        restart(standbys.get(world.below(standbys.size())));
                    }
                }
                nextOfMasters();
            }
        });
    }

    private void restart(SimMaster master) {
        master.kill();
        later(master::boot, Duration.ofSeconds(20));
    }

    private void nextOfGrid(SimGrid grid, SimFollower follower) {
        world.after(world.between(Duration.ofMillis(100), Duration.ofSeconds(40)), () -> {
            if (blowing) {
                switch (world.below(4)) {
                    case 0 -> grid.loseMember();
                    case 1 -> grid.losesAnswers(world.below(60));
                    case 2 -> follower.stall(world.between(Duration.ofSeconds(1), Duration.ofSeconds(60)));
                    default -> {
                        follower.kill();
                        later(follower::boot, Duration.ofSeconds(20));
                    }
                }
                nextOfGrid(grid, follower);
            }
        });
    }

    /** Not a fault, but what faults are to meet. */
    private void nextOfOperator(SimOperator operator) {
        world.after(world.between(Duration.ofSeconds(5), Duration.ofSeconds(40)), () -> {
            if (blowing) {
                switch (world.below(5)) {
                    case 0, 1 -> operator.install();
                    case 2 -> operator.restart();
                    default -> operator.remove();
                }
                world.after(
                        Duration.ofSeconds(2), () -> cluster.want(operator.id().value(), world.below(3)));
                nextOfOperator(operator);
            }
        });
    }

    private void nextOfAgentOperator(AgentOperator operator) {
        world.after(world.between(Duration.ofSeconds(1), Duration.ofSeconds(30)), () -> {
            if (blowing) {
                operator.decide();
                nextOfAgentOperator(operator);
            }
        });
    }

    /** A preemption takes seconds, so a drain at a random time would almost never hit the same agent. */
    private void drainDuringPreemption(Turn turn) {
        var operator = cluster.agentOperator();
        for (var change : turn.changes()) {
            if (blowing && operator.isPresent() && change instanceof AgentNominated nominated && world.chance(0.4)) {
                world.after(
                        world.skewed(Duration.ZERO, Duration.ofSeconds(1)),
                        () -> operator.get().drain(nominated.agentId()));
            }
        }
    }

    private void nextOfStream(SimHttpScheduler scheduler) {
        world.after(world.between(Duration.ofSeconds(1), Duration.ofSeconds(60)), () -> {
            if (blowing) {
                world.reach("fault stream broken");
                scheduler.breakStream();
                scheduler.want(world.below(5));
                nextOfStream(scheduler);
            }
        });
    }

    /** Mostly short; often enough so long that the agent is given up, unless a takeover begins its time anew. */
    private Duration away() {
        return world.chance(0.3)
                ? world.between(Duration.ofSeconds(80), Duration.ofSeconds(300))
                : world.skewed(Duration.ofSeconds(1), Duration.ofSeconds(300));
    }

    private Duration pause() {
        return world.skewed(Duration.ofMillis(10), Duration.ofSeconds(60));
    }

    private Optional<PluginId> somePlugin() {
        var ids = cluster.plugins();
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.get(world.below(ids.size())));
    }

    private void later(Runnable action, Duration most) {
        world.after(world.skewed(Duration.ofMillis(100), most), action);
    }
}
