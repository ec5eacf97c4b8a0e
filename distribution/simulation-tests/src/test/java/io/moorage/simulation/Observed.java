package io.moorage.simulation;

import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.simulation.Load.Kind;
import io.moorage.simulation.Load.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** What the operator requested, the hosts ran and the cloud billed. It reads nothing of the master. Times are seconds since the start. */
final class Observed {
    static final double NEVER = -1e9;

    record Type(String name, Size size, int price, boolean interruptible) {
        boolean broken() {
            return name.startsWith(SimProvider.BROKEN);
        }
    }

    record Pool(List<Type> types, int min, int max, int budget, int idleSeconds) {
        boolean allows(List<Host> machines, int more, int price) {
            int cost = machines.stream().mapToInt(host -> host.type.price()).sum();
            return machines.size() + more <= max && cost + more * price <= budget;
        }
    }

    /** An owned host, or a machine from its creation. */
    static final class Host {
        final String name;
        final Type type;
        final Optional<SimCloud.Instance> machine;
        final List<Run> running = new ArrayList<>();
        Optional<SimAgent> agent = Optional.empty();
        double joinedAt = NEVER;
        double busyAt = NEVER;
        double startedAt = NEVER;
        /** The time of an interruption notice or of the operator's drain. */
        double leavingAt = NEVER;

        /** When less was last reclaimed than before, or lending was paused. */
        double shrankAt = NEVER;

        Size reclaimed = Size.NONE;
        private List<ContainerConfig> seen = List.of();

        Host(String name, Type type, Optional<SimCloud.Instance> machine) {
            this.name = name;
            this.type = type;
            this.machine = machine;
        }

        boolean exists() {
            return machine.isEmpty() || machine.get().exists();
        }

        boolean open() {
            return joinedAt > NEVER && leavingAt == NEVER;
        }

        boolean idle() {
            return joinedAt > NEVER && running.stream().noneMatch(Run::keepsMachine);
        }

        /** Returns the capacity less these tasks. */
        Size without(Predicate<Run> counted) {
            var left = type.size();
            for (var run : running) {
                left = counted.test(run) ? left.minus(run.load.size) : left;
            }
            return left;
        }

        Size free() {
            return without(run -> !run.revocable);
        }

        @Override
        public String toString() {
            return "'" + name + "'";
        }
    }

    /** One process of a task. */
    static final class Run {
        final Load load;
        final Host host;
        final SimHost.Kept process;
        final boolean revocable;
        final double start;
        double end = Double.MAX_VALUE;

        Run(Load load, Host host, SimHost.Kept process, double start) {
            this.load = load;
            this.host = host;
            this.process = process;
            this.start = start;
            revocable = process.config.task().resources().anyRevocable();
        }

        /** A batch task's ID has the form JOB.TAG.INDEX.LAUNCH. */
        String index() {
            var id = process.config.task().taskId().value();
            return load.finite() ? id.substring(0, id.lastIndexOf('.')) : id;
        }

        /** After three evictions, a task of a revocable job may run on regular resources. */
        boolean keepsMachine() {
            return !revocable && load.kind != Kind.EVERY_AGENT;
        }

        boolean killed() {
            return process.signalledAt.isPresent() || (end < Double.MAX_VALUE && process.running());
        }

        /** Returns when it was told to stop, or else its end. */
        double stoppedAt() {
            return process.signalledAt.map(at -> at.toMillis() / 1000.0).orElse(end);
        }

        @Override
        public String toString() {
            return "'%s' on %s".formatted(process.config.task().taskId().value(), host);
        }
    }

    final SimWorld world;
    final Map<String, Load> loads = new LinkedHashMap<>();
    final List<Host> hosts = new ArrayList<>();
    final List<Run> runs = new ArrayList<>();
    Pool pool = new Pool(List.of(), 0, 0, 0, 0);
    double poolChangedAt = NEVER;
    /** The last change of any definition, drain or notice. */
    double changedAt = NEVER;
    /** The thousandths of a CPU that are guaranteed to the services. */
    int guarantee;

    private final Map<List<?>, Double> holdingSince = new HashMap<>();

    Observed(SimWorld world) {
        this.world = world;
    }

    double now() {
        return world.lived().toMillis() / 1000.0;
    }

    /** Records what has started or ended since the last call, and returns the runs that ended. */
    List<Run> update() {
        List<Run> ended = List.of();
        for (var host : hosts) {
            if (host.agent.isEmpty() && host.machine.orElseThrow().agent.isPresent()) {
                host.agent = host.machine.orElseThrow().agent;
                host.joinedAt = now();
            }
            if (host.agent.isPresent() && !host.agent.get().host().running().equals(host.seen)) {
                ended = new ArrayList<>(ended);
                update(host, host.agent.get().host(), ended);
            }
        }
        return ended;
    }

    private void update(Host host, SimHost kernel, List<Run> ended) {
        for (var run : List.copyOf(host.running)) {
            if (!kernel.running().contains(run.process.config)) {
                run.end = now();
                host.running.remove(run);
                run.load.running.remove(run);
                host.busyAt = run.keepsMachine() ? now() : host.busyAt;
                if (run.load.finite() && !run.killed()) {
                    run.load.finished.add(run.index());
                } else if (run.load.kind == Kind.GANG) {
                    run.load.finished.clear();
                }
                ended.add(run);
            }
        }
        for (var config : kernel.running()) {
            if (!host.seen.contains(config)) {
                var load = Objects.requireNonNull(loads.get(config.task().name()));
                var run = new Run(load, host, kernel.process(config.containerId()), now());
                world.trace("== %s starts%s", run, run.revocable ? " as revocable" : "");
                runs.add(run);
                host.running.add(run);
                load.running.add(run);
                load.finished.remove(run.index());
                load.startedAt = now();
                host.startedAt = run.keepsMachine() ? now() : host.startedAt;
            }
        }
        host.seen = kernel.running();
    }

    /** Returns for how long a condition has held, given that it is tested every second. */
    double heldFor(boolean condition, Object... key) {
        if (!condition) {
            holdingSince.remove(List.of(key));
            return -1;
        }
        return now() - holdingSince.computeIfAbsent(List.of(key), first -> now());
    }

    boolean anyHolds(Set<String> conditions) {
        return holdingSince.keySet().stream().anyMatch(key -> conditions.contains(String.valueOf(key.getFirst())));
    }

    List<Host> machines() {
        return hosts.stream().filter(host -> host.machine.isPresent()).toList();
    }

    /** Which machines are surplus is the pool's choice, so none counts as open while the pool exceeds its limits. */
    boolean overLimits() {
        return !pool.allows(machines(), 0, 0);
    }

    /** Returns whether the next task, or the whole gang, fits in this room of the open hosts. */
    boolean fits(Load load, Function<Host, Size> room) {
        int places = 0;
        for (var host : hosts) {
            if (host.open() && load.accepts(host.type) && (host.machine.isEmpty() || !overLimits())) {
                places += room.apply(host).holds(load.size);
            }
        }
        return !load.needsAbsentPort && places >= load.unit();
    }

    /** Returns how many tasks a new machine takes beside the {@code everyAgent} services. */
    int places(Load load, Type type) {
        var room = type.size();
        for (var other : loads.values()) {
            room = other.kind == Kind.EVERY_AGENT && other.count > 0 ? room.minus(other.size) : room;
        }
        return load.accepts(type) ? room.holds(load.size) : 0;
    }

    /** Returns whether the pool's limits allow working machines for the next task or the gang, beside those that are counted. */
    boolean rentable(Load load, Predicate<Host> counted) {
        var others = machines().stream().filter(counted).toList();
        return !load.needsAbsentPort
                && keptFrom(load) == 0
                && pool.types().stream()
                        .anyMatch(type -> !type.broken()
                                && places(load, type) > 0
                                && pool.allows(others, Math.ceilDiv(load.unit(), places(load, type)), type.price()));
    }

    /** Returns the CPUs that this workload must leave for the unused guarantee of the services. */
    int keptFrom(Load load) {
        int unused = load.role.equals(CombinedWorld.SERVICES) ? 0 : guarantee;
        for (var other : loads.values()) {
            for (var run : other.role.equals(CombinedWorld.SERVICES) ? other.running : List.<Run>of()) {
                unused -= run.host.open() ? other.size.cpus() : 0;
            }
        }
        return Math.max(0, unused);
    }

    long brokenTypes() {
        return pool.types().stream().filter(Type::broken).count();
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is a library of its own
    void require(boolean condition, String judgement, Object... subjects) {
        if (!condition) {
            throw world.broken(judgement.formatted(subjects));
        }
    }
}
