package io.moorage.api;

import io.moorage.api.Value.Scalar;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is free on the devices of one agent. A task fits only if the agent's free totals and its devices both have room: two
 * half-free GPUs are not one GPU. The master chooses devices in launch order, so {@link #after} predicts its choice.
 *
 * @param pools the resources that have units, by name
 */
@Experimental
public record Devices(SortedMap<String, DevicePool> pools) {
    public static final Devices NONE = new Devices(new TreeMap<>());

    /**
     * The framework label with which a plugin declares that it checks {@link Offer#devices}; its value is {@code true}. Other
     * frameworks are offered only {@link #whole} units.
     */
    public static final String LABEL = "moorage.offers.devices";

    public Devices {
        pools = SortedArrayMap.copyOf(pools);
    }

    /** The resources of a task or executor, and the {@linkplain TaskInfo#devices devices} chosen for them. */
    public record Use(Resources resources, Map<String, String> devices) {
        public static Use of(TaskInfo task) {
            return new Use(task.resources(), task.devices());
        }
    }

    /** Returns whether an agent has any resource with units. */
    public static boolean anyOn(AgentInfo agent) {
        return !agent.units().isEmpty() || agent.hasGpus();
    }

    /** Returns the devices of an agent that has no tasks. GPUs that no plugin describes can be shared. */
    public static Devices of(AgentInfo agent) {
        if (!anyOn(agent)) {
            return NONE;
        }
        var layouts = new TreeMap<>(agent.units());
        if (agent.hasGpus()) {
            layouts.putIfAbsent(Resources.GPUS, UnitLayout.of(UnitPolicy.SHARED));
        }
        var total = agent.resources().flattened();
        var pools = new TreeMap<String, DevicePool>();
        layouts.forEach((name, layout) -> pools.put(name, DevicePool.of(layout, total.thousandths(name))));
        return new Devices(pools);
    }

    /** Returns what the given tasks and executors leave of an agent's devices. */
    public static Devices of(AgentInfo agent, Collection<Use> uses) {
        var pools = new TreeMap<>(of(agent).pools);
        pools.replaceAll((name, empty) -> {
            var pool = empty;
            // Regular tasks come first, because they take units from revocable ones.
            for (boolean revocable : new boolean[] {false, true}) {
                for (var use : uses) {
                    long amount = amount(use.resources(), name);
                    if (amount > 0 && isRevocable(use.resources(), name) == revocable) {
                        pool = pool.after(
                                amount,
                                revocable,
                                Optional.ofNullable(use.devices().get(name)));
                    }
                }
            }
            var layout = agent.units().get(name);
            return layout == null ? pool : pool.closing(layout.unhealthy());
        });
        return new Devices(pools);
    }

    /**
     * Estimates the devices if tasks ended, so that more is free. It is not known which tasks, so only the policies still restrict the
     * resources that grew.
     */
    public Devices ifFreed(Resources before, Resources after) {
        if (pools.isEmpty()) {
            return this;
        }
        var estimate = new TreeMap<>(pools);
        estimate.replaceAll((name, pool) -> amount(after, name) <= amount(before, name)
                ? pool
                : DevicePool.of(
                        UnitLayout.of(pool.policy() == UnitPolicy.SHARED ? UnitPolicy.SHARED : UnitPolicy.WHOLE),
                        amount(after, name) + DevicePool.UNIT - 1));
        return new Devices(estimate);
    }

    /** Returns whether the framework has the {@link #LABEL}. */
    public static boolean declaredBy(FrameworkInfo framework) {
        return "true".equals(framework.profile().labels().get(LABEL));
    }

    /** Returns whether the totals alone can misjudge a request for whole units. */
    public boolean restricts() {
        return pools.values().stream().anyMatch(pool -> pool.policy() != UnitPolicy.WHOLE);
    }

    /** Returns whether the devices have room for one task. */
    public boolean fits(Resources wanted) {
        return misfit(wanted).isEmpty();
    }

    /** Returns for how many equal, regular tasks the devices have room. */
    public long howMany(Resources wanted) {
        return pools.entrySet().stream()
                .mapToLong(entry -> entry.getValue().howMany(amount(wanted, entry.getKey())))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the name of a resource for which the devices have no room. */
    public Optional<String> misfit(Resources wanted) {
        for (var entry : pools.entrySet()) {
            var name = entry.getKey();
            if (!entry.getValue().fits(amount(wanted, name), isRevocable(wanted, name))) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the policies allow a request, however much is free. */
    public boolean allows(Resources wanted) {
        return pools.entrySet().stream().allMatch(entry -> entry.getValue().allows(amount(wanted, entry.getKey())));
    }

    /** Returns why a task does not fit, as a clause whose subject is the agent. */
    public Optional<String> problem(Resources wanted) {
        return misfit(wanted).map(name -> {
            var pool = Objects.requireNonNull(pools.get(name));
            var amount = new Scalar(amount(wanted, name));
            var largest = new Scalar(pool.largest(isRevocable(wanted, name)));
            if (!pool.allows(amount.thousandths())) {
                return pool.policy() == UnitPolicy.SHARED
                        ? "has %s only in whole units or as a fraction of one, but the task needs %s"
                                .formatted(name, amount)
                        : "has %s only in whole units, but the task needs %s".formatted(name, amount);
            }
            return pool.policy() == UnitPolicy.SHARED && amount.thousandths() >= DevicePool.UNIT
                    ? "has %d %s that no task shares, but the task needs %s"
                            .formatted(largest.thousandths() / DevicePool.UNIT, name, amount)
                    : "has at most %s %s free on one device, but the task needs %s".formatted(largest, name, amount);
        });
    }

    /** Chooses the devices for a task that {@link #fits}, by resource name. */
    public SortedMap<String, String> choose(Resources wanted) {
        var chosen = new TreeMap<String, String>();
        pools.forEach((name, pool) -> {
            long amount = amount(wanted, name);
            if (amount > 0) {
                pool.choose(amount, isRevocable(wanted, name)).ifPresent(device -> chosen.put(name, device));
            }
        });
        return chosen;
    }

    /** Returns what is free after the launch of one task. */
    public Devices after(Resources wanted) {
        return pools.isEmpty() ? this : after(new Use(wanted, choose(wanted)));
    }

    /** Returns what is free beside a task whose devices have been chosen. */
    public Devices after(Use use) {
        var rest = new TreeMap<>(pools);
        rest.replaceAll((name, pool) -> {
            long amount = amount(use.resources(), name);
            return amount == 0
                    ? pool
                    : pool.after(
                            amount,
                            isRevocable(use.resources(), name),
                            Optional.ofNullable(use.devices().get(name)));
        });
        return new Devices(rest);
    }

    /** Returns whether there is room for a task whose devices have been chosen. */
    public boolean admits(Use use) {
        return pools.entrySet().stream().allMatch(entry -> {
            var name = entry.getKey();
            return entry.getValue()
                    .admits(
                            amount(use.resources(), name),
                            isRevocable(use.resources(), name),
                            Optional.ofNullable(use.devices().get(name)));
        });
    }

    /** Reduces an offer to whole units, and to as many as one task could take. Unreserved units are removed first. */
    public Resources whole(Resources offered) {
        if (pools.isEmpty()) {
            return offered;
        }
        var rest = offered;
        var kept = new HashMap<List<?>, Long>();
        for (var resource : offered.stream().toList().reversed()) {
            var pool = pools.get(resource.name());
            if (pool != null && resource.value() instanceof Scalar scalar) {
                boolean revocable = resource.kind().revocable();
                List<?> key = List.of(resource.name(), revocable);
                long room = pool.largest(revocable) - kept.getOrDefault(key, 0L);
                long whole = Math.min(scalar.thousandths(), room) / DevicePool.UNIT * DevicePool.UNIT;
                kept.merge(key, whole, Long::sum);
                rest = rest.minus(Resources.of(List.of(
                        Resource.of(resource.name(), new Scalar(scalar.thousandths() - whole), resource.kind()))));
            }
        }
        return rest;
    }

    private static long amount(Resources resources, String name) {
        long sum = resources.thousandths(name);
        for (var resource : resources.special()) {
            if (resource.name().equals(name) && resource.value() instanceof Scalar scalar) {
                sum += scalar.thousandths();
            }
        }
        return sum;
    }

    private static boolean isRevocable(Resources resources, String name) {
        return !resources.special().isEmpty() && amount(resources.revocable(), name) > 0;
    }
}
