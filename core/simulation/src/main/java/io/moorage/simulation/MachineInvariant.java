package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.ProviderCall;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.turn.Turn;
import io.moorage.simulation.SimCloud.Instance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** I26 to I28: the rules for rented machines, checked against what the cloud really has. */
final class MachineInvariant {
    private static final double ROUNDING = 1e-9;

    /** After this many create calls, a pool gives a machine up. If the machine still joins, the pool drains it. */
    private static final int CREATE_CALLS_MAX = 3;

    private final SimCluster cluster;
    private final SimWorld world;
    private final SimCloud cloud;
    private final Map<String, Limits> limits = new HashMap<>();
    private final Map<String, Requested> requested = new HashMap<>();
    private final Map<String, Integer> createCalls = new HashMap<>();
    /** The machines that may be taken out of service while tasks run there. */
    private final Set<String> expendable = new HashSet<>();

    private final Set<String> removedPools = new HashSet<>();
    private boolean restoring;

    /** @param prices per hour, by the name of the type */
    record Limits(int max, double budget, Map<String, Double> prices) {}

    private record Requested(String pool, ProviderCall.CreateMachine call) {}

    MachineInvariant(SimCluster cluster, SimCloud cloud) {
        this.cluster = cluster;
        this.cloud = cloud;
        world = cluster.world();
        cluster.observe((epoch, turn) -> released(turn));
    }

    void limit(String pool, Limits current) {
        limits.put(pool, current);
    }

    /** Notes that the operator lowers a pool's limits, which gives up machines that have not joined. */
    void restricting(String pool) {
        requested.forEach((id, request) -> {
            boolean joined = cloud.find(id)
                    .flatMap(machine -> machine.agent)
                    .flatMap(SimAgent::agentId)
                    .isPresent();
            if (request.pool().equals(pool) && !joined) {
                expendable.add(id);
            }
        });
    }

    /** Notes that the operator removes a pool, which drains its busy machines too. */
    void removing(String pool) {
        removedPools.add(pool);
    }

    /** Notes that the cluster has been restored from a backup. */
    void restored() {
        restoring = true;
    }

    void called(String pool, ProviderCall call) {
        if (!world.checked()) {
            return;
        }
        if (call instanceof ProviderCall.CreateMachine create) {
            world.trace("provider: is asked to create %s", create.machineId());
            var now = new Requested(pool, create);
            var first = requested.computeIfAbsent(create.machineId(), id -> now);
            if (!first.equals(now)) {
                throw world.broken("I26: one ID is used for two machines: %s and %s.".formatted(first, now));
            }
            if (createCalls.merge(create.machineId(), 1, Integer::sum) >= CREATE_CALLS_MAX) {
                expendable.add(create.machineId());
            }
        } else if (call instanceof ProviderCall.DeleteMachine(String id)) {
            world.trace("provider: is asked to delete %s", id);
            if (restoring) {
                throw world.broken("I28: machine '%s' is terminated before the restore is confirmed.".formatted(id));
            }
            cloud.find(id).filter(Instance::exists).ifPresent(machine -> {
                if (!machine.pool.equals(pool)) {
                    throw world.broken("I28: pool '%s' terminates the foreign machine '%s'.".formatted(pool, id));
                }
                requireIdle(machine, "terminated");
            });
            // The call can take effect at any time, so the machine cannot stay if it still starts or its agent still
            // joins.
            expendable.add(id);
        }
    }

    void started(Instance started) {
        if (!world.checked()) {
            return;
        }
        var limit = Objects.requireNonNull(limits.get(started.pool));
        var machines = of(started.pool);
        double price = machines.stream()
                .mapToDouble(machine -> Objects.requireNonNull(
                        limit.prices().get(machine.request.type().name())))
                .sum();
        if (machines.size() > limit.max() || price > limit.budget() + ROUNDING) {
            throw world.broken("I27: pool '%s' has the machines %s for %s per hour, beyond %s."
                    .formatted(started.pool, ids(machines), price, limit));
        }
    }

    /** Checks that a pool has no more machines than its minimum, once no work is left. */
    void requireNoLeak(String pool, int min) {
        if (of(pool).size() > min) {
            throw world.broken(
                    "I26: pool '%s' has leaked a machine: it needs %d but has %s.".formatted(pool, min, ids(of(pool))));
        }
    }

    List<Instance> of(String pool) {
        return cloud.existing().stream()
                .filter(machine -> machine.pool.equals(pool))
                .toList();
    }

    private void released(Turn turn) {
        for (var change : turn.changes()) {
            switch (change) {
                case DurableChange.RestoreConfirmed confirmed -> restoring = false;
                case DurableChange.AgentMarkedUnreachable lost ->
                    turn.after().decided().agent(lost.agentId()).ifPresent(agent -> expendable.add(agent.hostname()));
                case DurableChange.AgentDrainStarted drain -> retired(drain.agentId());
                case DurableChange.AgentMarkedGone gone -> retired(gone.agentId());
                default -> {}
            }
        }
    }

    private void retired(AgentId id) {
        if (cluster.agentOperator().filter(operator -> operator.retired(id)).isPresent()) {
            return;
        }
        for (var agent : cluster.agents()) {
            if (agent.agentId().filter(id::equals).isPresent()) {
                world.trace("master: retires %s", agent.name());
                var machine = MachineAttributes.machineId(agent.info())
                        .flatMap(cloud::find)
                        .filter(found -> limits.containsKey(found.pool))
                        .orElseThrow(
                                () -> world.broken("I28: the foreign agent '%s' is retired.".formatted(agent.name())));
                requireIdle(machine, "retired");
            }
        }
    }

    private void requireIdle(Instance machine, String action) {
        var tasks = machine.agent.stream()
                .flatMap(agent -> agent.runningTasks().stream())
                .filter(config -> !config.task().resources().anyRevocable())
                .map(config -> config.task().taskId().value())
                .toList();
        boolean excused =
                machine.interrupted || expendable.contains(machine.id()) || removedPools.contains(machine.pool);
        if (!tasks.isEmpty() && !excused) {
            throw world.broken("I28: machine '%s' is %s while it runs %s.".formatted(machine.id(), action, tasks));
        }
    }

    private static List<String> ids(List<Instance> machines) {
        return machines.stream().map(Instance::id).toList();
    }
}
