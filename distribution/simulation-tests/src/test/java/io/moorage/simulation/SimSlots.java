package io.moorage.simulation;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskMailbox;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Plays the shell of each slot on the simulated hosts, and counts the runs of each index. */
final class SimSlots {
    private static final Duration POLL = Duration.ofMillis(50);

    final Map<Integer, Integer> runs = new TreeMap<>();
    final Set<ContainerId> launched = new HashSet<>();
    private final SimCluster cluster;
    private final IntFunction<Duration> length;

    SimSlots(SimCluster cluster, IntFunction<Duration> length) {
        this.cluster = cluster;
        this.length = length;
        findNew();
    }

    static int exitCode(int index) {
        return index % 3;
    }

    private void findNew() {
        for (var agent : cluster.agents()) {
            agent.host().running().stream()
                    .filter(config -> TaskMailbox.isRequestedBy(config.task()) && launched.add(config.containerId()))
                    .forEach(config -> new Shell(agent.host(), config).next());
        }
        cluster.world().after(POLL.multipliedBy(4), this::findNew);
    }

    private final class Shell {
        private final SimHost host;
        private final ContainerConfig config;
        private final SimMailbox mailbox;
        private final Deque<Integer> read = new ArrayDeque<>();
        private int done;

        Shell(SimHost host, ContainerConfig config) {
            this.host = host;
            this.config = config;
            mailbox = host.mailbox(config.sandbox());
        }

        void next() {
            if (read.isEmpty()) {
                mailbox.inbox()
                        .orElse("")
                        .lines()
                        .skip(1)
                        .map(line -> line.split(" ", -1))
                        .filter(words -> Integer.parseInt(words[1]) > done)
                        .forEach(words -> read.add(Integer.valueOf(words[2])));
            }
            if (mailbox.inbox().equals(Optional.of(""))) {
                host.end(config.containerId(), new ExitStatus.Exited(0));
            } else if (read.isEmpty()) {
                after(POLL, this::next);
            } else {
                // The inbox can be closed, and the outbox read, between the check and the start.
                after(Duration.ofMillis(cluster.world().chance(0.05) ? 1_500 : 0), () -> run(read.remove()));
            }
        }

        private void run(int index) {
            done++;
            runs.merge(index, 1, Integer::sum);
            mailbox.append("start " + index + "\n");
            after(length.apply(index), () -> {
                mailbox.append("exit " + index + " " + exitCode(index) + "\n");
                next();
            });
        }

        private void after(Duration time, Runnable step) {
            cluster.world().after(time, () -> {
                if (host.running().contains(config)) {
                    step.run();
                }
            });
        }
    }
}
