package io.moorage.agent.runtime.extension;

import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Resource;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.resource.ResourceUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The detected resources, the containers that hold their units, and the resulting total. Thread-safe; never blocks. */
final class ResourceInventory {
    /** A container's units. An executor keeps them after the task that requested them has terminated. */
    private record Holding(List<String> units, long requested, boolean executor, boolean revocable) {}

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

    synchronized void subscribe(Resources configured, Consumer<Resources> listener) {
        this.configured = configured;
        this.listener = listener;
        published = total();
        listener.accept(published);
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

    /** Returns the healthy, unassigned units. */
    synchronized List<String> free(String name) {
        var taken = holders(name).flatMap(holding -> holding.units().stream()).collect(Collectors.toSet());
        return Stream.ofNullable(detections.get(name))
                .flatMap(detection -> detection.units().stream())
                .filter(unit -> unit.problem().isEmpty() && !taken.contains(unit.id()))
                .map(ResourceUnit::id)
                .toList();
    }

    /** Returns whom a container that needs this many units can wait for; nobody if they are free. */
    synchronized TemporaryHolders temporaryHolders(String name, long count) {
        long missing = count - free(name).size();
        if (missing <= 0) {
            return TemporaryHolders.NONE;
        }
        var revocable = holders(name).filter(Holding::revocable);
        if (revocable.mapToLong(holding -> holding.units().size()).sum() >= missing) {
            return TemporaryHolders.REVOCABLE;
        }
        return holders(name).anyMatch(Holding::executor) ? TemporaryHolders.EXECUTOR : TemporaryHolders.NONE;
    }

    /** Records a container's units, or a change in the number that it requests. */
    synchronized void assign(ContainerConfig config, String name, List<String> units) {
        long requested = config.task().resources().flattened().thousandths(name) / 1000;
        holdings.computeIfAbsent(name, absent -> new HashMap<>())
                .put(
                        config.containerId(),
                        new Holding(
                                units,
                                Math.min(requested, units.size()),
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
                                + holders(name).mapToLong(Holding::requested).sum());
                total = isConfigured(name)
                        ? capped(total, name, thousandths)
                        : total.with(name, new Value.Scalar(thousandths));
            } else if (entry.getValue().amount().isPresent() && !isConfigured(name)) {
                total = total.with(name, entry.getValue().amount().get());
            }
        }
        return total;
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
