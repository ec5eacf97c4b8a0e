package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The faults of {@link SoakTest}. Each is injected, held for a while and repaired. */
enum SoakFault {
    KILL_LEADER,
    STOP_LEADER,
    PAUSE_LEADER,
    ISOLATE_LEADER,
    KILL_STANDBY,
    KILL_ALL_MASTERS,
    KILL_AGENT,
    PAUSE_AGENT,
    ISOLATE_AGENT,
    KILL_AGENT_AND_TASKS,
    DRAIN_AGENT,
    KILL_PROXY;

    /** Longer than an election, and shorter than the time after which an agent is unreachable. */
    private static final Duration HOLD = Duration.ofSeconds(15);

    /**
     * What a fault is allowed to cost.
     *
     * @param hosts the agents whose tasks may be replaced
     * @param requests whether requests through the proxy may fail
     * @param launches whether a launch may be lost on its way to an agent
     */
    record Damage(Set<TestHost> hosts, boolean requests, boolean launches) {
        static final Damage NONE = new Damage(Set.of(), false, false);
        static final Damage LAUNCHES = new Damage(Set.of(), false, true);
    }

    boolean affectsLeader() {
        return name().endsWith("_LEADER") || this == KILL_ALL_MASTERS;
    }

    /** Returns whether the leader, the proxy, and the standby and agent that are not the victims, all continue as they were. */
    boolean sparesWatchedProcesses() {
        return !affectsLeader() && this != KILL_PROXY;
    }

    /** Injects the fault. The standby or the agent is the victim if the fault needs one. */
    Damage inject(MultiHostCluster cluster, TestHost leader, TestHost standby, TestHost agent)
            throws IOException, InterruptedException {
        return switch (this) {
            case KILL_LEADER -> crash(List.of(cluster.server(leader)));
            case STOP_LEADER -> {
                cluster.server(leader).stop();
                yield startLater(List.of(cluster.server(leader)));
            }
            case PAUSE_LEADER -> pause(cluster.server(leader));
            case ISOLATE_LEADER -> isolate(cluster, leader);
            case KILL_STANDBY -> {
                crash(List.of(cluster.server(standby)));
                yield Damage.NONE;
            }
            case KILL_ALL_MASTERS ->
                crash(cluster.masters().stream().map(cluster::server).toList());
            case KILL_AGENT -> crash(List.of(cluster.server(agent)));
            case PAUSE_AGENT -> pause(cluster.server(agent));
            case ISOLATE_AGENT -> isolate(cluster, agent);
            case KILL_AGENT_AND_TASKS -> {
                cluster.server(agent).killHard();
                Keepers.endBelow(agent.home());
                cluster.docker(agent).killContainers();
                startLater(List.of(cluster.server(agent)));
                yield new Damage(Set.of(agent), true, true);
            }
            case DRAIN_AGENT -> {
                var output = cluster.operator().output("moor drain %s --deadline 60s".formatted(agent.name()));
                assertThat(output).contains(agent.name());
                cluster.operator().output("moor reactivate " + agent.name());
                yield new Damage(Set.of(agent), false, true);
            }
            case KILL_PROXY -> {
                crash(List.of(cluster.proxy()));
                yield new Damage(Set.of(), true, false);
            }
        };
    }

    private static Damage crash(List<MoorProcess> processes) throws IOException, InterruptedException {
        for (var process : processes) {
            process.killHard();
        }
        return startLater(processes);
    }

    private static Damage startLater(List<MoorProcess> processes) throws IOException, InterruptedException {
        Thread.sleep(HOLD);
        for (var process : processes) {
            process.startAgain();
        }
        return Damage.LAUNCHES;
    }

    private static Damage pause(MoorProcess process) throws IOException, InterruptedException {
        process.signal("STOP");
        Thread.sleep(HOLD);
        process.signal("CONT");
        return Damage.LAUNCHES;
    }

    private static Damage isolate(MultiHostCluster cluster, TestHost host) throws IOException, InterruptedException {
        cluster.isolate(host);
        Thread.sleep(HOLD);
        cluster.heal();
        return Damage.LAUNCHES;
    }
}
