package io.moorage.simulation;

import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderCall;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.link.Capabilities;
import io.moorage.pools.PoolsSchedulerFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A cluster with one small owned agent, a machine of an unknown pool, and the operator of its node pools. */
final class PoolWorld {
    static final ClusterId ID = new ClusterId("11111111-2222-4333-8444-555555555555");
    static final Duration JOIN_TIMEOUT = Duration.ofMinutes(4);

    static final PluginId POOLS = new PluginId("pools");
    private static final String PATH = "/moorage/v1/workloads/pool";
    private static final Duration QUIET = Duration.ofMinutes(20);

    final SimCluster cluster;
    final SimWorld world;
    final SimProvider provider;
    final BatchWatch batch;
    private final List<String> jobs = new ArrayList<>();

    /** A pool of machines with one or two CPUs. */
    record Pool(String id, boolean interruptible, int min, int max, int budget, int idleSeconds) {
        MachineInvariant.Limits limits() {
            return new MachineInvariant.Limits(max, budget, Map.of("small", price(1), "large", price(2)));
        }

        String json() {
            return ("{'id':'%s','provider':'sim','min':%d,'max':%d,'budgetPerHour':%d,'idleSeconds':%d,"
                            + "'joinTimeoutSeconds':%d,'types':[%s,%s]}")
                    .formatted(
                            id,
                            min,
                            max,
                            budget,
                            idleSeconds,
                            JOIN_TIMEOUT.toSeconds(),
                            type("small", 1),
                            type("large", 2));
        }

        private double price(int cpus) {
            return cpus + (interruptible ? 0 : 1);
        }

        private String type(String name, int cpus) {
            return "{'name':'%s','resources':{'cpus':%d,'mem':1024,'disk':1024},'pricePerHour':%s,'interruptible':%s}"
                    .formatted(name, cpus, price(cpus), interruptible);
        }
    }

    /** Adds only the pools plugin and its provider, to a cluster that has not booted. */
    PoolWorld(SimCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        provider = new SimProvider(cluster, new PoolsSchedulerFactory());
        batch = new BatchWatch(cluster, ",\"interruptible\":true");
        cluster.host(POOLS, provider);
    }

    PoolWorld(long seed, int masters) {
        this(new SimCluster(seed, 0, masters, ID), Resources.of(0.5, 256, 256));
    }

    /** Boots the cluster with the batch framework and an owned agent of this size. */
    PoolWorld(SimCluster unbooted, Resources resources) {
        this(unbooted);
        cluster.host(BatchWatch.BATCH, new BatchSchedulerFactory());
        cluster.addAgent(
                new AgentInfo(
                        "owned",
                        "10.0.0.1",
                        5051,
                        resources,
                        new TreeMap<>(),
                        "sim",
                        Optional.empty(),
                        Capabilities.AGENT),
                SimHost::asCommandSays);
        var foreign = new ProviderCall.CreateMachine(
                "foreign",
                new MachineType("tiny", Resources.of(0.1, 32, 32), false, Map.of()),
                new TreeMap<>(Map.of(MachineAttributes.MACHINE, "foreign", MachineAttributes.POOL, "unknown")),
                Optional.empty(),
                Instant.MAX);
        provider.cloud().start("unknown", foreign, true);
        cluster.boot().run(Duration.ofSeconds(3));
    }

    /** Creates a pool or raises its limits. */
    void define(Pool pool) {
        provider.invariant().limit(pool.id(), pool.limits());
        Http.require(cluster, POOLS, "POST", PATH, pool.json(), 200, 201);
    }

    /** Terminates the machines whose agents have not connected since a restore. */
    void terminateUnknown(Pool pool) {
        Http.require(cluster, POOLS, "POST", PATH, pool.json().replaceFirst("\\{", "{'terminateUnknown':true,"), 200);
    }

    /** Lowers a pool's limits. Machines that were already requested may still start. */
    void restrict(Pool pool) {
        provider.invariant().restricting(pool.id());
        Http.require(cluster, POOLS, "POST", PATH, pool.json(), 200);
        world.after(JOIN_TIMEOUT.multipliedBy(2), () -> provider.invariant().limit(pool.id(), pool.limits()));
    }

    void remove(Pool pool) {
        provider.invariant().removing(pool.id());
        Http.require(cluster, POOLS, "DELETE", PATH + "/" + pool.id(), "", 200, 404);
    }

    /** Submits a job that the owned agent is too small for, and waits about as long as machines stay idle. */
    void burst() {
        var id = "burst" + jobs.size();
        jobs.add(id);
        var job = "{'id':'%s','command':'exit 0 %d','array':%d,'cpus':%d,'mem':64,'interruptible':%s}"
                .formatted(id, 1 + world.below(40), 1 + world.below(3), 1 + world.below(2), world.chance(0.5));
        Http.require(cluster, BatchWatch.BATCH, "POST", "/moorage/v1/batch", job, 200, 201, 409);
        batch.run(world.between(Duration.ofSeconds(5), Duration.ofMinutes(3)));
    }

    /** Waits until each job that the batch framework has is finished. */
    void awaitJobs() {
        batch.awaitEnd(Duration.ofHours(1));
        for (var job : jobs) {
            batch.runUntil(
                    "job '%s' finishes".formatted(job),
                    Duration.ofHours(1),
                    () -> Optional.ofNullable(cluster.master()
                                    .image()
                                    .decided()
                                    .plugin(BatchWatch.BATCH)
                                    .entries()
                                    .get("course:" + job))
                            .filter(course -> course.toUtf8().contains("\"endedAt\""))
                            .isPresent());
        }
    }

    /** Forgets the jobs so far, as a restore from an older backup does. */
    void forgetBursts() {
        jobs.clear();
    }

    /** Checks that the pools shrink to their minimum, and that removing them leaves no machine and no agent. */
    void requireNoLeak(Pool... pools) {
        settle(() -> Stream.of(pools)
                .allMatch(pool -> provider.invariant().of(pool.id()).size() == pool.min()));
        for (var pool : pools) {
            provider.invariant().requireNoLeak(pool.id(), pool.min());
            if (provider.invariant().of(pool.id()).size() < pool.min()) {
                throw world.broken("Pool '%s' stays below its minimum.".formatted(pool.id()));
            }
            remove(pool);
        }
        settle(() -> Stream.of(pools)
                .allMatch(pool -> provider.invariant().of(pool.id()).isEmpty()));
        for (var pool : pools) {
            provider.invariant().requireNoLeak(pool.id(), 0);
            Http.require(cluster, POOLS, "GET", PATH + "/" + pool.id(), "", 404);
        }
        for (var agent : cluster.master().image().decided().agents().values()) {
            if (!agent.gone()
                    && !agent.hostname().equals("foreign")
                    && provider.cloud()
                            .find(agent.hostname())
                            .filter(machine -> !machine.exists())
                            .isPresent()) {
                throw world.broken("The agent of a terminated machine is not marked gone: " + agent);
            }
        }
    }

    /** Runs until the condition has held for longer than a call can be in flight, but for at most {@link #QUIET}. */
    private void settle(BooleanSupplier condition) {
        var until = world.now().plus(QUIET);
        var since = world.now();
        while (world.now().isBefore(until) && !world.now().isAfter(since.plus(NodeProvider.TIMEOUT))) {
            cluster.run(Duration.ofSeconds(10));
            since = condition.getAsBoolean() ? since : world.now();
        }
    }
}
