package io.moorage.simulation;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.state.DecidedRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** I22, I24 and I25, for a cluster without faults. They are judged by what the hosts run, and use none of the planner's arithmetic. */
final class ProgressInvariant {
    static final Duration WAIT_MAX = Duration.ofMinutes(3);

    /** Each round of preemption waits for 30 s. With tasks of different sizes, shares can need four rounds. */
    static final Duration SETTLED_WITHIN = Duration.ofMinutes(3);

    static final Duration GUARANTEE_WITHIN = Duration.ofSeconds(3);
    static final Duration QUIET_FOR = Duration.ofSeconds(90);

    private final SimCluster cluster;
    private final SimWorld world;
    private final List<String> stopped = new ArrayList<>();

    ProgressInvariant(SimCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        cluster.observe((epoch, turn) -> turn.changes().stream()
                .filter(KillIntended.class::isInstance)
                .map(kill -> ((KillIntended) kill).task().taskId().value())
                .forEach(stopped::add));
    }

    /** I24: no framework is without a running task for longer than {@link #WAIT_MAX}. Each always has work that could fit. */
    void requireTurns(List<DemandScheduler> frameworks) {
        var waited = new HashMap<String, Integer>();
        for (int second = 0; second < WAIT_MAX.toSeconds() + 30; second++) {
            cluster.run(Duration.ofSeconds(1));
            for (var framework : frameworks) {
                var name = framework.keeper().name();
                if (cluster.running(name) > 0) {
                    waited.remove(name);
                } else if (waited.merge(name, 1, Integer::sum) > WAIT_MAX.toSeconds()) {
                    throw world.broken("I24: '%s' has waited for more than %s.".formatted(name, WAIT_MAX));
                }
            }
        }
    }

    /** I22: a framework gets the tasks that its role's unused guarantee covers without waiting for any task to end. */
    void requireGuarantee(String name, int tasks) {
        for (int second = 0; second < 60 && cluster.master().sharing().holds().isEmpty(); second++) {
            cluster.run(Duration.ofSeconds(1));
        }
        cluster.want(name, tasks);
        cluster.run(GUARANTEE_WITHIN);
        if (cluster.running(name) < tasks) {
            throw world.broken("I22: '%s' runs %d of its %d guaranteed tasks after %s."
                    .formatted(name, cluster.running(name), tasks, GUARANTEE_WITHIN));
        }
    }

    /** I25: engines that want more than the cluster has reach their shares. Their dominant resource is CPUs. */
    void requireFairShares(List<DemandScheduler> engines) {
        cluster.run(SETTLED_WITHIN);
        for (var poor : engines) {
            for (var rich : engines) {
                unfair(poor, rich).ifPresent(sentence -> {
                    throw world.broken(sentence);
                });
            }
        }
    }

    /** I25: once shares have settled, no task is stopped. */
    void requireNoStops() {
        stopped.clear();
        cluster.run(QUIET_FOR);
        if (!stopped.isEmpty()) {
            throw world.broken("I25: tasks were stopped after the shares had settled: %s.".formatted(stopped));
        }
    }

    /** Shares are unfair if one engine would still have more than another after handing over the larger of their tasks twice. */
    private Optional<String> unfair(DemandScheduler poor, DemandScheduler rich) {
        double moved = 2 * Math.max(size(poor), size(rich));
        double gained = cpus(poor) + moved;
        double left = cpus(rich) - moved;
        boolean allowed = gained * 1000 <= quota(poor).limit(Resources.CPUS)
                && left * 1000 >= quota(rich).guarantee(Resources.CPUS)
                && left >= DemandScheduler.ELASTIC_MIN * size(rich);
        return allowed && left / role(rich).weight() >= gained / role(poor).weight()
                ? Optional.of("I25: '%s' has %s CPUs and '%s' has %s, with the weights %s and %s."
                        .formatted(
                                poor.keeper().name(),
                                cpus(poor),
                                rich.keeper().name(),
                                cpus(rich),
                                role(poor).weight(),
                                role(rich).weight()))
                : Optional.empty();
    }

    private double cpus(DemandScheduler engine) {
        return cluster.running(engine.keeper().name()) * size(engine);
    }

    private static double size(DemandScheduler engine) {
        return engine.keeper().resources().units(Resources.CPUS);
    }

    private Quota quota(DemandScheduler engine) {
        return role(engine).quota();
    }

    private DecidedRole role(DemandScheduler engine) {
        return cluster.master()
                .released()
                .orElseThrow()
                .decided()
                .role(engine.keeper().role());
    }
}
