package io.moorage.simulation;

import io.moorage.api.PluginId;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException.Kind;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Hosts a scheduler, and answers its calls to node providers as an unreliable cloud does. */
final class SimProvider implements SchedulerFactory, SimIo {
    /** The machines of a type whose name has this prefix start but never join. */
    static final String BROKEN = "broken";

    private static final Duration LAG_MAX = Duration.ofSeconds(45);

    private final SimCluster cluster;
    private final SimWorld world;
    private final SchedulerFactory factory;
    private final SimCloud cloud;
    private final MachineInvariant invariant;
    private Instant outageUntil = Instant.MIN;
    private boolean faulty;
    private boolean tagsLate;

    SimProvider(SimCluster cluster, SchedulerFactory factory) {
        this.cluster = cluster;
        this.factory = factory;
        world = cluster.world();
        cloud = new SimCloud(cluster);
        invariant = new MachineInvariant(cluster, cloud);
    }

    SimCloud cloud() {
        return cloud;
    }

    MachineInvariant invariant() {
        return invariant;
    }

    void seed(Bug bug) {
        tagsLate |= bug == Bug.TAGS_MACHINES_LATE;
    }

    /** Injects faults until {@link #heal}. */
    void injectFaults() {
        faulty = true;
        nextIncident();
    }

    /** Calls that are in flight and interruptions that were announced still take effect. */
    void heal() {
        faulty = false;
        outageUntil = Instant.MIN;
    }

    @Override
    public SchedulerDescription describe() {
        return factory.describe();
    }

    @Override
    public Scheduler create(Start start) {
        return factory.create(start);
    }

    @Override
    public void perform(IoCall call, Instant now, Consumer<IoEvent> results) {
        if (call instanceof IoCall.CallKind kind) {
            world.after(
                    Duration.ofMillis(1),
                    () -> cluster.request(
                            new PluginId("service"),
                            kind.request(),
                            response -> results.accept(new IoEvent.HttpResponded(kind.id(), response))));
        }
        if (!(call instanceof IoCall.CallProvider request)) {
            return;
        }
        invariant.called(request.account().pool(), request.call());
        var delay = fault("late call", 0.1)
                ? world.between(Duration.ZERO, NodeProvider.TIMEOUT)
                : world.between(Duration.ofMillis(10), Duration.ofSeconds(1));
        if (now.isBefore(outageUntil)) {
            world.reach("fault provider outage");
            fail(request, Kind.UNKNOWN, delay, results);
        } else if (fault("throttled", 0.05)) {
            fail(request, Kind.THROTTLED, delay, results);
        } else if (request.call() instanceof ProviderCall.CreateMachine create
                && cloud.find(create.machineId()).isEmpty()
                && fault("no capacity", 0.1)) {
            fail(request, Kind.NO_CAPACITY, delay, results);
        } else if (fault("lost response", 0.15)) {
            // The failure can arrive before the effect.
            world.after(delay, () -> apply(request, true));
            fail(request, Kind.UNKNOWN, world.skewed(Duration.ZERO, NodeProvider.TIMEOUT), results);
        } else {
            world.after(
                    delay, () -> results.accept(new IoEvent.ProviderResponded(request.id(), apply(request, false))));
        }
    }

    /** Calls that are in flight outlive their caller. */
    @Override
    public void reset() {}

    @Override
    public void expire(Instant now) {}

    private void fail(IoCall.CallProvider request, Kind kind, Duration delay, Consumer<IoEvent> results) {
        world.after(delay, () -> {
            world.trace("provider: %s fails as %s", request.id(), kind);
            results.accept(new IoEvent.ProviderFailed(request.id(), kind, "Simulated fault."));
        });
    }

    private List<Machine> apply(IoCall.CallProvider request, boolean responseLost) {
        var pool = request.account().pool();
        return switch (request.call()) {
            case ProviderCall.CheckSettings check -> List.of();
            case ProviderCall.CreateMachine create -> {
                var instance = cloud.find(create.machineId()).orElseGet(() -> {
                    var started = cloud.start(pool, create, joins(create));
                    started.tagged = !(tagsLate && responseLost);
                    invariant.started(started);
                    return started;
                });
                yield List.of(instance.describe(world.now()));
            }
            case ProviderCall.ListMachines list -> list(pool);
            case ProviderCall.DeleteMachine delete -> {
                cloud.find(delete.machineId()).filter(found -> found.tagged).ifPresent(cloud::terminate);
                yield List.of();
            }
        };
    }

    private boolean joins(ProviderCall.CreateMachine create) {
        return !create.type().name().startsWith(BROKEN) && !fault("never joins", 0.1);
    }

    private List<Machine> list(String pool) {
        var asOf = fault("lagging list", 0.3) ? world.now().minus(world.between(Duration.ZERO, LAG_MAX)) : world.now();
        boolean showsTerminated = world.chance(0.5);
        return cloud.all().stream()
                .filter(instance -> instance.tagged && instance.pool.equals(pool) && !instance.createdAt.isAfter(asOf))
                .map(instance -> instance.describe(asOf))
                .filter(machine -> showsTerminated || machine.state() != Machine.State.TERMINATED)
                .toList();
    }

    private void nextIncident() {
        world.after(world.between(Duration.ofSeconds(10), Duration.ofMinutes(3)), () -> {
            if (!faulty) {
                return;
            }
            var machines = cloud.existing();
            if (machines.isEmpty() || world.chance(0.25)) {
                outageUntil = world.now().plus(world.skewed(Duration.ofSeconds(10), Duration.ofMinutes(10)));
                world.trace("provider: is down until %s", outageUntil);
            } else {
                var machine = machines.get(world.below(machines.size()));
                if (machine.request.type().interruptible() && fault("interruption", 0.7)) {
                    cloud.interrupt(machine);
                } else if (fault("machine vanished", 0.5)) {
                    cloud.terminate(machine);
                }
            }
            nextIncident();
        });
    }

    private boolean fault(String name, double probability) {
        boolean strikes = faulty && world.chance(probability);
        if (strikes) {
            world.reach("fault provider " + name);
        }
        return strikes;
    }
}
