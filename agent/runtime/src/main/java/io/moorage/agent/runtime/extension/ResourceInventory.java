package io.moorage.agent.runtime.extension;

import io.moorage.api.ContainerId;
import io.moorage.api.DevicePool;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Resource;
import io.moorage.api.Resources;
import io.moorage.api.UnitLayout;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.resource.ResourceUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The detected resources, the containers that hold their units, and the resulting total. Thread-safe; never blocks. */
final class ResourceInventory {
    /** A container's units. An executor keeps them after the task that requested them has terminated.
     *
     * @param requested in thousandths
     * @param device the device that the master chose
     */
    private record Holding(
            List<String> units, long requested, Optional<String> device, boolean executor, boolean revocable) {}

    /** The containers that are expected to release units soon. */
    enum TemporaryHolders {
        NONE,
        EXECUTOR,
        REVOCABLE
    }

    private final Map<String, Detection> detections = new TreeMap<>();
    private final Set<String> withUnits = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private final Map<String, Map<ContainerId, Holding>> holdings = new HashMap<>();
    private Resources configured = Resources.NONE;
    private Resources published = Resources.NONE;
    private Consumer<Resources> listener = total -> {};
    private SortedMap<String, UnitLayout> publishedUnits = new TreeMap<>();
    private Consumer<SortedMap<String, UnitLayout>> unitsListener = units -> {};

    synchronized void subscribe(Resources configured, Consumer<Resources> listener) {
        this.configured = configured;
        this.listener = listener;
        published = total();
        listener.accept(published);
    }

    synchronized void subscribeUnits(Consumer<SortedMap<String, UnitLayout>> listener) {
        unitsListener = listener;
        publishedUnits = layouts();
        listener.accept(publishedUnits);
    }

    synchronized void update(String name, boolean hasUnits, Detection detection) {
        removed.remove(name);
        if (hasUnits && detection.amount().isEmpty()) {
            withUnits.add(name);
        } else {
            withUnits.remove(name);
        }
        detections.put(name, detection);
        publish();
    }

    /** Withdraws a resource. Its assignments stay, in case the plugin is installed again. */
    synchronized void remove(String name) {
        detections.remove(name);
        withUnits.remove(name);
        removed.add(name);
        publish();
    }

    synchronized boolean hasUnits(String name) {
        return withUnits.contains(name);
    }

    /** Returns why no new container can have the resource. */
    synchronized Optional<String> unavailable(String name) {
        return removed.contains(name) && !isConfigured(name)
                ? Optional.of("resource type '%s' was removed".formatted(name))
                : Optional.ofNullable(detections.get(name)).flatMap(Detection::failure);
    }

    synchronized UnitPolicy policy(String name) {
        return Optional.ofNullable(detections.get(name)).map(Detection::policy).orElse(UnitPolicy.WHOLE);
    }

    /**
     * Returns the IDs of the healthy, unassigned units from which a container may choose. If they must be on one device and the master chose none,
     * it is the fullest one that has enough.
     */
    synchronized List<String> candidates(String name, long count, Optional<String> device) {
        var units = free(name);
        if (policy(name) == UnitPolicy.ONE_DEVICE) {
            var byDevice = units.stream()
                    .collect(Collectors.groupingBy(ResourceUnit::device, TreeMap::new, Collectors.toList()));
            units = byDevice.entrySet().stream()
                    .filter(entry -> device.map(entry.getKey()::equals).orElse(true))
                    .map(Map.Entry::getValue)
                    .min(Comparator.<List<ResourceUnit>>comparingLong(free -> Math.max(0, count - free.size()))
                            .thenComparingInt(List::size))
                    .orElse(List.of());
        }
        return units.stream().map(ResourceUnit::id).toList();
    }

    /** Adds a container to the unit that others share under the same device name, and returns that unit if there is one. */
    synchronized Optional<List<String>> join(ContainerConfig config, String name, long amount)
            throws ExtensionException {
        var device = Optional.ofNullable(config.task().devices().get(name));
        var sharers = holders(name)
                .filter(holding -> device.isPresent() && holding.device().equals(device))
                .toList();
        if (sharers.isEmpty()) {
            return Optional.empty();
        }
        var units = sharers.getFirst().units();
        if (!healthy(name).containsAll(units)) {
            throw new ExtensionException("the shared unit %s of resource '%s' is unhealthy".formatted(units, name));
        }
        // An executor that outlives its task is about to exit.
        long used = sharers.stream()
                .filter(holding -> !holding.executor())
                .mapToLong(Holding::requested)
                .sum();
        if (used + amount > DevicePool.UNIT) {
            throw new ExtensionException("the task requests %s of resource '%s', but other tasks hold %s of unit %s"
                    .formatted(new Value.Scalar(amount), name, new Value.Scalar(used), units));
        }
        assign(config, name, units);
        return Optional.of(units);
    }

    private Set<String> healthy(String name) {
        return detected(name)
                .filter(unit -> unit.problem().isEmpty())
                .map(ResourceUnit::id)
                .collect(Collectors.toSet());
    }

    private Stream<ResourceUnit> detected(String name) {
        return Stream.ofNullable(detections.get(name)).flatMap(detection -> detection.units().stream());
    }

    /** Returns the healthy, unassigned units. */
    private List<ResourceUnit> free(String name) {
        var taken = holders(name).flatMap(holding -> holding.units().stream()).collect(Collectors.toSet());
        return detected(name)
                .filter(unit -> unit.problem().isEmpty() && !taken.contains(unit.id()))
                .toList();
    }

    /** Returns whom a container that needs this many units can wait for; nobody if they are free. */
    synchronized TemporaryHolders temporaryHolders(String name, long count, Optional<String> device) {
        long missing = count - candidates(name, count, device).size();
        if (missing <= 0) {
            return TemporaryHolders.NONE;
        }
        boolean anyDevice = device.isEmpty() || policy(name) != UnitPolicy.ONE_DEVICE;
        var revocable = holders(name)
                .filter(holding ->
                        holding.revocable() && (anyDevice || holding.device().equals(device)));
        if (revocable.flatMap(holding -> holding.units().stream()).distinct().count() >= missing) {
            return TemporaryHolders.REVOCABLE;
        }
        return holders(name).anyMatch(Holding::executor) ? TemporaryHolders.EXECUTOR : TemporaryHolders.NONE;
    }

    /** Records a container's units, or a change in the number that it requests. */
    synchronized void assign(ContainerConfig config, String name, List<String> units) {
        long requested = config.task().resources().flattened().thousandths(name);
        holdings.computeIfAbsent(name, absent -> new HashMap<>())
                .put(
                        config.containerId(),
                        new Holding(
                                units,
                                Math.min(requested, units.size() * DevicePool.UNIT),
                                Optional.ofNullable(config.task().devices().get(name)),
                                config.task()
                                        .executor()
                                        .filter(ExecutorInfo::custom)
                                        .isPresent(),
                                config.task()
                                                .resources()
                                                .revocable()
                                                .flattened()
                                                .thousandths(name)
                                        > 0));
        publish();
    }

    synchronized void release(ContainerId id) {
        boolean held = false;
        for (var holders : holdings.values()) {
            held |= holders.remove(id) != null;
        }
        if (held) {
            publish();
        }
    }

    private Stream<Holding> holders(String name) {
        return holdings.getOrDefault(name, Map.of()).values().stream();
    }

    private boolean isConfigured(String name) {
        return configured.flattened().byName().containsKey(name);
    }

    private void publish() {
        var layouts = layouts();
        if (!layouts.equals(publishedUnits)) {
            publishedUnits = layouts;
            unitsListener.accept(layouts);
        }
        var total = total();
        if (!total.equals(published)) {
            published = total;
            listener.accept(total);
        }
    }

    private Resources total() {
        var total = configured;
        for (var entry : detections.entrySet()) {
            var name = entry.getKey();
            if (withUnits.contains(name)) {
                // The master subtracts all that tasks request, so a failed unit counts until its task terminates.
                long thousandths = 1000
                        * (free(name).size()
                                + holders(name)
                                        .flatMap(ResourceInventory::requestedUnits)
                                        .distinct()
                                        .count());
                total = isConfigured(name)
                        ? capped(total, name, thousandths)
                        : total.with(name, new Value.Scalar(thousandths));
            } else if (entry.getValue().amount().isPresent() && !isConfigured(name)) {
                total = total.with(name, entry.getValue().amount().get());
            }
        }
        return total;
    }

    private static Stream<String> requestedUnits(Holding holding) {
        return holding.units().stream().limit(Math.ceilDiv(holding.requested(), DevicePool.UNIT));
    }

    private SortedMap<String, UnitLayout> layouts() {
        var layouts = new TreeMap<String, UnitLayout>();
        withUnits.forEach(name -> layouts.put(name, layout(name)));
        return layouts;
    }

    /** A launch on a device that the master chose changes no layout, so the agent need not register again. */
    private UnitLayout layout(String name) {
        var policy = policy(name);
        var devices = new TreeMap<String, Integer>();
        var unhealthy = new TreeSet<String>();
        if (policy == UnitPolicy.ONE_DEVICE) {
            free(name).forEach(unit -> devices.merge(unit.device(), 1, Integer::sum));
            holders(name)
                    .forEach(holding -> holding.device()
                            .ifPresent(device -> devices.merge(
                                    device, (int) requestedUnits(holding).count(), Integer::sum)));
        } else if (policy == UnitPolicy.SHARED) {
            var healthy = healthy(name);
            holders(name)
                    .filter(holding -> !healthy.containsAll(holding.units()))
                    .forEach(holding -> holding.device().ifPresent(unhealthy::add));
        }
        return new UnitLayout(policy, devices, unhealthy);
    }

    /** Reduces a configured resource to the available amount, the unreserved part first. */
    private static Resources capped(Resources all, String name, long thousandths) {
        var rest = all;
        for (var resource : all.stream().filter(one -> one.name().equals(name)).toList()) {
            long excess = rest.flattened().thousandths(name) - thousandths;
            if (excess > 0) {
                rest = rest.minusUpTo(
                        Resources.NONE.with(Resource.of(name, new Value.Scalar(excess), resource.kind())));
            }
        }
        return rest;
    }
}
