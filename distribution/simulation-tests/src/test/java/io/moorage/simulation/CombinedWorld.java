package io.moorage.simulation;

import io.moorage.api.AgentInfo;
import io.moorage.api.DrainConfig;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.binpacking.BinPackingAllocator;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.Command;
import io.moorage.link.Capabilities;
import io.moorage.pools.PoolsSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.simulation.Load.Kind;
import io.moorage.simulation.Load.Size;
import io.moorage.simulation.Observed.Host;
import io.moorage.simulation.Observed.Pool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Draws workloads, a node pool, the settings for sharing and an operator's changes from one seed. Nothing crashes. */
final class CombinedWorld {
    static final String SERVICES = "web";
    static final int JOIN_SECONDS = 70;
    static final int TASK_SECONDS_MAX = 120;
    static final int FAIR_SHARE_SECONDS = 10;

    private static final String POOL = "pool";
    private static final int CHANGES_END = 230;
    private static final int WORK_END = 600;
    private static final Duration NOTICE = Duration.ofMinutes(2);

    private final SimCluster cluster;
    private final SimWorld world;
    private final SimProvider provider;
    private final Observed seen;
    private final KillJudge kills;
    private final BillJudge bills;
    private final WaitJudge waits;
    private final Map<String, Observed.Type> types = new HashMap<>();
    private final Map<Host, ReclaimingHost> reclaims = new HashMap<>();
    private final double gpuShare;
    private final boolean reclaim;
    private final boolean guaranteed;
    /** Whether long preemptible jobs come first, which makes preemption likely. */
    private final boolean crowded;

    private int machinesSeen;

    CombinedWorld(long seed) {
        var config = EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(15));
        boolean fair = seed % 4 != 0;
        config = fair ? config.sharingFairlyAfter(Duration.ofSeconds(FAIR_SHARE_SECONDS)) : config;
        cluster = new SimCluster(seed, 0, 1, PoolWorld.ID, config);
        world = cluster.world();
        world.skipChecks();
        provider = new SimProvider(cluster, new PoolsSchedulerFactory());
        seen = new Observed(world);
        kills = new KillJudge(seen);
        bills = new BillJudge(seen);
        waits = new WaitJudge(seen, fair);
        gpuShare = pick(0.4, 0.5, 0.6, 1.0);
        reclaim = world.chance(0.35);
        guaranteed = world.chance(0.3);
        crowded = world.chance(0.35);
        world.below(3); // The fixed seeds of CombinedWorldsTest depend on this draw.
        cluster.host(SharedPool.SERVICE, new ServiceSchedulerFactory())
                .host(BatchWatch.BATCH, new BatchSchedulerFactory())
                .host(PoolWorld.POOLS, provider);
        if (world.chance(0.3)) {
            cluster.allocatedBy(new BinPackingAllocator());
        }
    }

    SimWorld run() {
        for (int i = world.below(2); i < 2; i++) {
            addOwnedHost("owned" + i, pick(2, 4));
        }
        drawWorkloads();
        if (world.chance(crowded ? 0.5 : 0.8)) {
            at(3, this::drawPool);
        }
        at(
                3,
                () -> cluster.master()
                        .setPriorities(Map.of(
                                new Role("low"), Optional.of(new RolePriority(-1, true)),
                                new Role("engine"), Optional.of(new RolePriority(-1, false)),
                                new Role("mid"), Optional.of(new RolePriority(0, world.chance(0.3))))));
        for (int i = world.below(6); i > 0; i--) {
            at(60 + world.below(CHANGES_END - 60), this::change);
        }
        cluster.boot();
        while (seen.now() < CHANGES_END + 20 || (seen.now() < WORK_END && !settled())) {
            second();
        }
        seen.loads.values().stream().filter(load -> load.count > 0).forEach(load -> scale(load, 0));
        // The judges bound this wait.
        while (seen.machines().size() > seen.pool.min() && seen.now() < 2 * WORK_END) {
            second();
        }
        seen.require(seen.machines().size() <= seen.pool.min(), "I31: %s outlast all work.", seen.machines());
        return world;
    }

    private boolean settled() {
        return seen.changedAt < seen.now() - 20
                && !waits.pending()
                && seen.hosts.stream().allMatch(host -> host.open() || host.idle());
    }

    private void second() {
        var until = world.now().plusSeconds(1);
        while (world.step(until)) {
            seen.update().forEach(kills::ended);
        }
        seen.hosts.removeIf(host -> !host.exists());
        waits.look();
        var all = provider.cloud().all();
        for (var machine : all.subList(machinesSeen, all.size())) {
            var host = new Host(machine.id(), types.get(machine.request.type().name()), Optional.of(machine));
            seen.hosts.add(host);
            bills.created(host);
            world.reach("rented " + host.type.name());
        }
        machinesSeen = all.size();
        for (var host : seen.hosts) {
            if (reclaim && host.agent.filter(SimAgent::up).isPresent()) {
                reclaims.computeIfAbsent(host, key -> new ReclaimingHost(seen, host))
                        .sample(host.agent.get());
            }
        }
        kills.look();
        bills.look();
    }

    private void addOwnedHost(String name, int cpus) {
        var host = new Host(name, new Observed.Type(name, size(cpus), 0, false), Optional.empty());
        var resources = Resources.of(cpus, cpus * 1000, 10_000).with(Resources.PORTS, Value.Ranges.of(31_000, 31_099));
        var info = new AgentInfo(
                name, "10.0.0.1", 5051, resources, new TreeMap<>(), "sim", Optional.empty(), Capabilities.AGENT);
        host.agent = Optional.of(cluster.addAgent(info, SimHost::asCommandSays));
        host.joinedAt = 0;
        seen.hosts.add(host);
        world.trace("operator: %s has %d CPUs", name, cpus);
    }

    private void drawWorkloads() {
        draw(0.25, "logs", Kind.EVERY_AGENT, SERVICES, size(0.25), 1);
        draw(reclaim ? 1 : 0.7, "shop", Kind.SERVICE, SERVICES, size(pick(0.5, 1.0, 1.75)), 1 + world.below(3));
        draw(0.3, "api", Kind.SERVICE, SERVICES, size(pick(0.5, 1.5, 3.0)), 1);
        draw(0.08, "port", Kind.SERVICE, "odd", size(0.5), 1);
        draw(0.3, "engine", Kind.ENGINE, "engine", new Size(500, 64, 0), 2 + world.below(12));
        draw(
                crowded ? 1 : 0.6,
                "array",
                Kind.ARRAY,
                "low",
                size(pick(0.5, 1.0)),
                crowded ? pick(2, 2, 4) : pick(2, 6, 30));
        draw(
                crowded ? 0.8 : 0.3,
                "train",
                Kind.GANG,
                pick("low", "low", "mid"),
                size(pick(0.5, 1.0)),
                2 + world.below(4));
        draw(0.5, "other", Kind.ARRAY, "mid", size(pick(0.5, 1.0, 1.75, 3.0)), pick(1, 2, 10));
        draw(0.25, "gpu", Kind.ARRAY, pick("low", "mid"), new Size(250, 250, 1), 1 + world.below(5));
        draw(reclaim ? 1 : 0, "spare", Kind.REVOCABLE, "low", size(0.5), pick(2, 8, 40));
        draw(reclaim ? 0.5 : 0, "extra", Kind.REVOCABLE, "mid", size(0.5), pick(2, 8));
    }

    private void draw(double chance, String id, Kind kind, String role, Size size, int count) {
        if (!world.chance(chance)) {
            return;
        }
        var load = new Load(id, kind, role, size);
        seen.loads.put(id, load);
        load.needsAbsentPort = id.equals("port");
        load.interruptible = kind == Kind.EVERY_AGENT || (kind != Kind.ENGINE && world.chance(0.8));
        boolean first = crowded && role.equals("low");
        if (kind == Kind.ENGINE) {
            cluster.keepRunning(DemandScheduler.of(id, role, 0.5, "run", DemandScheduler.Trait.COOPERATIVE));
        } else if (kind != Kind.SERVICE && kind != Kind.EVERY_AGENT) {
            load.seconds = (first ? TASK_SECONDS_MAX : pick(20, 45, TASK_SECONDS_MAX)) - world.below(10);
            load.timeLimit = kind != Kind.REVOCABLE && world.chance(0.3);
        }
        int delay = first || (!crowded && world.chance(0.4)) ? world.below(10) : 10 + world.below(100);
        at(kind == Kind.EVERY_AGENT ? 2 : 4 + delay, () -> scale(load, count));
    }

    /** Submits, scales or removes a workload. */
    private void scale(Load load, int count) {
        load.count = count;
        load.changedAt = seen.now();
        seen.changedAt = seen.now();
        var fields = "'role':'%s','cpus':%s,'mem':%d,'interruptible':%s"
                .formatted(load.role, load.size.cpus() / 1000.0, load.size.mem(), load.interruptible);
        if (load.kind == Kind.ENGINE) {
            cluster.want(load.id, count);
        } else if (load.finite() && count == 0) {
            send(BatchWatch.BATCH, "DELETE", "/moorage/v1/batch/" + load.id, "");
        } else if (load.finite()) {
            fields += ",'array':%d,'gang':%s,'revocable':%s,'gpus':%s"
                    .formatted(count, load.kind == Kind.GANG, load.kind == Kind.REVOCABLE, load.size.gpus() * gpuShare);
            fields += load.timeLimit ? ",'timeoutSeconds':" + (load.seconds + 5) : "";
            var job = "{'id':'%s','command':'exit 0 %d',%s}".formatted(load.id, load.seconds, fields);
            send(BatchWatch.BATCH, "POST", "/moorage/v1/batch", job);
        } else if (load.kind == Kind.EVERY_AGENT && count == 0) {
            send(SharedPool.SERVICE, "DELETE", "/v2/apps/" + load.id + "?force=true", "");
        } else {
            fields += load.kind == Kind.EVERY_AGENT ? ",'everyAgent':true" : ",'instances':" + count;
            fields += load.needsAbsentPort
                    ? ",'requirePorts':true,'portDefinitions':[{'port':31501}]"
                    : ",'portDefinitions':[]";
            send(SharedPool.SERVICE, "PUT", "/v2/apps/" + load.id + "?force=true", "{'cmd':'run'," + fields + "}");
        }
        if (guaranteed && load.role.equals(SERVICES)) {
            guaranteeServices();
        }
    }

    private void guaranteeServices() {
        seen.guarantee = seen.loads.values().stream()
                .filter(load -> load.role.equals(SERVICES))
                .mapToInt(load -> load.count * load.size.cpus())
                .sum();
        var cpus = new TreeMap<>(Map.of(Resources.CPUS, new Value.Scalar(seen.guarantee)));
        cluster.master().setQuotas(Map.of(new Role(SERVICES), new Quota(cpus, new TreeMap<>())));
    }

    private void drawPool() {
        var drawn = new ArrayList<Observed.Type>();
        if (world.chance(0.15)) {
            drawn.add(new Observed.Type(SimProvider.BROKEN + "1", size(4), 1, false));
            drawn.add(new Observed.Type(SimProvider.BROKEN + "2", size(4), 1, false));
        }
        var working = List.of(
                new Observed.Type("small", size(1), 2, false),
                new Observed.Type("spot", size(2), 2, true),
                new Observed.Type("large", size(4), 7, false),
                new Observed.Type("gpu", new Size(2000, 2000, 2 * (int) (1 / gpuShare)), 9, false));
        int certain = world.below(3);
        working.stream()
                .filter(type -> type.equals(working.get(certain)) || world.chance(0.55))
                .forEach(drawn::add);
        drawn.forEach(type -> types.put(type.name(), type));
        define(new Pool(drawn, pick(0, 0, 1), pick(1, 2, 4, 6), pick(12, 20, 100, 100), pick(10, 30, 60)));
    }

    private void define(Pool pool) {
        seen.pool = pool;
        seen.poolChangedAt = seen.now();
        var listed = pool.types().stream()
                .map(type ->
                        "{'name':'%s','pricePerHour':%d,'interruptible':%s,'resources':{'cpus':%d,'mem':%d,'disk':10000%s}}"
                                .formatted(
                                        type.name(),
                                        type.price(),
                                        type.interruptible(),
                                        type.size().cpus() / 1000,
                                        type.size().mem(),
                                        type.size().gpus() > 0 ? ",'gpus':2" : ""))
                .collect(Collectors.joining(","));
        var json =
                "{'id':'%s','provider':'sim','min':%d,'max':%d,'budgetPerHour':%d,'idleSeconds':%d,'joinTimeoutSeconds':%d,'types':[%s]}"
                        .formatted(
                                POOL, pool.min(), pool.max(), pool.budget(), pool.idleSeconds(), JOIN_SECONDS, listed);
        send(PoolWorld.POOLS, "POST", "/moorage/v1/workloads/pool", json);
    }

    private void change() {
        var pool = seen.pool;
        int choice = world.below(8);
        if (choice < 2) {
            any(seen.loads.values().stream()
                            .filter(load -> load.count > 0 && load.kind != Kind.EVERY_AGENT && !load.needsAbsentPort)
                            .toList())
                    .ifPresent(load -> scale(load, load.finite() ? 0 : 1 + world.below(load.count + 2)));
        } else if (choice < 5) {
            var open = seen.hosts.stream()
                    .filter(host -> host.open() && !host.idle())
                    .toList();
            any(open.stream().filter(host -> host.type.interruptible()).toList())
                    .or(() -> any(open))
                    .ifPresent(this::takeAway);
        } else if (choice == 5 && pool.types().size() - seen.brokenTypes() > 1) {
            var rest = new ArrayList<>(pool.types());
            rest.remove((int) seen.brokenTypes());
            define(new Pool(rest, pool.min(), pool.max(), pool.budget(), pool.idleSeconds()));
        } else if (!pool.types().isEmpty()) {
            int max = choice == 6 ? Math.max(pool.min(), world.below(4)) : pool.max();
            define(new Pool(pool.types(), pool.min(), max, choice == 6 ? pool.budget() : 9, pool.idleSeconds()));
        }
    }

    private void takeAway(Host host) {
        host.leavingAt = seen.now();
        seen.changedAt = seen.now();
        if (host.type.interruptible()) {
            world.reach("notice");
            provider.cloud().interrupt(host.machine.orElseThrow(), NOTICE);
        } else {
            world.reach("drain");
            world.trace("operator: drains %s", host);
            var id = host.agent.flatMap(SimAgent::agentId).orElseThrow();
            var config = new DrainConfig(Optional.empty(), host.machine.isPresent());
            cluster.master().operate(ticket -> new Command.DrainAgent(ticket, id, config, NOTICE), () -> {});
        }
    }

    private void send(PluginId plugin, String method, String path, String body) {
        Http.attempt(cluster, plugin, method, path, body, () -> {});
    }

    private void at(int seconds, Runnable action) {
        world.after(Duration.ofMillis(seconds * 1000L + world.below(1000)), action);
    }

    private static Size size(double cpus) {
        return new Size((int) (cpus * 1000), (int) (cpus * 1000), 0);
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[world.below(choices.length)];
    }

    private <T> Optional<T> any(List<T> choices) {
        return choices.isEmpty() ? Optional.empty() : Optional.of(choices.get(world.below(choices.size())));
    }
}
